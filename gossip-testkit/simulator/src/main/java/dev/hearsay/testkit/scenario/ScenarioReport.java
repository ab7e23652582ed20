// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a scenario.
 *
 * @param settings the scenario's settings
 * @param schedule the faults that were generated
 * @param run the size and trace hash of the run
 * @param violations the first violations, at most {@link
 *     dev.hearsay.testkit.invariant.Invariants#MAX_VIOLATIONS}
 * @param members how membership changed over time
 * @param blocks how blocks propagated
 * @param counts totals across all nodes
 * @param uplinkOrNull see {@link #uplink()}
 */
public record ScenarioReport(
    ScenarioSettings settings,
    FaultSchedule schedule,
    Run run,
    List<Violation> violations,
    Members members,
    Blocks blocks,
    Counts counts,
    @Nullable UplinkUse uplinkOrNull) {

  /** Makes an unmodifiable copy of the violations. */
  public ScenarioReport {
    violations = List.copyOf(violations);
  }

  /** Returns how efficiently blocks used the uplinks, or empty if the uplinks are unlimited. */
  public Optional<UplinkUse> uplink() {
    return Optional.ofNullable(uplinkOrNull);
  }

  /**
   * The size and trace hash of a run.
   *
   * @param simulated the elapsed virtual time
   * @param events the number of simulated events
   * @param traceHash a hash of all inputs to all nodes, which is the same for identical runs
   */
  public record Run(Duration simulated, long events, String traceHash) {}

  /**
   * How membership changed over time.
   *
   * @param hasFormed whether every node saw all the nodes it is entitled to see before the fault
   *     schedule started
   * @param formed when the network formed or the wait for it timed out, which is when the schedule
   *     started
   * @param healed the time from the end of the schedule to full recovery
   * @param falseDeaths the number of times that a node was declared dead without a fault
   * @param timeline about a thousand samples covering the whole run
   */
  public record Members(
      boolean hasFormed,
      Duration formed,
      Duration healed,
      long falseDeaths,
      List<MembershipSample> timeline) {
    /** Makes an unmodifiable copy of the timeline. */
    public Members {
      timeline = List.copyOf(timeline);
    }
  }

  /**
   * A membership sample, which is valid until the next sample.
   *
   * @param at the time since the start
   * @param known the number of ordered pairs of running nodes in which the first sees the second
   * @param entitled the expected number of such pairs
   */
  public record MembershipSample(Duration at, int known, int entitled) {}

  /**
   * Statistics on how blocks propagated.
   *
   * <p>{@linkplain ScenarioSettings.Blocks#warmup Warm-up} blocks are included only in {@code
   * latencies} and {@code propagations}.
   *
   * @param latency the time from a block's publication in an organization to its delivery at each
   *     of the organization's other nodes
   * @param lastNode for blocks that reached every node, the time to reach the last node that had no
   *     fault when the block was published
   * @param latencies every latency, in delivery order
   * @param copiesPerBlock the average number of copies of a block sent within an organization
   * @param propagations one entry per block and organization, in publication order
   */
  public record Blocks(
      LatencySummary latency,
      LatencySummary lastNode,
      List<Duration> latencies,
      double copiesPerBlock,
      List<Propagation> propagations) {
    /** Makes unmodifiable copies of the lists. */
    public Blocks {
      latencies = List.copyOf(latencies);
      propagations = List.copyOf(propagations);
    }
  }

  /**
   * How one block propagated in one organization.
   *
   * @param channel the channel
   * @param org the organization
   * @param number the block number
   * @param published the publication time, relative to the start
   * @param arrivals the latencies to the other nodes that the block reached, shortest first
   * @param others the number of other channel members in the organization
   * @param lastArrival the longest latency to a node that had no fault when the block was
   *     published, or zero if it reached no such node
   */
  public record Propagation(
      ChannelId channel,
      OrgId org,
      long number,
      Duration published,
      List<Duration> arrivals,
      int others,
      Duration lastArrival) {
    /** Makes an unmodifiable copy of the arrivals. */
    public Propagation {
      arrivals = List.copyOf(arrivals);
    }

    /** Returns whether the block reached all members of the organization. */
    public boolean isComplete() {
      return arrivals.size() == others;
    }
  }

  /**
   * How efficiently the measured blocks used limited uplinks. Copy counts are derived from all the
   * bytes that nodes wrote between the first measured block and the network's recovery.
   *
   * @param copyTime T, the time to send one copy of a block, which is the block size divided by the
   *     uplink rate
   * @param lastNode the time that full-size blocks took to reach the last node
   * @param copiesPerNode the total number of copies sent, divided by the number of copies that
   *     nodes needed; the minimum is 1
   * @param copiesOfBusiestNode the number of copies of each block that the busiest node sent
   * @param carried the throughput of blocks that reached every node, as a fraction of the uplink
   *     rate
   */
  public record UplinkUse(
      Duration copyTime,
      LatencySummary lastNode,
      double copiesPerNode,
      double copiesOfBusiestNode,
      double carried) {

    /**
     * Converts a time to units of T, the time to send one copy of a block. Returns 0 if blocks are
     * empty.
     */
    public double inT(Duration time) {
      return copyTime.isZero() ? 0 : (double) time.toNanos() / copyTime.toNanos();
    }
  }

  /**
   * Totals across all nodes.
   *
   * @param bytesSent the number of bytes written to links
   * @param peersPerNode the average number of peers that a node had a link to
   * @param messagesLost the number of messages lost to the network-wide loss rate, excluding those
   *     lost to faults
   * @param faultsInjected the number of actual effects of each kind of fault
   * @param rejections the number of rejections for each reason
   */
  public record Counts(
      long bytesSent,
      double peersPerNode,
      long messagesLost,
      Map<FaultKind, Long> faultsInjected,
      Map<Rejection, Long> rejections) {}
}
