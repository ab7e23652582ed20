// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.Flood;
import dev.hearsay.domain.routing.PrefixTreePush;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.testkit.simulation.BlockContent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generates one random scenario per seed, for tests that run many seeds.
 *
 * <p>Half of the scenarios with large blocks have compressible transactions. If a scenario has
 * faults of all kinds, unlimited uplinks and no commits, a seed that ends in 4 or 9 gives each
 * organization one bootstrap name whose addresses keep changing. Such a run starts with two nodes
 * per organization, scales up, and adds a rolling restart to its faults.
 */
public final class RandomScenarios {

  private static final int FAULTS = 3;

  /**
   * The length of the cycle in which special scenarios recur, measured in seeds. The seed modulo
   * this value selects the scenario.
   */
  private static final int CYCLE = 10;

  private static final int PAUSES_AND_RENEWALS = 0;
  private static final int SMALL_ORGANIZATIONS = 5;
  private static final Set<Long> PREFIX_TREE = Set.of(3L, 7L);

  private static final int ONE_IN_LARGE = 3;
  private static final int SMALLEST_LARGE_BLOCK = 70_000;
  private static final int LARGEST_BLOCK = 1_000_000;
  private static final int SLOWEST_MEGABITS = 4;
  private static final int FASTEST_MEGABITS = 20;
  private static final int BYTES_PER_MEGABIT = 125_000;
  private static final int BLOCKS = 30;
  private static final Duration DURATION_OF_SINGLES = Duration.ofMinutes(4);
  private static final Duration DURATION_OF_STREAM = Duration.ofMinutes(1);

  private static final int ONE_IN_FAST = 4;
  private static final int FAST_STREAM_BYTES = 30_000_000;
  private static final int MAX_FAST_BLOCKS = 150;

  private static final Duration DURATION_OF_COMMITS = Duration.ofMinutes(5);
  private static final Duration DURATION_OF_LONG_FAULTS = Duration.ofMinutes(12);
  private static final int ONE_IN_LONG = 8;
  private static final int COMMITTED_BLOCKS = 64;

  /** Few nodes keep large blocks cheap to simulate, and make faults coincide on the same node. */
  private static final List<Size> FEW_NODES =
      List.of(
          new Size(3, 1, 0, 2),
          new Size(4, 1, 0, 2),
          new Size(4, 1, 0, 3, 1),
          new Size(5, 2, 0, 2));

  /**
   * A node whose only peer is in just one of its channels, so that no majority hides a frozen peer.
   */
  private static final Size PAIR = new Size(2, 1, 0, 1);

  private static final Set<Long> PAIRS = Set.of(2L, 4L, 8L);

  private static final int SMALLEST_COMMITTED_BLOCK = 130_000;
  private static final List<FaultKind> COMMIT_FAULTS =
      Stream.concat(
              Stream.of(FaultKind.CRASH, FaultKind.RESTART, FaultKind.PAUSE),
              FaultInjector.commitKinds().stream())
          .toList();

  private RandomScenarios() {}

  /**
   * Returns the scenario for a seed. One seed in three uses {@link #withLargeBlocks}, and the rest
   * use {@link #withSmallBlocks}.
   */
  public static ScenarioSettings of(long seed) {
    return isLarge(seed) ? withLargeBlocks(seed) : withSmallBlocks(seed);
  }

  private static boolean isLarge(long seed) {
    return new SeededRandomness(seed).fork("block size").nextInt(ONE_IN_LARGE) == 0;
  }

  /**
   * Returns a scenario with 1 KiB blocks on unlimited uplinks. It runs seven to nine nodes in two
   * organizations for ten minutes, with three faults of any kind. For two seeds in ten, nodes push
   * blocks along the prefix tree.
   *
   * <p>For one seed in ten, the scenario has twelve nodes in five organizations, so heartbeats have
   * few paths to other organizations. For another seed in ten, the scenario has many pauses and
   * certificate renewals. When the paused nodes resume, their queues then contain messages from
   * identities that no longer exist. That situation rarely arises in other scenarios.
   */
  public static ScenarioSettings withSmallBlocks(long seed) {
    Randomness randomness = new SeededRandomness(seed).fork("scenario");
    return ScenarioSettings.of(seed, 7 + randomness.nextInt(3))
        .withSize(size(seed, randomness))
        .withFaults(faults(seed))
        .withNodes(
            new Nodes(
                strategy(seed, randomness), 1 + randomness.nextInt(2), randomness.nextInt(2) == 0));
  }

