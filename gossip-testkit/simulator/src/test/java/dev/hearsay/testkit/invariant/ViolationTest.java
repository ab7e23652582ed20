// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ViolationTest {

  private static final Fault LOSS =
      new Fault(FaultKind.DROP, Duration.ZERO, Duration.ofSeconds(9), List.of("node"), 300);
  private static final Fault DELAY =
      new Fault(FaultKind.DELAY, Duration.ZERO, Duration.ofSeconds(5), List.of("neighbour"), 70);

  @Test
  void textHasTheSeedTheFaultsTheLastEventsOfTheNodesInvolvedAndTheCommand() {
    InvariantFixture fixture = new InvariantFixture();
    List<Violation> violations = new ArrayList<>();
    Violation.Run run =
        new Violation.Run(4_711, new FaultSchedule(List.of(LOSS, DELAY)), "replay --seed 4711");
    Invariants invariants = new Invariants(fixture.simulation, fixture, () -> run, violations::add);
    for (int i = 1; i <= RecentEvents.KEPT + 1; i++) {
      emit(invariants, fixture.node, height(i));
    }
    emit(invariants, fixture.node, new GossipEvent.SignaturesChecked(1));
    emit(invariants, fixture.neighbour, height(77));
    emit(invariants, fixture.foreigner, height(88));

    invariants.report("the rule", "the detail", "node", "neighbour");

    assertThat(violations).hasSize(1);
    assertThat(violations.getFirst().toString())
        .contains("seed 4711 ", "'the rule'", "the detail")
        .contains(LOSS.toString(), DELAY.toString())
        .contains("node " + height(2), "node " + height(21))
        .contains("neighbour " + height(77))
        .doesNotContain("node " + height(1), "foreigner")
        .endsWith("again: replay --seed 4711");
  }

  @Test
  void repeatedViolationsOfAnInvariantAreOneLineEach() {
    InvariantFixture fixture = new InvariantFixture();
    Violation.Run run = new Violation.Run(4_711, new FaultSchedule(List.of(LOSS)), "replay");
    Invariants invariants = new Invariants(fixture.simulation, fixture, () -> run, _ -> {});
    emit(invariants, fixture.node, height(1));

    invariants.report("the rule", "the detail", "node");
    invariants.report("the rule", "another detail", "node");
    invariants.report("another rule", "the detail", "node");

    assertThat(invariants.violations())
        .extracting(violation -> violation.toString().lines().count())
        .containsExactly(6L, 1L, 6L);
    assertThat(invariants.violations().get(1).toString()).contains("4711", "another detail");
  }

  private static void emit(Invariants invariants, SimulatedNode node, GossipEvent event) {
    invariants.listeners().forEach(listener -> listener.emitted(node, event));
  }

  private static GossipEvent height(long number) {
    return new GossipEvent.LedgerHeight(InvariantFixture.CHANNEL, number);
  }
}
