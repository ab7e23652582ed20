// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.LeaderFailure.CUT_OFF;
import static dev.hearsay.testkit.commit.LeaderFailure.DEAD;
import static dev.hearsay.testkit.commit.LeaderFailure.FROZEN;
import static dev.hearsay.testkit.commit.LeaderFailure.HUNG_DISK;
import static dev.hearsay.testkit.commit.LeaderFailure.REFUSED_BY_ORDERERS;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The conditions under which nodes have to fetch missing blocks, or have to refrain from it. */
enum RecoveryScenario {
  // ---- small blocks
  HEALTHY(Latency.LAN, run -> run.nodes(12).blocks(40, 1_024, 100)),
  HEALTHY_WAN(Latency.WAN, run -> run.nodes(16).blocks(30, 1_024, 20).blocks(20, 1_024, 300)),
  LOSS(Latency.LAN, run -> run.nodes(12).lossPercent(20).blocks(20, 1_024, 1_000)),
  LOSS_WAN(Latency.WAN, run -> run.nodes(16).lossPercent(20).blocks(20, 1_024, 1_000)),
  LOSS_IN_STREAM(Latency.LAN, run -> run.nodes(8).lossPercent(5).blocks(150, 1_024, 5)),
  LOSS_IN_FAST_STREAM(Latency.WAN, run -> run.nodes(4).lossPercent(10).blocks(600, 10_000, 2)),
  LOSS_IN_FAST_FABRIC_PUSH(
      Latency.WAN, run -> run.strategy("fabric-push").nodes(6).lossPercent(10).blocks(600, 100, 2)),
  LOSS_WITH_FABRIC_PUSH(
      Latency.WAN,
      run -> run.strategy("fabric-push").nodes(12).lossPercent(20).blocks(20, 1_024, 1_000)),
  DEEP_TREE(Latency.GLOBAL, run -> run.nodes(32).blocks(150, 1_024, 5)),
  OUTSIDE_THE_TREE(
      Latency.GLOBAL,
      run -> run.nodes(14).strategy("fabric-push").join(2).history(0, 0).blocks(40, 1_024, 500)),
  SLOW_RELAY(
      Latency.LAN,
      run -> {
        run.nodes(24).node(3).node().slowDown(Duration.ofMillis(10));
        run.blocks(60, 10_000, 80);
      }),

  // ---- large blocks
  WHOLE_BLOCKS_WITH_LOSS(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(8)
              .megabits(20)
              .lossPercent(10)
              .blocks(20, 200_000, 1_000)),
  WITHHELD_RESPONSES(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(5)
              .megabits(20)
              .withholding(3, sent -> isPullResponse(sent) || blocksIn(sent) > 0)
              .fail(run.node(4), DEAD, 5)
              .blocks(12, 300_000, 700)),
  PARTS(Latency.LAN, run -> run.nodes(6).megabits(5).blocks(4, 500_000, 2_000)),
  PARTS_WITH_LOSS(
      Latency.LAN, run -> run.nodes(6).megabits(5).lossPercent(5).blocks(6, 300_000, 2_000)),
  PARTS_BEFORE_SMALL_BLOCKS(
      Latency.LAN,
      run ->
          run.nodes(4)
              .megabits(2)
              .blocks(20, 1_024, 50)
              .blocks(1, 4_000_000, 50)
              .blocks(20, 1_024, 50)),
  PARTS_WITH_FROZEN_RELAY(
      Latency.LAN,
      run -> run.nodes(6).megabits(5).fail(run.node(3), FROZEN, 4).blocks(1, 500_000, 0)),
  PARTS_WITH_SLOW_RELAY(
      Latency.LAN, run -> run.nodes(5).megabits(20).megabitsAt(3, 4).blocks(1, 9_000_000, 0)),
  PART_STREAM_WITH_FROZEN_RELAY(
      Latency.LAN,
      run -> run.nodes(6).megabits(20).fail(run.node(3), FROZEN, 5).blocks(30, 200_000, 60)),
  PART_STREAM_ON_UNEVEN_LINKS(
      Latency.WAN, run -> run.nodes(6).megabits(5).megabitsAt(3, 3).blocks(10, 500_000, 700)),
  PART_STREAM_WITH_BUSY_RELAY(
      Latency.LAN,
      run -> {
        run.nodes(6).megabits(20).node(3).node().slowDown(Duration.ofMillis(3));
        run.blocks(60, 100_000, 40);
      }),
  LOSS_NEXT_TO_BUSY_CHANNEL(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(6)
              .megabits(20)
              .busySecondChannel(4)
              .lossPercent(5)
              .blocks(40, 1_024, 250)),
  LOSS_AFTER_LARGE_BLOCKS(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(6)
              .megabits(20)
              .history(3, 1_000_000)
              .lossPercent(5)
              .blocks(80, 1_024, 250)),
  FABRIC_PUSH(
      Latency.LAN,
      run -> run.strategy("fabric-push").nodes(8).megabits(5).blocks(6, 500_000, 6_000)),
  OLDER_NODES(
      Latency.LAN,
      run ->
          run.nodes(4)
              .strategy("prefix-tree-whole")
              .join(4)
              .history(0, 0)
              .megabits(5)
              .blocks(6, 500_000, 6_000)),
  FAST_THEN_SLOW(
      Latency.WAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(6)
              .megabits(1_000)
              .history(12, 200_000)
              .megabits(2)
              .blocks(4, 400_000, 8_000)),
  PUSH_WITHOUT_PROGRESS(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(8)
              .withoutProgress()
              .megabits(5)
              .blocks(6, 500_000, 6_000)),

