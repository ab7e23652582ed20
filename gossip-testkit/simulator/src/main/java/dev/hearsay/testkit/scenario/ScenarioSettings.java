// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of a scenario. Equal settings give equal runs.
 *
 * @param seed determines all random numbers
 * @param size the nodes and organizations
 * @param duration the virtual time of the run; a run on limited uplinks lasts longer if its blocks
 *     need more time
 * @param faults the faults to draw
 * @param links latency, loss and bandwidth of all links
 * @param blocks the blocks to publish
 * @param nodes the settings of every node
 * @param commits whether the nodes commit the blocks of the main channel with the production code,
 *     and its chain contains configuration updates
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

  /**
   * The nodes and organizations.
   *
   * @param nodes the number of all nodes, distributed evenly over the organizations
   * @param orgs the number of organizations
   * @param invisible how many nodes of each organization have no external endpoint, so that other
   *     organizations never see them
   * @param insiders how many nodes of the first organization are also in a second channel; 0 for no
   *     second channel
   * @param late how many nodes of each organization start only after the last block was created
   */
  public record Size(int nodes, int orgs, int invisible, int insiders, int late) {

    /** Checks the numbers. */
    public Size {
      require(orgs >= 1 && nodes >= 2 * orgs, nodes + " nodes in " + orgs + " organizations");
      require(
          invisible >= 0 && invisible < nodes / orgs, invisible + " invisible nodes are too many");
      require(insiders >= 0 && insiders <= nodes / orgs, insiders + " insiders are too many");
      require(late >= 0 && late < nodes / orgs, late + " late nodes in each organization");
    }

    /** All nodes start at the beginning. */
    public Size(int nodes, int orgs, int invisible, int insiders) {
      this(nodes, orgs, invisible, insiders, 0);
    }

    int channels() {
      return insiders > 0 ? 2 : 1;
    }

    /** How many nodes the largest organization has. */
    int largestOrg() {
      return Math.ceilDiv(nodes, orgs);
    }
  }

  /**
   * The faults to draw.
   *
   * @param kinds the kinds to choose from
   * @param count the number of faults
   * @param steady whether all faults last from the first measured block to the last, at full
   *     strength and at different nodes, none of which publishes blocks; otherwise time and
   *     strength are random
   */
  public record Faults(List<FaultKind> kinds, int count, boolean steady) {

    /** The number of faults by default. */
    public static final int DEFAULT_COUNT = 3;

    /** No faults. */
    public static final Faults NONE = new Faults(List.of(), 0);

    /** Keeps an unmodifiable copy. */
    public Faults {
      kinds = List.copyOf(kinds);
      require(count >= 0 && (count == 0 || !kinds.isEmpty()), count + " faults of no kind");
    }

    /** Faults at random times. */
    public Faults(List<FaultKind> kinds, int count) {
      this(kinds, count, false);
    }

    /** Faults of any kind, for a scenario without commits. */
    public static Faults any(int count) {
      return new Faults(List.copyOf(FaultInjector.kinds()), count);
    }
  }

  /**
   * Latency, loss and bandwidth of all links.
   *
   * @param shortestLatency the shortest latency between two nodes
   * @param longestLatency the longest one
   * @param lossPerMille how many of a thousand messages are lost, on all links from start to end;
   *     any loss counts as a fault that affects all nodes
   * @param uplinkKilobits what each node can send on all of its links together, in kbit/s; 0 for no
   *     limit
   */
  public record Links(
      Duration shortestLatency, Duration longestLatency, int lossPerMille, int uplinkKilobits) {

    private static final long BYTES_PER_KILOBIT = 125;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * Checks the loss and the uplink; the latencies are checked with the settings of the
     * simulation.
     */
    public Links {
      require(
          lossPerMille >= 0 && lossPerMille <= 1_000, "a loss of " + lossPerMille + " per mille");
      require(uplinkKilobits >= 0, "an uplink of " + uplinkKilobits + " kbit/s");
    }

    /** Links with unlimited bandwidth. */
    public Links(Duration shortestLatency, Duration longestLatency, int lossPerMille) {
      this(shortestLatency, longestLatency, lossPerMille, 0);
    }

    /** Links without loss. */
    public Links(Duration shortestLatency, Duration longestLatency) {
      this(shortestLatency, longestLatency, 0);
    }

    /** Whether any messages are lost. */
    public boolean areLossy() {
      return lossPerMille > 0;
    }

    /** Whether the uplinks of the nodes are limited. */
    public boolean areLimited() {
      return uplinkKilobits > 0;
    }

    /** The same links behind an uplink of so many kbit/s. */
    public Links withUplink(int kilobits) {
      return new Links(shortestLatency, longestLatency, lossPerMille, kilobits);
    }

    /** The uplink in Mbit/s, as an exact decimal number. */
    public String uplinkMegabits() {
      String fraction = String.valueOf(1_000 + uplinkKilobits % 1_000).substring(1);
      while (fraction.endsWith("0")) {
        fraction = fraction.substring(0, fraction.length() - 1);
      }
      return uplinkKilobits / 1_000 + (fraction.isEmpty() ? "" : "." + fraction);
    }

    long uplinkBytesPerSecond() {
      return uplinkKilobits * BYTES_PER_KILOBIT;
    }

    /** How long a limited uplink needs to send so many bytes. */
    Duration timeToSend(double bytes) {
      return Duration.ofNanos((long) (bytes * NANOS_PER_SECOND / uplinkBytesPerSecond()));
    }
  }

  /**
   * The blocks to publish.
   *
   * @param count the number of blocks in each channel
   * @param bytes the size of the data in each block
   * @param publishers how many members of each organization publish each block, at the same time
   * @param warmup how many of the first blocks are not measured
   * @param smallPercent the share of blocks, chosen at random, that have only {@link #SMALL_BYTES}
   * @param loadPercent the rate of a stream of blocks, as a share of the uplink that may exceed
   *     100; 0 for single blocks, spread evenly over the time before recovery
   */
  public record Blocks(
      int count, int bytes, int publishers, int warmup, int smallPercent, int loadPercent) {

    /** The size of the data in a small block. */
    public static final int SMALL_BYTES = 1_024;

    /** Checks the numbers. */
    public Blocks {
      require(count >= 0 && bytes >= 0, count + " blocks of " + bytes + " bytes");
      require(publishers >= 1, "blocks of " + publishers + " publishers");
      require(warmup >= 0, "a measurement after " + warmup + " blocks");
      require(smallPercent >= 0 && smallPercent <= 100, smallPercent + "% small blocks");
      require(loadPercent >= 0, "a load of " + loadPercent + "%");
    }

    /** Single blocks of one size. */
    public Blocks(int count, int bytes, int publishers, int warmup) {
      this(count, bytes, publishers, warmup, 0, 0);
    }

    /** All blocks are measured, and one member of each organization publishes them. */
    public Blocks(int count, int bytes) {
      this(count, bytes, 1, 0);
    }

    /** The same blocks as a stream at this share of the uplink. */
    public Blocks withLoad(int percent) {
      return new Blocks(count, bytes, publishers, warmup, smallPercent, percent);
    }

    /** Whether the blocks follow each other at a given load. */
    public boolean isStream() {
      return loadPercent > 0;
    }
  }

  /**
   * The settings of every node.
   *
   * @param strategies creates the strategy by which a node pushes blocks
   * @param faster all timers of the protocol except heartbeats are divided by this
   * @param tight whether bounds are so tight that a small network reaches them
   * @param heartbeats how often nodes send heartbeats, and when a silent one is dead
   */
  public record Nodes(
      StrategyProvider strategies, int faster, boolean tight, Heartbeats heartbeats) {

    /** Default settings. */
    public static final Nodes DEFAULT =
        new Nodes(PushSettings.defaults().strategyProvider(), 1, false);

    /** Checks the numbers. */
    public Nodes {
      require(faster >= 1 && faster <= 10, "times divided by " + faster);
    }

    /** Nodes whose heartbeats are as much faster as everything else. */
    public Nodes(StrategyProvider strategies, int faster, boolean tight) {
      this(strategies, faster, tight, Heartbeats.faster(faster));
    }

    /** Nodes with a built-in strategy. */
    public Nodes(String strategy, int faster, boolean tight) {
      this(PushSettings.defaults().withStrategy(strategy).strategyProvider(), faster, tight);
    }

    /** The name of the strategy. */
    public String strategy() {
      return strategies.name();
    }

    private NodeSettings settings(Size size) {
      NodeSettings usual = tight ? TightSettings.of(size) : NodeSettings.defaults();
      return heartbeats.in(usual.faster(faster));
    }
  }

  /** Checks the duration, and that the settings fit together. */
  public ScenarioSettings {
    require(duration.isPositive(), "a duration of " + duration);
    require(!blocks.isStream() || links.areLimited(), "a load without a limited uplink");
    require(!commits || !links.areLimited(), "commits on limited uplinks");
    for (FaultKind kind : faults.kinds()) {
      require(
          faultKinds(commits).contains(kind), kind + (commits ? " with" : " without") + " commits");
    }
  }

  /** Settings without commits. */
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

  /** All kinds of faults for scenarios with commits, or without them. */
  public static Set<FaultKind> faultKinds(boolean commits) {
    return commits ? FaultInjector.kindsWithCommits() : FaultInjector.kinds();
  }

  /** Two organizations, ten minutes, 50 blocks of 1 KiB, latencies of 20 to 80 ms, no faults. */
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

  /** The same with another seed. */
  public ScenarioSettings withSeed(long other) {
    return new ScenarioSettings(other, size, duration, faults, links, blocks, nodes, commits);
  }

  /** The same with another size. */
  public ScenarioSettings withSize(Size other) {
    return new ScenarioSettings(seed, other, duration, faults, links, blocks, nodes, commits);
  }

  /** The same with another duration. */
  public ScenarioSettings withDuration(Duration other) {
    return new ScenarioSettings(seed, size, other, faults, links, blocks, nodes, commits);
  }

  /** The same with other faults. */
  public ScenarioSettings withFaults(Faults other) {
    return new ScenarioSettings(seed, size, duration, other, links, blocks, nodes, commits);
  }

  /** The same with other links. */
  public ScenarioSettings withLinks(Links other) {
    return new ScenarioSettings(seed, size, duration, faults, other, blocks, nodes, commits);
  }

  /** The same with other blocks. */
  public ScenarioSettings withBlocks(Blocks other) {
    return new ScenarioSettings(seed, size, duration, faults, links, other, nodes, commits);
  }

  /** The same with other settings of the nodes. */
  public ScenarioSettings withNodes(Nodes other) {
    return new ScenarioSettings(seed, size, duration, faults, links, blocks, other, commits);
  }

  /**
   * The same with commits.
   *
   * @param other the faults, whose kinds must be among {@link #faultKinds} for commits
   */
  public ScenarioSettings withCommits(Faults other) {
    return new ScenarioSettings(seed, size, duration, other, links, blocks, nodes, true);
  }

  /** The command that runs this scenario. */
  public String command() {
    return ScenarioCommand.of(this);
  }

  /** Whether all nodes run from start to end, without faults or loss. */
  boolean isUndisturbed() {
    return faults.count() == 0 && !links.areLossy() && size.late() == 0;
  }

  /** The settings of a node. */
  NodeSettings node() {
    return nodes.settings(size);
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
