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
 * @param settings the scenario
 * @param schedule the faults that were drawn
 * @param run size and trace hash of the run
 * @param violations the first violations, at most {@link
 *     dev.hearsay.testkit.invariant.Invariants#MAX_VIOLATIONS}
 * @param members how the membership developed
 * @param blocks how blocks propagated
 * @param counts totals of all nodes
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

  /** Keeps an unmodifiable copy. */
  public ScenarioReport {
    violations = List.copyOf(violations);
  }

  /** How well blocks used the uplinks; empty unless the uplinks are limited. */
  public Optional<UplinkUse> uplink() {
    return Optional.ofNullable(uplinkOrNull);
  }

  /**
   * Size and trace hash of a run.
   *
   * @param simulated the virtual time that passed
   * @param events the number of simulated events
   * @param traceHash a hash over all inputs of all nodes: equal for equal runs
   */
  public record Run(Duration simulated, long events, String traceHash) {}

  /**
   * How the membership developed.
   *
   * @param hasFormed whether each node saw all nodes that it is entitled to see, before the
   *     schedule of faults started
   * @param formed when that was, or when waiting for it ended: the start of the schedule
   * @param healed the time from the end of the schedule to full recovery
   * @param falseDeaths how often a node was declared dead without a fault
   * @param timeline about a thousand samples from start to end
   */
  public record Members(
      boolean hasFormed,
      Duration formed,
      Duration healed,
      long falseDeaths,
      List<MembershipSample> timeline) {
    /** Keeps an unmodifiable copy. */
    public Members {
      timeline = List.copyOf(timeline);
    }
  }

  /**
   * The membership from one moment to the next sample.
   *
   * @param at the time since the start
   * @param known the number of pairs of running nodes of which the first sees the second
   * @param entitled how many of these pairs there should be
   */
  public record MembershipSample(Duration at, int known, int entitled) {}

  /**
   * How blocks propagated.
   *
   * <p>Blocks of the {@linkplain ScenarioSettings.Blocks#warmup warm-up} count for {@code
   * latencies} and {@code propagations} only.
   *
   * @param latency the time from the publication of a block in an organization to its delivery at
   *     each other node there
   * @param lastNode the time to the delivery at the last node that had no fault when the block was
   *     published, for blocks that reached all
   * @param latencies each latency, in the order of deliveries
   * @param copiesPerBlock how many copies of a block were sent in an organization, on average
   * @param propagations each block in each organization, in the order of publication
   */
  public record Blocks(
      LatencySummary latency,
      LatencySummary lastNode,
      List<Duration> latencies,
      double copiesPerBlock,
      List<Propagation> propagations) {
    /** Keeps unmodifiable copies. */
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
   * @param number the number of the block
   * @param published when it was published, since the start
   * @param arrivals the latencies to the other nodes that it reached, shortest first
   * @param others how many other members of the channel the organization has
   * @param lastArrival the longest latency to a node that had no fault when the block was
   *     published; zero if it reached none
   */
  public record Propagation(
      ChannelId channel,
      OrgId org,
      long number,
      Duration published,
      List<Duration> arrivals,
      int others,
      Duration lastArrival) {
    /** Keeps an unmodifiable copy. */
    public Propagation {
      arrivals = List.copyOf(arrivals);
    }

    /** Whether the block reached all members of the organization. */
    public boolean isComplete() {
      return arrivals.size() == others;
    }
  }

  /**
   * How well the measured blocks used limited uplinks. Copies are computed from all bytes that
   * nodes wrote from the first measured block until the network had recovered.
   *
   * @param copyTime T, the time to send one copy of a block: its size divided by the uplink
   * @param lastNode the time to the last node, for blocks of full size
   * @param copiesPerNode the copies sent for each node that needed a block; 1 is the minimum
   * @param copiesOfBusiestNode the copies of each block that the busiest node sent
   * @param carried the throughput of blocks that reached every node, as a share of the uplink
   */
  public record UplinkUse(
      Duration copyTime,
      LatencySummary lastNode,
      double copiesPerNode,
      double copiesOfBusiestNode,
      double carried) {

    /** Returns a time in units of T; 0 for empty blocks. */
    public double inT(Duration time) {
      return copyTime.isZero() ? 0 : (double) time.toNanos() / copyTime.toNanos();
    }
  }

  /**
   * Totals of all nodes.
   *
   * @param bytesSent the bytes written to links
   * @param peersPerNode with how many others a node had a link, on average
   * @param messagesLost the messages lost by the loss of all links, without those lost by faults
   * @param faultsInjected the number of real effects of each kind of fault
   * @param rejections the number of rejections for each reason
   */
  public record Counts(
      long bytesSent,
      double peersPerNode,
      long messagesLost,
      Map<FaultKind, Long> faultsInjected,
      Map<Rejection, Long> rejections) {}
}