  // ---- overload

  /** The blocks arrive at 2.5 times the rate that the nodes can sustain. */
  OVERLOAD(
      Latency.LAN,
      run -> run.nodes(3).cpuMegabytes(20).collectingGarbage().blocks(60, 3_000_000, 100)),
  OVERLOAD_OF_MANY_NODES(
      Latency.LAN,
      run -> run.nodes(8).cpuMegabytes(10).collectingGarbage().blocks(60, 500_000, 60)),
  OVERLOAD_WITH_SMALL_BLOCKS(
      Latency.LAN,
      run -> run.nodes(6).cpuMegabytes(10).collectingGarbage().blocks(1_500, 20_000, 4)),
  /** The nodes get faster as the JIT compiler works. */
  SLOW_START(
      Latency.LAN,
      run -> {
        run.nodes(3).collectingGarbage();
        IntStream.of(6, 10, 20, 40)
            .forEach(rate -> run.cpuMegabytes(rate).blocks(6, 3_000_000, 480));
      }),
  /** One follower falls behind by far more than the source keeps for it. */
  SLOW_FOLLOWER(
      Latency.LAN, run -> run.heap(128).nodes(5).cpuMegabytesAt(2, 4).blocks(300, 500_000, 50)),
  SLOW_DISKS(
      Latency.LAN,
      run ->
          run.heap(128).nodes(1).diskMegabytes(4).join(2).history(0, 0).blocks(300, 500_000, 50)),
  /** The slow follower also has much less memory than the source. */
  ONE_SLOW_DISK(
      Latency.LAN,
      run -> {
        run.nodes(3).diskMegabytes(4).smallPod().history(0, 0);
        run.blocks(300, 500_000, 50);
      }),

