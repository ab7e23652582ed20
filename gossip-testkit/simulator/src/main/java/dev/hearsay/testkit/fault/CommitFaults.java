// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.commit.LeaderFailure;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.commit.SimulatedCommitter.Step;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Faults in the commit path. */
final class CommitFaults {

  private static final int MAX_ROOM = 4;
  private static final int MAX_GAP = 10;
  private static final int FAR_GAP = 1_000_000;
  private static final int PADDING_BYTES = 1_024;

  private final FaultContext context;
  private final List<SimulatedHost> hosts;

  CommitFaults(FaultContext context, List<SimulatedHost> hosts) {
    this.context = context;
    this.hosts = hosts;
  }

  private List<SimulatedCommitter> committers(Predicate<SimulatedCommitter> filter) {
    return hosts.stream().flatMap(host -> host.channels().stream()).filter(filter).toList();
  }

  /** Returns the channels of the fault's node. */
  private List<SimulatedCommitter> channels() {
    return committers(each -> each.node().equals(context.target()));
  }

  /** Chooses one of the channels of the fault's node. */
  private SimulatedCommitter oneChannel() {
    List<SimulatedCommitter> channels = channels();
    return channels.get(context.randomness().fork("channel").nextInt(channels.size()));
  }

  Runnable hungDisk() {
    oneChannel().hangDisk(context.fault().length(), context::count);
    return () -> {};
  }

  Runnable slowConsumer() {
    oneChannel().slowDownConsumer(context.fault().length(), context::count);
    return () -> {};
  }

  Runnable ordererOutage() {
    context.count();
    List<Runnable> restarts =
        committers(each -> true).stream().map(SimulatedCommitter::stopOrderers).toList();
    return () -> restarts.forEach(Runnable::run);
  }

  Runnable restartInOutage() {
    context.plan(context.fault().length().dividedBy(2), newerJoinBlock());
    return ordererOutage();
  }

  /** Returns the members of the node's organization in one of its channels. */
  private List<SimulatedCommitter> organization() {
    SimulatedCommitter target = oneChannel();
    return committers(each ->
        each.chain().equals(target.chain()) && each.node().org().equals(target.node().org()));
  }

  Runnable failedLeader() {
    Randomness randomness = context.randomness();
    List<Runnable> repairs =
        organization().stream()
            .filter(each -> each.node().isRunning())
            .sorted(
                Comparator.comparing(SimulatedCommitter::isLeader)
                    .reversed()
                    .thenComparing(each -> each.node().pkiId()))
            .limit(1L + randomness.nextInt(2))
            .map(each ->
                oneOf(LeaderFailure.values(), randomness)
                    .inject(each, context.fault().length(), context.downtime()::crash))
            .toList();
    context.count(repairs.size());
    return () -> repairs.forEach(Runnable::run);
  }

  /** The fault is counted only if another node takes over. A static leader just stays frozen. */
  Runnable deposedLeader() {
    List<SimulatedCommitter> org = organization();
    List<Runnable> resumes =
        org.stream()
            .filter(SimulatedCommitter::isLeader)
            .map(leader -> leader.node().pause())
            .toList();
    List<Runnable> undo = new ArrayList<>();
    Runnable depose =
        () -> {
          undo.add(ordererOutage());
          context.plan(Duration.ZERO, () -> resumes.forEach(Runnable::run));
        };
    org.stream()
        .filter(each -> !each.isLeader())
        .forEach(standIn -> undo.add(standIn.breakAt(Step.PUBLISHING, depose)));
    return () -> {
      undo.forEach(Runnable::run);
      resumes.forEach(Runnable::run);
    };
  }

  Runnable crashInCommit() {
    List<Runnable> crashes = new ArrayList<>();
    Runnable cancel =
        oneChannel()
            .breakAt(
                oneOf(Step.values(), context.randomness()),
                () -> {
                  context.count();
                  crashes.add(context.crash());
                });
    return () -> {
      cancel.run();
      crashes.forEach(Runnable::run);
    };
  }

