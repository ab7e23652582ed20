// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;

/**
 * Checks that no running node is declared dead, unless a current or recent fault affects either
 * that node or the node that declares it dead. A node's previous identities may be declared dead. A
 * node that starts late is also allowed to consider a member dead if another node that was affected
 * by a fault lists the member as dead.
 */
final class NoFalseDeaths extends Invariant {

  private final Simulation simulation;
  private final ExpectedState expected;
  private long count;

  NoFalseDeaths(Simulation simulation, ExpectedState expected, ViolationReporter reporter) {
    super("no node is declared dead in a healthy network", reporter);
    this.simulation = simulation;
    this.expected = expected;
  }

  /** Returns the number of times that a node was wrongly declared dead. */
  long count() {
    return count;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof MemberDead dead && !expected.isAffected(node) && !isAdopted(dead)) {
      simulation.nodes().stream()
          .filter(other -> other.isRunning() && other.pkiId().equals(dead.peer()))
          .filter(other -> !expected.isAffected(other) && expected.isEntitled(node, other))
          .forEach(other -> report(node, other, dead));
    }
  }

  private boolean isAdopted(MemberDead dead) {
    return dead.cause() == GossipEvent.DeathCause.REPORTED
        && simulation.nodes().stream()
            .filter(reporting -> reporting.isRunning() && expected.isAffected(reporting))
            .flatMap(reporting -> reporting.view().dead().stream())
            .anyMatch(member -> member.pkiId().equals(dead.peer()));
  }

  private void report(SimulatedNode observer, SimulatedNode member, MemberDead dead) {
    count++;
    report(
        observer.name() + " declared " + member.name() + " dead: " + dead.cause(),
        observer.name(),
        member.name());
  }
}