  /**
   * Returns a scenario with the network and faults of {@link #withSmallBlocks}, uplinks of 4 to 20
   * Mbit/s, and blocks of 70 KB to 1 MB mixed with small ones. Most of these scenarios use the
   * default strategy, and some have two publishers or a node that starts late. Half of them publish
   * a continuous stream of blocks at a rate that the strategy can sustain. One scenario in four
   * instead has uplinks of 200 to 1,000 Mbit/s, latencies of 20 to 150 ms, and a stream of blocks.
   */
  public static ScenarioSettings withLargeBlocks(long seed) {
    Randomness randomness = new SeededRandomness(seed).fork("large blocks");
    ScenarioSettings small = withSmallBlocks(seed);
    Nodes nodes = small.nodes();
    Size size = small.size();
    BlockContent content = content(seed, blockBytes(randomness));
    int bytes = content.bytes();
    int late = size.largestOrg() > 3 && randomness.nextInt(4) == 0 ? 1 : 0;
    int publishers = randomness.nextInt(4) == 0 ? 2 : 1;
    ScenarioSettings singles =
        small
            .withDuration(DURATION_OF_SINGLES)
            .withSize(new Size(size.nodes(), size.orgs(), size.invisible(), size.insiders(), late))
            .withLinks(
                small.links().withUplink(1_000 * megabits(randomness, bytes, nodes.faster())))
            .withBlocks(
                new Blocks(
                    BLOCKS,
                    bytes,
                    publishers,
                    0,
                    10 * randomness.nextInt(7),
                    0,
                    content.isCompressible()))
            .withNodes(new Nodes(mostlyDefaultStrategy(randomness), nodes.faster(), nodes.tight()));
    ScenarioSettings slow = randomness.nextInt(2) == 0 ? singles : asStream(singles, randomness);
    return randomness.nextInt(ONE_IN_FAST) == 0 ? onLongFastLinks(singles, randomness) : slow;
  }

  /**
   * Returns a scenario with uplinks of 200 to 1,000 Mbit/s, latencies of 20 to 150 ms, and a stream
   * of split blocks that makes the window grow. The stream is so short that random faults rarely
   * coincide with it, so half of these scenarios have a steady fault instead.
   */
  private static ScenarioSettings onLongFastLinks(ScenarioSettings singles, Randomness randomness) {
    Duration shortest = Duration.ofMillis(20 + randomness.nextInt(101));
    Links links = new Links(shortest, shortest.plusMillis(randomness.nextInt(31)));
    Blocks few = singles.blocks();
    Nodes nodes = singles.nodes();
    int count = Math.min(MAX_FAST_BLOCKS, FAST_STREAM_BYTES / few.bytes());
    Faults steady = new Faults(singles.faults().kinds(), 1, true);
    ScenarioSettings fast =
        singles
            .withDuration(DURATION_OF_STREAM)
            .withLinks(links.withUplink(1_000 * (200 + randomness.nextInt(801))))
            .withBlocks(
                new Blocks(
                    count,
                    few.bytes(),
                    few.publishers(),
                    0,
                    few.smallPercent(),
                    0,
                    few.isCompressible()))
            .withNodes(new Nodes(PrefixTreePush.NAME, nodes.faster(), nodes.tight()))
            .withFaults(randomness.nextInt(2) == 0 ? steady : singles.faults());
    int capacity = new BlockPlan(fast, randomness).capacityPercent();
    return fast.withBlocks(fast.blocks().withLoad(capacity));
  }

  /**
   * Returns a scenario in which nodes commit blocks, using the network of {@link #withSmallBlocks}.
   * Half of these scenarios have only process faults and commit faults, so that those faults often
   * coincide. Most have a second channel. Some have a node that starts late. One in eight has
   * faults that last for minutes, and one in three uses {@link #withLargeCommits}.
   *
   * <p>In every scenario with commits, the seed determines each machine's speed. With a single
   * publisher per organization, half of the seeds elect their leaders. Each node divides its heap
   * as in production, but the heap is scaled down to 28 blocks, or to 384 KiB per node in the
   * network if that is more.
   */
  public static ScenarioSettings withCommits(long seed) {
    return isLarge(seed) ? withLargeCommits(seed) : withSmallCommits(seed);
  }

