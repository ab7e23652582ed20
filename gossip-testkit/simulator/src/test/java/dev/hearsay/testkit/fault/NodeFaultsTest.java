// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.IdentityPurged;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.scenario.FaultFixture;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of a node's process and clocks, and what other nodes do. */
@Tag("slow")
class NodeFaultsTest extends FaultFixture {

  private static final Duration LENGTH = Duration.ofSeconds(60);

  @Test
  void crashedNodeReturnsWithTheSameIdentity() {
    PkiId before = target.pkiId();
    inject(FaultKind.CRASH, LENGTH);
    run(LENGTH.minusSeconds(1));
    assertThat(target.isRunning()).isFalse();
    assertThat(alive(neighbor)).doesNotContain(before);

    assertRecovers();

    assertThat(target.pkiId()).isEqualTo(before);
    assertThat(target.starts()).isEqualTo(2);
    assertThat(count(FaultKind.CRASH)).isEqualTo(1);
  }

  @Test
  void nodeReturnsWhenTheLastOfSeveralCrashesEnds() {
    inject(
        fault(FaultKind.CRASH, 0, 60),
        fault(FaultKind.CRASH, 10, 20),
        fault(FaultKind.CRASH, 50, 90));
    run(Duration.ofSeconds(30));
    assertThat(target.isRunning()).isFalse();
    run(Duration.ofSeconds(50));
    assertThat(target.isRunning()).isFalse();

    assertRecovers();

    assertThat(target.starts()).isEqualTo(2);
    assertThat(count(FaultKind.CRASH)).isEqualTo(1);
  }

  @Test
  void restartStopsTheNodeFirst() {
    inject(FaultKind.RESTART, LENGTH);
    run(Duration.ofSeconds(2));
    assertThat(target.isRunning()).isFalse();

    run(LENGTH);
    assertRecovers();

    assertThat(target.starts()).isEqualTo(2);
    assertThat(count(FaultKind.RESTART)).isEqualTo(1);
  }

  @Test
  void nodeReturnsWithAnotherIdentityAndTheFormerOneIsRemoved() {
    PkiId before = target.pkiId();
    inject(FaultKind.NEW_IDENTITY, LENGTH);
    run(LENGTH);

    assertRecovers();

    assertThat(target.pkiId()).isNotEqualTo(before);
    assertThat(alive(neighbor)).doesNotContain(before);
    assertThat(events(neighbor, IdentityPurged.class))
        .contains(new IdentityPurged(before, PurgeCause.SWITCHED));
    assertThat(count(FaultKind.NEW_IDENTITY)).isEqualTo(1);
  }

  @Test
  void pausedNodeIsDeclaredDeadAndReturns() {
    inject(FaultKind.PAUSE, LENGTH);
    run(LENGTH.minusSeconds(1));
    assertThat(target.waitingInputs()).isPositive();
    assertThat(alive(neighbor)).doesNotContain(target.pkiId());

    assertRecovers();

    assertThat(target.waitingInputs()).isZero();
    assertThat(target.starts()).isEqualTo(1);
    assertThat(count(FaultKind.PAUSE)).isPositive();
  }

  @Test
  void slowNodeStaysAMember() {
    inject(FaultKind.SLOW_NODE, LENGTH);
    run(LENGTH);

    assertConnected();
    assertThat(events(neighbor, MemberDead.class)).isEmpty();
    assertThat(count(FaultKind.SLOW_NODE)).isEqualTo(1);
  }

  @Test
  void clockJumpDoesNotAffectMembership() {
    inject(FaultKind.CLOCK_JUMP, LENGTH);
    run(Duration.ofSeconds(30));
    assertThat(Duration.between(wall(), target.clock().now().wall()).abs())
        .isEqualTo(Duration.ofDays(1));
    assertConnected();
    run(Duration.ofSeconds(31));

    assertThat(target.clock().now().wall()).isEqualTo(wall());
    assertRecovers();
    assertThat(events(neighbor, MemberDead.class)).isEmpty();
    assertThat(count(FaultKind.CLOCK_JUMP)).isEqualTo(1);
  }

  /** Its new incarnation is lower than the one that others remember. */
  @Test
  void nodeThatRestartsWithAClockBehindReturns() {
    target.clock().jump(Duration.ofDays(-1));
    inject(FaultKind.RESTART, Duration.ofSeconds(10));

    run(Duration.ofSeconds(40));

    assertConnected();
    assertThat(target.starts()).isEqualTo(2);
  }

  @Test
  void clockDriftDoesNotAffectMembership() {
    inject(FaultKind.CLOCK_DRIFT, LENGTH);
    run(LENGTH.plusSeconds(1));

    assertThat(Duration.between(wall(), target.clock().now().wall()).abs())
        .isEqualTo(LENGTH.dividedBy(10));
    assertRecovers();
    assertThat(events(neighbor, MemberDead.class)).isEmpty();
    assertThat(count(FaultKind.CLOCK_DRIFT)).isEqualTo(1);
  }

  private Instant wall() {
    return Simulation.EPOCH.plus(simulation.elapsed());
  }
}
