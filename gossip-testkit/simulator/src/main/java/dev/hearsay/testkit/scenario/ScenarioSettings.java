// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of a scenario. The same settings always produce the same run.
 *
 * @param seed the seed for all random numbers
 * @param size the nodes and organizations
 * @param duration the length of the run in virtual time; a run on limited uplinks lasts longer if
 *     its blocks need more time
 * @param faults the faults to generate
 * @param links the latency, loss and bandwidth of all links
 * @param blocks the blocks to publish
 * @param nodes the settings that every node uses
 * @param commits whether nodes commit blocks with the production code, in which case the chains
 *     contain configuration updates and the nodes have a small heap
 */
public record ScenarioSettings(
    long seed,
    Size size,
    Duration duration,
    Faults faults,
    Links links,
    Blocks blocks,
    Nodes nodes,
    boolean commits) {

  /** The ratio of the Helm chart's heap to a block of 9 MB. */
  private static final long BLOCKS_PER_HEAP = 28;

  /** Leaves room for each member's identity and StateInfo, which do not shrink with the blocks. */
  private static final long HEAP_BYTES_PER_MEMBER = 384 << 10;

  /**
   * The nodes and organizations in a scenario.
   *
   * @param nodes the total number of nodes, distributed evenly across the organizations
   * @param orgs the number of organizations
   * @param invisible the number of nodes per organization that have no external endpoint and are
   *     therefore never seen by other organizations
   * @param insiders the number of nodes in the first organization that also join a second channel,
   *     or 0 for no second channel
   * @param late the number of nodes per organization that start only after the last block has been
   *     created
   */
  public record Size(int nodes, int orgs, int invisible, int insiders, int late) {

    /** Validates the node and organization counts. */
    public Size {
      require(orgs >= 1 && nodes >= 2 * orgs, nodes + " nodes in " + orgs + " organizations");
      require(
          invisible >= 0 && invisible < nodes / orgs, invisible + " invisible nodes are too many");
      require(insiders >= 0 && insiders <= nodes / orgs, insiders + " insiders are too many");
      require(late >= 0 && late < nodes / orgs, late + " late nodes in each organization");
    }

    /** Creates a size in which none of the nodes start late. */
    public Size(int nodes, int orgs, int invisible, int insiders) {
      this(nodes, orgs, invisible, insiders, 0);
    }

    int channels() {
      return insiders > 0 ? 2 : 1;
    }

    /** Returns the number of nodes in the largest organization. */
    int largestOrg() {
      return Math.ceilDiv(nodes, orgs);
    }
  }

  /**
   * The faults to generate.
   *
   * @param kinds the kinds to choose from
   * @param count the number of faults
   * @param steady if true, all faults last from the first measured block to the last, have full
   *     strength, and affect different nodes, none of which publishes blocks; if false, their
   *     timing and strength are random
   */
  public record Faults(List<FaultKind> kinds, int count, boolean steady) {

    /** The default number of faults. */
    public static final int DEFAULT_COUNT = 3;

    /** No faults. */
    public static final Faults NONE = new Faults(List.of(), 0);

    /** Validates the count and makes an unmodifiable copy of the kinds. */
    public Faults {
      kinds = List.copyOf(kinds);
      require(count >= 0 && (count == 0 || !kinds.isEmpty()), count + " faults of no kind");
    }

    /** Creates settings for faults at random times. */
    public Faults(List<FaultKind> kinds, int count) {
      this(kinds, count, false);
    }

    /**
     * Returns settings for faults of any kind, for a scenario in which nodes do not commit blocks.
     */
    public static Faults any(int count) {
      return new Faults(List.copyOf(FaultInjector.kinds()), count);
    }
  }

  /**
   * The latency, loss and bandwidth of all links.
   *
   * @param shortestLatency the minimum latency between two nodes
   * @param longestLatency the maximum latency between two nodes
   * @param lossPerMille the number of messages lost per thousand, on all links and for the whole
   *     run; any loss counts as a fault that affects all nodes
   * @param uplinkKilobits each node's total outgoing bandwidth in kbit/s, or 0 for no limit
   */
  public record Links(
      Duration shortestLatency, Duration longestLatency, int lossPerMille, int uplinkKilobits) {

    private static final long BYTES_PER_KILOBIT = 125;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int LARGEST_WINDOW_BYTES = 8 << 20;

    /**
     * Validates the loss and the uplink. The latencies are validated with the simulation settings.
     */
    public Links {
      require(
          lossPerMille >= 0 && lossPerMille <= 1_000, "a loss of " + lossPerMille + " per mille");
      require(uplinkKilobits >= 0, "an uplink of " + uplinkKilobits + " kbit/s");
    }

    /** Creates settings for links with unlimited bandwidth. */
    public Links(Duration shortestLatency, Duration longestLatency, int lossPerMille) {
      this(shortestLatency, longestLatency, lossPerMille, 0);
    }

    /** Creates settings for lossless links with unlimited bandwidth. */
    public Links(Duration shortestLatency, Duration longestLatency) {
      this(shortestLatency, longestLatency, 0);
    }

    /** Returns whether the links lose any messages. */
    public boolean areLossy() {
      return lossPerMille > 0;
    }

    /** Returns whether the nodes' uplinks are limited. */
    public boolean areLimited() {
      return uplinkKilobits > 0;
    }

    /** Returns a copy with the uplink limited to the given rate in kbit/s. */
    public Links withUplink(int kilobits) {
      return new Links(shortestLatency, longestLatency, lossPerMille, kilobits);
    }

    /** Returns the uplink rate in Mbit/s, as an exact decimal number. */
    public String uplinkMegabits() {
      return Script.thousandths(uplinkKilobits);
    }

    long uplinkBytesPerSecond() {
      return uplinkKilobits * BYTES_PER_KILOBIT;
    }

    /**
     * Returns the flow control window of each link. Like the window of a gRPC link that has been in
     * use for a while, it holds what the uplink sends in one round trip.
     */
    int windowBytes() {
      long bytes = 2 * longestLatency.toMillis() * uplinkBytesPerSecond() / 1_000;
      return Math.clamp(bytes, MemoryNetwork.DEFAULT_WINDOW_BYTES, LARGEST_WINDOW_BYTES);
    }

    /** Returns how long a limited uplink takes to send the given number of bytes. */
    Duration timeToSend(double bytes) {
      return Duration.ofNanos((long) (bytes * NANOS_PER_SECOND / uplinkBytesPerSecond()));
    }
  }

  /**
   * The blocks to publish.
   *
   * @param count the number of blocks per channel
   * @param bytes the size of each block's data, which is rounded up to whole transactions if the
   *     blocks are compressible
   * @param publishers the number of members per organization that publish each block simultaneously
   * @param warmup the number of initial blocks that are not measured
   * @param smallPercent the percentage of blocks, chosen at random or (with commits) in runs, that
   *     contain only {@link #SMALL_BYTES} bytes
   * @param loadPercent the data rate of a continuous stream of blocks, as a percentage of the
   *     uplink bandwidth; it may exceed 100. If it is 0, blocks are published one at a time, spread
   *     evenly over the time before the recovery phase
   * @param isCompressible whether the blocks consist of transactions, which compress like real
   *     ones, rather than of random bytes. Small blocks are never compressible
   */
  public record Blocks(
      int count,
      int bytes,
      int publishers,
      int warmup,
      int smallPercent,
      int loadPercent,
      boolean isCompressible) {

    /** The size of a small block's data. */
    public static final int SMALL_BYTES = 1_024;

    /** Checks that all values are in range. */
    public Blocks {
      require(count >= 0 && bytes >= 0, count + " blocks of " + bytes + " bytes");
      require(publishers >= 1, "blocks of " + publishers + " publishers");
      require(warmup >= 0, "a measurement after " + warmup + " blocks");
      require(smallPercent >= 0 && smallPercent <= 100, smallPercent + "% small blocks");
      require(loadPercent >= 0, "a load of " + loadPercent + "%");
      bytes = isCompressible ? BlockContent.wholeTransactions(bytes) : bytes;
    }

    /** Creates settings for blocks that cannot be compressed. */
    public Blocks(
        int count, int bytes, int publishers, int warmup, int smallPercent, int loadPercent) {
      this(count, bytes, publishers, warmup, smallPercent, loadPercent, false);
    }

    /**
     * Creates settings for blocks that all have the same size and are published one at a time
     * rather than as a stream.
     */
    public Blocks(int count, int bytes, int publishers, int warmup) {
      this(count, bytes, publishers, warmup, 0, 0);
    }

    /** Creates settings with no warm-up and one publisher per organization. */
    public Blocks(int count, int bytes) {
      this(count, bytes, 1, 0);
    }

    /**
     * Returns a copy that publishes the blocks as a stream at the given percentage of the uplink
     * bandwidth.
     */
    public Blocks withLoad(int percent) {
      return new Blocks(count, bytes, publishers, warmup, smallPercent, percent, isCompressible);
    }

    /** Returns whether the blocks are published as a continuous stream at a given load. */
    public boolean isStream() {
      return loadPercent > 0;
    }
  }

  /**
   * The settings that every node uses.
   *
   * @param strategies creates the strategy that a node uses to push blocks
   * @param faster the factor by which all protocol intervals and timeouts are divided, except those
   *     for heartbeats
   * @param tight whether the node's resource limits are so low that even a small network reaches
   *     them
   * @param heartbeats the heartbeat interval and expiration timeout
   */
  public record Nodes(
      StrategyProvider strategies, int faster, boolean tight, Heartbeats heartbeats) {

    /** The default settings. */
    public static final Nodes DEFAULT =
        new Nodes(PushSettings.defaults().strategyProvider(), 1, false);

    /** Checks that the speedup factor is in range. */
    public Nodes {
      require(faster >= 1 && faster <= 10, "times divided by " + faster);
    }

    /** Creates settings in which heartbeats are sped up by the same factor as all other timers. */
    public Nodes(StrategyProvider strategies, int faster, boolean tight) {
      this(strategies, faster, tight, Heartbeats.faster(faster));
    }

    /** Creates settings that use the built-in strategy with the given name. */
    public Nodes(String strategy, int faster, boolean tight) {
      this(PushSettings.defaults().withStrategy(strategy).strategyProvider(), faster, tight);
    }

    /** Returns the name of the strategy. */
    public String strategy() {
      return strategies.name();
    }

    private NodeSettings settings(Size size) {
      NodeSettings usual = tight ? TightSettings.of(size) : NodeSettings.defaults();
      return heartbeats.in(usual.faster(faster));
    }
  }

  /** Checks that the duration is positive and that the settings are compatible with each other. */
  public ScenarioSettings {
    require(duration.isPositive(), "a duration of " + duration);
    require(!blocks.isStream() || links.areLimited(), "a load without a limited uplink");

    for (FaultKind kind : faults.kinds()) {
      require(
          faultKinds(commits).contains(kind), kind + (commits ? " with" : " without") + " commits");
    }
  }

  /** Creates settings for a scenario in which nodes do not commit blocks. */
  public ScenarioSettings(
      long seed,
      Size size,
      Duration duration,
      Faults faults,
      Links links,
      Blocks blocks,
      Nodes nodes) {
    this(seed, size, duration, faults, links, blocks, nodes, false);
  }

  /**
   * Returns all kinds of faults that are available in a scenario, depending on whether its nodes
   * commit blocks.
   */
  public static Set<FaultKind> faultKinds(boolean commits) {
    return commits ? FaultInjector.kindsWithCommits() : FaultInjector.kinds();
  }

  /**
   * Returns the default scenario: two organizations, ten minutes, 50 blocks of 1 KiB, latencies of
   * 20 to 80 ms, and no faults.
   */
  public static ScenarioSettings of(long seed, int nodes) {
    return new ScenarioSettings(
        seed,
        new Size(nodes, 2, 0, 0),
        Duration.ofMinutes(10),
        Faults.NONE,
        new Links(Duration.ofMillis(20), Duration.ofMillis(80)),
        new Blocks(50, 1_024),
        Nodes.DEFAULT);
  }

  /** Returns a copy with a different seed. */
  public ScenarioSettings withSeed(long other) {
    return new ScenarioSettings(other, size, duration, faults, links, blocks, nodes, commits);
  }

  /** Returns a copy with a different size. */
  public ScenarioSettings withSize(Size other) {
    return new ScenarioSettings(seed, other, duration, faults, links, blocks, nodes, commits);
  }

  /** Returns a copy with a different duration. */
  public ScenarioSettings withDuration(Duration other) {
    return new ScenarioSettings(seed, size, other, faults, links, blocks, nodes, commits);
  }

  /** Returns a copy with different faults. */
  public ScenarioSettings withFaults(Faults other) {
    return new ScenarioSettings(seed, size, duration, other, links, blocks, nodes, commits);
  }

  /** Returns a copy with different link settings. */
  public ScenarioSettings withLinks(Links other) {
    return new ScenarioSettings(seed, size, duration, faults, other, blocks, nodes, commits);
  }

  /** Returns a copy with different block settings. */
  public ScenarioSettings withBlocks(Blocks other) {
    return new ScenarioSettings(seed, size, duration, faults, links, other, nodes, commits);
  }

  /** Returns a copy with different node settings. */
  public ScenarioSettings withNodes(Nodes other) {
    return new ScenarioSettings(seed, size, duration, faults, links, blocks, other, commits);
  }

  /**
   * Returns a copy with commits enabled.
   *
   * @param other the faults, whose kinds must be among the {@link #faultKinds} for scenarios with
   *     commits
   */
  public ScenarioSettings withCommits(Faults other) {
    return new ScenarioSettings(seed, size, duration, other, links, blocks, nodes, true);
  }

  /** Returns the command that runs this scenario. */
  public String command() {
    return ScenarioCommand.of(this);
  }

  /** Returns whether all nodes run for the entire scenario, without faults or message loss. */
  boolean isUndisturbed() {
    return faults.count() == 0 && !links.areLossy() && size.late() == 0;
  }

  /** Returns the settings that every node uses. */
  NodeSettings node() {
    return commits ? heap().applyTo(nodes.settings(size)) : nodes.settings(size);
  }

  /** Returns the heap of a node that commits blocks. It is scaled down along with the blocks. */
  HeapLimits heap() {
    return new HeapLimits(
        Math.max(BLOCKS_PER_HEAP * blocks.bytes(), HEAP_BYTES_PER_MEMBER * size.nodes()));
  }

  SimulationSettings simulation() {
    return new SimulationSettings(
        seed,
        links.shortestLatency(),
        links.longestLatency(),
        Duration.ofMillis(1),
        node(),
        nodes.strategies());
  }

  private static void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException(what + " cannot be simulated");
    }
  }
}