  // ---- late nodes
  FAR_BEHIND(Latency.WAN, run -> run.history(1_000, 100).nodes(3).join(1)),
  EQUALLY_FAR_BEHIND(
      Latency.LAN,
      run -> run.history(300, 1_024).nodes(1).megabits(20).join(4).blocks(20, 1_024, 100)),
  BEHIND_ON_LARGE_BLOCKS(Latency.LAN, run -> run.nodes(3).history(12, 300_000).megabits(2).join(1)),
  BEHIND_ON_MIXED_BLOCKS(
      Latency.LAN,
      run ->
          run.history(120, 100).history(8, 400_000).history(120, 100).nodes(3).megabits(2).join(1)),
  BEHIND_WITHOUT_PROGRESS(
      Latency.LAN, run -> run.nodes(3).history(12, 300_000).withoutProgress().megabits(2).join(1)),
  FIRST_BLOCK_WITHOUT_PROGRESS(
      Latency.LAN,
      run -> run.nodes(16).history(1, 2_000_000).withoutProgress().megabits(1).join(1)),
  BEHIND_KILLED_PEER(
      Latency.LAN,
      run ->
          run.nodes(3)
              .history(12, 300_000)
              .megabits(2)
              .join(1)
              .seconds(3)
              .fail(run.node(1), DEAD, 30)),
  BEHIND_FROZEN_PEER(
      Latency.LAN,
      run ->
          run.history(200, 10_000)
              .nodes(3)
              .megabits(2)
              .join(1)
              .seconds(2)
              .fail(run.node(1), FROZEN, 30)),
  /** With its sample configuration, Fabric 3 advertises a height but serves no blocks. */
  BEHIND_SILENT_PEERS(
      Latency.LAN,
      run ->
          run.history(300, 100)
              .nodes(5)
              .withholding(4, sent -> isDigest(sent) || blocksIn(sent) > 0)
              .join(1)),
  BEHIND_MANY_SILENT_PEERS(
      Latency.WAN,
      run ->
          run.history(1_500, 100)
              .nodes(16)
              .withholding(6, sent -> isDigest(sent) || blocksIn(sent) > 0)
              .join(1)),
  /** A Fabric peer ignores a range that exceeds its batch size. */
  BEHIND_PEERS_WITH_SMALL_BATCHES(
      Latency.LAN,
      run ->
          run.history(300, 100)
              .nodes(4)
              .withholding(4, sent -> isDigest(sent) || blocksIn(sent) > 3)
              .join(1)),
  OVERSIZED_RESPONSES(
      Latency.LAN,
      run -> {
        run.nodes(2).history(20, 100).history(20, 50_000);
        run.simulation.network().limitMessages(120_000);
        run.join(1);
      }),
  BEHIND_DURING_LARGE_PUSHES(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .history(400, 20_000)
              .nodes(3)
              .megabits(5)
              .join(1)
              .blocks(5, 500_000, 3_000)),
  BEHIND_PARTIAL_LEDGERS(
      Latency.WAN,
      run -> {
        run.history(400, 100).nodes(5);
        // A restart empties the block store, which would otherwise serve the early blocks.
        IntStream.range(1, 5).forEach(i -> run.fail(run.node(i), DEAD, 1));
        run.seconds(5).history(0, 0).withholding(5, RecoveryScenario::isDigest);
        for (int i = 1; i < 5; i++) {
          SimulatedCommitter peer = run.node(i);
          run.network.serve(peer, number -> peer.disk().read(number).filter(block -> number > 300));
        }
        run.join(1);
      }),
  BEHIND_ONE_OF_MANY(
      Latency.LAN, run -> run.strategy("fabric-push").nodes(1).history(5, 1_024).join(14)),
  RANGES_WITH_LOSS(
      Latency.WAN,
      run ->
          run.history(600, 100)
              .nodes(2)
              .withholding(2, RecoveryScenario::isDigest)
              .join(1)
              .seconds(1)
              .lossPercent(5)),
  RANGES_WITHOUT_PROGRESS(
      Latency.LAN,
      run ->
          run.history(50, 150_000)
              .nodes(3)
              .withholding(3, RecoveryScenario::isDigest)
              .withoutProgress()
              .megabits(1)
              .join(1)),
  BACKFILL(
      Latency.WAN,
      run -> run.history(300, 100).history(3, 400_000).nodes(2).megabits(5).backfill()),
  BACKFILL_WITHOUT_PROGRESS(
      Latency.LAN,
      run -> run.history(12, 600_000).nodes(2).withoutProgress().megabits(1).backfill()),
  BACKFILL_AMONG_SILENT_PEERS(
      Latency.LAN,
      run -> run.history(500, 100).nodes(4).withholding(2, sent -> blocksIn(sent) > 0).backfill()),
  BACKFILL_UNTIL_LOCAL_PEER_RETURNS(
      Latency.LAN,
      run -> {
        run.history(200, 100_000).nodes(1).otherOrganization().megabitsAt(1, 1);
        run.fail(run.node(0), DEAD, 10).backfill();
      }),

