// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Checks that no failed candidate or hung orderer holds up the other nodes of an organization that
 * elects its leader. Every working node has to store each block within four seconds after one such
 * failure. Each additional failure adds three seconds. Connections to orderers that have gone
 * silent do not count as a failure.
 */
@InternalApi
public final class FailoverInvariant {

  /** The name of the rule. */
  public static final String BLOCKS_FLOW = "blocks flow while any candidate can reach an orderer";

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration PER_FAILURE = Duration.ofSeconds(3);
  private static final Duration DISSEMINATION = Duration.ofSeconds(1);

  /**
   * A node that has recovered still counts as failed while it may be backing off or catching up.
   */
  private static final Duration RECOVERY = Duration.ofSeconds(65);

  private final Simulation simulation;
  private final List<Member> members;
  private final OrderedChain chain;
  private final BooleanSupplier isExcused;
  private final ViolationReporter reporter;

  /** For each chain height, the first time that it was seen while the rule applied. */
  private final NavigableMap<Long, Duration> ordered = new TreeMap<>();

  /** Whether the first election is over. No node stands in before that. */
  private boolean isElected;

  private Duration orderersAnswerFrom = Duration.ZERO;

  private final class Member {
    private final SimulatedCommitter committer;
    private Duration storesFrom = Duration.ZERO;
    private Duration servesFrom = Duration.ZERO;
    private Duration unstuckFrom = Duration.ZERO;

    Member(SimulatedCommitter committer) {
      this.committer = committer;
    }

    void observe() {
      Duration recovered = simulation.elapsed().plus(RECOVERY);
      if (!committer.isWorking()) {
        storesFrom = recovered;
      }
      if (!committer.isWorking()
          || !committer.canReachOrderers()
          || !committer.isForwarding()
          || !committer.canReachPeers()) {
        servesFrom = recovered;
      }
      if (committer.leadsAtHungOrderer()) {
        unstuckFrom = recovered;
      }
    }

    boolean canServe() {
      return hasPassed(servesFrom) && hasPassed(unstuckFrom);
    }
  }

  /**
   * Creates the invariant for the members of one organization in one channel.
   *
   * @param isExcused whether something other than a failed candidate may be delaying blocks
   */
  public FailoverInvariant(
      Simulation simulation,
      List<SimulatedCommitter> candidates,
      BooleanSupplier isExcused,
      ViolationReporter reporter) {
    this.simulation = simulation;
    this.members = candidates.stream().map(Member::new).toList();
    this.chain = candidates.getFirst().chain();
    this.isExcused = isExcused;
    this.reporter = reporter;
  }

  /** Checks the rule from now on, until it is first violated. */
  public void watch() {
    members.forEach(Member::observe);
    if (chain.hungOrderer().exists()) {
      orderersAnswerFrom = simulation.elapsed().plus(RECOVERY);
    }
    long failed =
        members.stream().filter(member -> !hasPassed(member.servesFrom)).count()
            + (hasPassed(orderersAnswerFrom) ? 0 : 1);
    isElected |= members.stream().anyMatch(member -> member.committer.isLeader());
    if (!isElected || members.stream().noneMatch(Member::canServe) || isExcused.getAsBoolean()) {
      ordered.clear();
    }
    ordered.putIfAbsent(chain.completeHeight(), simulation.elapsed());
    Duration limit = PER_FAILURE.multipliedBy(Math.max(1, failed)).plus(DISSEMINATION);
    for (Member member : members) {
      long next = member.committer.disk().height();
      Map.Entry<Long, Duration> since = ordered.higherEntry(next);
      if (since != null
          && hasPassed(member.storesFrom)
          && hasPassed(since.getValue().plus(limit))) {
        String name = member.committer.node().name();
        reporter.report(
            BLOCKS_FLOW,
            "%s lacks block %s after %s s, with %s failures (channel '%s')"
                .formatted(name, next, limit.toSeconds(), failed, chain.channel()),
            name);
        return;
      }
    }
    simulation.plan(CHECK_INTERVAL, this::watch);
  }

  private boolean hasPassed(Duration time) {
    return simulation.elapsed().compareTo(time) >= 0;
  }
}