  /**
   * Restarts the node with a newer join block. The fault is counted only if the ledger has not yet
   * reached that block.
   */
  Runnable newerJoinBlock() {
    Runnable restart = context.crash();
    return () -> {
      channels().forEach(each -> context.count(each.fetchJoinBlock() ? 1 : 0));
      restart.run();
    };
  }

  /**
   * Restarts the node with an empty disk. Half of the time, the node crashes again while it is
   * backfilling. The fault is counted only if there is anything to backfill.
   */
  Runnable lostDisk() {
    Runnable restart = context.crash();
    return () -> {
      for (SimulatedCommitter committer : channels()) {
        boolean backfills = committer.replaceDisk();
        context.count(backfills ? 1 : 0);
        if (backfills && context.randomness().nextInt(2) == 0) {
          var _ = committer.breakAt(Step.AFTER_BACKFILL, () -> context.crash().run());
        }
      }
      restart.run();
    };
  }

  /** Fills the node's disk and counts each failed write. */
  Runnable fullDisk() {
    Randomness randomness = context.randomness();
    return oneChannel()
        .disk()
        .fill(oneOf(Failure.values(), randomness), randomness.nextInt(MAX_ROOM), context::count);
  }

  Runnable lyingOrderer() {
    if (context.target().isRunning()) {
      OrderedChain chain = oneChannel().chain();
      Randomness randomness = context.randomness();
      boolean configures = randomness.nextInt(2) == 0;
      long gap = configures ? 1 + randomness.nextInt(MAX_GAP) : FAR_GAP;
      long number = chain.newest() + gap + 1;
      Bytes block = chain.forge(number, configures);
      context.target().command(context.simulation().gossip(chain.channel(), number, block));
      context.count();
    }
    return () -> {};
  }

  /** Alters responses on the node's links, so that the lie also covers the blocks in its memory. */
  Runnable lyingHistory() {
    String metadata = context.randomness().nextInt(2) == 0 ? "damaged" : "x".repeat(PADDING_BYTES);
    return LinkFaults.outbound(context, _ -> new ReplacedMetadata(context.simulation(), metadata));
  }

  /** Replaces the metadata of each block in a state transfer response. */
  private record ReplacedMetadata(Simulation simulation, String metadata) implements LinkCondition {
    @Override
    public List<Passage> pass(Passage passage) {
      GossipMessage honest = simulation.decode(passage.envelope()).message();
      if (honest.content() instanceof Content.RemoteStateResponse(List<Payload> blocks)
          && !blocks.isEmpty()) {

        Content altered =
            new Content.RemoteStateResponse(
                blocks.stream().map(block -> alter(honest.channel(), block)).toList());
        GossipMessage lie =
            new GossipMessage(honest.nonce(), honest.channel(), honest.tag(), altered);
        return List.of(passage.replacedBy(simulation.unsigned(lie).envelope()));
      }
      return List.of(passage);
    }

    private Payload alter(ChannelId channel, Payload sent) {
      Payload payload =
          new BlockCompression(new ZeroRunCompressor(), simulation.codec())
              .decode(channel, sent)
              .map(BlockMessages::payloadOf)
              .orElse(sent);
      Bytes block = KeylessBlock.withMetadata(payload.block(), metadata);
      return new Payload(payload.number(), block, payload.privateData());
    }
  }

  Runnable wrongJoinBlock() {
    SimulatedCommitter committer = oneChannel();
    Runnable restart = context.crash();
    return () -> {
      long first = committer.disk().first();
      int stored = Math.toIntExact(committer.disk().height() - first);
      committer.tryWrongJoinBlock(first + context.randomness().nextInt(stored));
      context.count();
      restart.run();
    };
  }

  private static <T> T oneOf(T[] values, Randomness randomness) {
    return values[randomness.nextInt(values.length)];
  }
}