  // ---- faults
  FROZEN_FOLLOWER(
      Latency.LAN, run -> run.nodes(8).fail(run.node(3), FROZEN, 10).blocks(120, 1_024, 100)),
  /** The follower misses only a few blocks, but its peers no longer offer them by pull. */
  FOLLOWER_FROZEN_DURING_PARTS(
      Latency.LAN,
      run ->
          run.smallHeap()
              .nodes(3)
              .fail(run.node(2), FROZEN, 15)
              .blocks(4, 700_000, 200)
              .blocks(110, 100, 10)
              .blocks(2, 700_000, 200)),
  RESTARTED_FOLLOWER(
      Latency.LAN, run -> run.nodes(6).fail(run.node(3), DEAD, 5).blocks(150, 1_024, 50)),
  HUNG_DISK_WITH_SMALL_HEAP(
      Latency.WAN,
      run -> run.smallHeap().nodes(3).fail(run.node(2), HUNG_DISK, 5).blocks(400, 10_000, 25)),
  SLOW_CONSUMER(
      Latency.LAN,
      run -> {
        run.smallHeap().nodes(3).node(2).slowDownConsumer(Duration.ofSeconds(8), () -> {});
        run.blocks(300, 10_000, 25);
      }),
  ORDERER_OUTAGE(
      Latency.LAN,
      run -> run.nodes(4).fail(run.leader(), REFUSED_BY_ORDERERS, 30).blocks(60, 1_024, 600)),
  KILLED_PUSHER(
      Latency.LAN,
      run ->
          run.strategy("prefix-tree-whole")
              .nodes(8)
              .megabits(5)
              .blocks(3, 500_000, 4_000)
              .blocks(1, 500_000, 3_000)
              .fail(run.node(0), DEAD, 20)),
  KILLED_LEADER(
      Latency.LAN, run -> run.candidates(5).fail(run.leader(), DEAD, 20).blocks(30, 70_000, 700)),
  FROZEN_LEADER(
      Latency.LAN, run -> run.candidates(5).fail(run.leader(), FROZEN, 20).blocks(30, 70_000, 700)),
  LEADER_KILLED_DURING_PARTS(
      Latency.LAN,
      run -> run.candidates(5).megabits(5).blocks(2, 500_000, 200).fail(run.leader(), DEAD, 20)),
  LEADER_FROZEN_DURING_PARTS(
      Latency.LAN,
      run -> run.candidates(5).megabits(5).blocks(2, 500_000, 200).fail(run.leader(), FROZEN, 20)),
  LEADER_WITHOUT_ORDERERS(
      Latency.LAN, run -> run.candidates(5).fail(run.leader(), CUT_OFF, 20).blocks(30, 1_024, 700)),
  /** The blocks have to come from another organization. */
  KILLED_STATIC_LEADER(
      Latency.LAN,
      run ->
          run.nodes(4)
              .otherOrganization()
              .history(3, 100)
              .fail(run.node(0), DEAD, 30)
              .blocks(25, 1_024, 1_000));

  private enum Latency {
    LAN(1, 5),
    WAN(20, 80),
    GLOBAL(20, 300);

    private final Duration shortest;
    private final Duration longest;

    Latency(int shortestMillis, int longestMillis) {
      shortest = Duration.ofMillis(shortestMillis);
      longest = Duration.ofMillis(longestMillis);
    }
  }

  private final Latency latency;

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Consumer<RecoveryRun> script;

  RecoveryScenario(Latency latency, Consumer<RecoveryRun> script) {
    this.latency = latency;
    this.script = script;
  }

  /** Runs the scenario until every node has every block. */
  RecoveryRun run(long seed) {
    return play(new RecoveryRun(settings(seed)));
  }

  /** Works like {@link #run}, but adds {@linkplain RecoveryRun#withTwins followed channels}. */
  void runWithFollowedChannels(long seed) {
    play(new RecoveryRun(settings(seed)).withTwins());
  }

  private SimulationSettings settings(long seed) {
    return new SimulationSettings(
        seed, latency.shortest, latency.longest, Duration.ofMillis(1), NodeSettings.defaults());
  }

  private RecoveryRun play(RecoveryRun run) {
    script.accept(run);
    return run.finish();
  }

  private static boolean isDigest(Content message) {
    return message instanceof Content.DataDigest digest && digest.type() == PullType.BLOCK;
  }

  private static boolean isPullResponse(Content message) {
    return message instanceof Content.DataUpdate update && update.type() == PullType.BLOCK;
  }

  private static int blocksIn(Content message) {
    return message instanceof Content.RemoteStateResponse range ? range.payloads().size() : 0;
  }
}