  /**
   * Returns a scenario like {@link #withCommits}, with two to five nodes and two channels, in which
   * runs of small blocks alternate with runs of blocks of 130 to 195 KB, which are large for the
   * nodes' heap. Half of these scenarios have limited uplinks.
   */
  @InternalApi
  public static ScenarioSettings withLargeCommits(long seed) {
    Randomness randomness = new SeededRandomness(seed).fork("large commits");
    ScenarioSettings small = withSmallCommits(seed);
    Nodes nodes = small.nodes();
    BlockContent content =
        content(seed, SMALLEST_COMMITTED_BLOCK + randomness.nextInt(SMALLEST_COMMITTED_BLOCK / 2));
    int bytes = content.bytes();
    int megabits = randomness.nextInt(2) == 0 ? 0 : megabits(randomness, bytes, nodes.faster());
    Size few = FEW_NODES.get(randomness.nextInt(FEW_NODES.size()));
    return small
        .withSize(PAIRS.contains(seed % CYCLE) ? PAIR : few)
        .withLinks(small.links().withUplink(1_000 * megabits))
        .withBlocks(
            new Blocks(
                COMMITTED_BLOCKS,
                bytes,
                1,
                0,
                50 + 10 * randomness.nextInt(3),
                0,
                content.isCompressible()))
        .withNodes(new Nodes(mostlyDefaultStrategy(randomness), nodes.faster(), nodes.tight()));
  }

  private static ScenarioSettings withSmallCommits(long seed) {
    Randomness randomness = new SeededRandomness(seed).fork("commits");
    ScenarioSettings small = withSmallBlocks(seed);
    Size size = small.size();
    int late = size.largestOrg() > 3 && randomness.nextInt(4) == 0 ? 1 : 0;
    List<FaultKind> kinds =
        randomness.nextInt(2) == 0 ? COMMIT_FAULTS : List.copyOf(FaultInjector.kindsWithCommits());
    int insiders =
        randomness.nextInt(4) == 0
            ? 0
            : Math.min(2 + randomness.nextInt(2), size.nodes() / size.orgs());
    boolean isLong = randomness.nextInt(ONE_IN_LONG) == 0;
    return small
        .withDuration(isLong ? DURATION_OF_LONG_FAULTS : DURATION_OF_COMMITS)
        .withSize(new Size(size.nodes(), size.orgs(), size.invisible(), insiders, late))
        .withCommits(new Faults(kinds, FAULTS + randomness.nextInt(10)));
  }

  /**
   * Chooses compressible transactions for half of the seeds, and for a size that already is a whole
   * number of transactions.
   */
  private static BlockContent content(long seed, int bytes) {
    boolean isCompressible = new SeededRandomness(seed).fork("block content").nextInt(2) == 0;
    return new BlockContent(
        bytes, isCompressible || BlockContent.wholeTransactions(bytes) == bytes);
  }

  /** Chooses a block size. Smaller sizes are more likely, because they are faster to simulate. */
  private static int blockBytes(Randomness randomness) {
    int range = LARGEST_BLOCK - SMALLEST_LARGE_BLOCK;
    return SMALLEST_LARGE_BLOCK + randomness.nextInt(1 + randomness.nextInt(range));
  }

  /**
   * Chooses an uplink rate at which sending one copy of a block takes at most 20% of a heartbeat
   * interval. Otherwise, sending whole blocks could delay heartbeats and cause nodes to be wrongly
   * declared dead.
   */
  private static int megabits(Randomness randomness, int bytes, int faster) {
    int slowest = Math.max(SLOWEST_MEGABITS, Math.ceilDiv(bytes * faster, BYTES_PER_MEGABIT));
    return slowest + randomness.nextInt(FASTEST_MEGABITS - slowest + 1);
  }

  private static String mostlyDefaultStrategy(Randomness randomness) {
    List<String> all = PushSettings.strategies();
    return randomness.nextInt(2) == 0 ? all.getFirst() : all.get(randomness.nextInt(all.size()));
  }

  private static ScenarioSettings asStream(ScenarioSettings singles, Randomness randomness) {
    int capacity = new BlockPlan(singles, randomness).capacityPercent();
    return singles
        .withDuration(DURATION_OF_STREAM)
        .withBlocks(singles.blocks().withLoad(1 + randomness.nextInt(capacity)));
  }

  private static String strategy(long seed, Randomness randomness) {
    String usual = randomness.nextInt(2) == 0 ? FabricPush.NAME : Flood.NAME;
    return PREFIX_TREE.contains(seed % CYCLE) ? PrefixTreePush.NAME : usual;
  }

  private static Size size(long seed, Randomness randomness) {
    Size usual =
        new Size(7 + randomness.nextInt(3), 2, randomness.nextInt(2), 2 * randomness.nextInt(2));
    return seed % CYCLE == SMALL_ORGANIZATIONS ? new Size(12, 5, usual.invisible(), 0) : usual;
  }

  private static Faults faults(long seed) {
    return seed % CYCLE == PAUSES_AND_RENEWALS
        ? new Faults(List.of(FaultKind.PAUSE, FaultKind.RENEWAL), 24)
        : Faults.any(FAULTS);
  }
}
