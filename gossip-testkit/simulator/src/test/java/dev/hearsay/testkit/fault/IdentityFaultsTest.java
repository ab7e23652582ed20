// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import static dev.hearsay.testkit.fault.Fault.FULL_STRENGTH;
import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.rejections;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.IdentityPurged;
import dev.hearsay.domain.event.GossipEvent.LinkOpened;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.scenario.FaultFixture;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of a node's identity, and what other nodes do. */
@Tag("slow")
class IdentityFaultsTest extends FaultFixture {

  private static final Duration LENGTH = Duration.ofSeconds(80);
  private static final Duration HALF = LENGTH.dividedBy(2);

  @Test
  void nodeWithAnExpiredCertificateIsRemovedUntilItIsRenewed() {
    PkiId first = target.pkiId();
    inject(FaultKind.IDENTITY_EXPIRY, LENGTH);
    run(HALF.minusSeconds(5));
    PkiId expiring = target.pkiId();
    assertThat(expiring).isNotEqualTo(first);
    assertThat(alive(neighbor)).contains(expiring);

    run(Duration.ofSeconds(10));
    assertThat(target.isRunning()).isTrue();
    assertThat(alive(neighbor)).doesNotContain(expiring);
    assertThat(purges(neighbor, PurgeCause.EXPIRED)).containsExactly(expiring);
    run(HALF);

    assertRecovers();
    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(count(FaultKind.IDENTITY_EXPIRY)).isEqualTo(1);
  }

  @Test
  void nodeRenewedInTimeStaysAMemberUnderItsNewIdentity() {
    inject(FaultKind.RENEWAL, LENGTH);
    run(HALF.minusSeconds(1));
    PkiId expiring = target.pkiId();
    run(Duration.ofSeconds(30));

    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(alive(neighbor)).contains(target.pkiId());
    assertThat(purges(neighbor, PurgeCause.SWITCHED)).contains(expiring);
    assertRecovers();
    assertThat(count(FaultKind.RENEWAL)).isEqualTo(1);
  }

  @Test
  void nodeRenewedLateReturnsUnderItsNewIdentity() {
    inject(FaultKind.LATE_RENEWAL, LENGTH);
    run(Duration.ofSeconds(1));
    PkiId expiring = target.pkiId();
    run(HALF.plusSeconds(5));
    assertThat(target.isRunning()).isFalse();
    assertThat(purges(neighbor, PurgeCause.EXPIRED)).contains(expiring);
    run(HALF);

    assertRecovers();
    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(count(FaultKind.LATE_RENEWAL)).isEqualTo(1);
  }

  @Test
  void revokedNodeIsRemovedByAllOthers() {
    PkiId revoked = target.pkiId();
    inject(FaultKind.REVOCATION, LENGTH);
    run(HALF.plusSeconds(5));

    for (SimulatedNode node : nodes) {
      if (!node.equals(target)) {
        assertThat(alive(node)).doesNotContain(revoked);
        assertThat(purges(node, PurgeCause.SUSPECTED)).containsExactly(revoked);
      }
    }
    assertThat(rejections(neighbor)).contains(Rejection.REVOKED_IDENTITY);
    run(HALF);
    assertRecovers();
    assertThat(count(FaultKind.REVOCATION)).isEqualTo(nodes.size() - 1);
  }

  @Test
  void organizationReconnectsAfterAChangeOfItsCa() {
    List<PkiId> former = nodes.stream().map(SimulatedNode::pkiId).toList();
    inject(FaultKind.CA_CHANGE, LENGTH);
    run(LENGTH);

    assertRecovers();

    for (SimulatedNode node : nodes) {
      assertThat(former.contains(node.pkiId())).isEqualTo(!node.org().equals(target.org()));
    }
    assertThat(alive(foreigner)).doesNotContainAnyElementsOf(former.subList(0, 4));
    assertThat(count(FaultKind.CA_CHANGE)).isEqualTo(4);
  }

  @Test
  void newTlsCertificateDoesNotAffectMembership() {
    int before = events(target, LinkOpened.class).size();
    inject(FaultKind.TLS_SWAP, Duration.ofSeconds(30));
    run(Duration.ofSeconds(30));

    assertThat(count(FaultKind.TLS_SWAP)).isPositive();
    assertThat(events(target, LinkOpened.class)).hasSizeGreaterThan(before);
    assertThat(rejections(neighbor)).doesNotContain(Rejection.TLS_BINDING_MISMATCH);
    assertThat(events(neighbor, MemberDead.class)).isEmpty();
    assertConnected();
  }

  @Test
  void nodeWithoutTlsCertificateIsRejectedWhereItDialsAndStaysAMember() {
    injectTlsLapse(FULL_STRENGTH / 4);
    run(Duration.ofSeconds(30));

    assertThat(rejections(neighbor)).contains(Rejection.NO_TLS_CERTIFICATE);
    assertThat(alive(neighbor)).contains(target.pkiId());
    assertConnected();
  }

  @Test
  void nodeWithoutTlsIsIsolatedUntilTheFaultEnds() {
    injectTlsLapse(FULL_STRENGTH);
    run(Duration.ofSeconds(50));

    assertThat(rejections(neighbor)).contains(Rejection.TLS_HANDSHAKE_FAILED);
    assertThat(alive(target)).isEmpty();
    assertThat(alive(neighbor)).doesNotContain(target.pkiId());
    run(Duration.ofSeconds(10));
    assertRecovers();
  }

  private void injectTlsLapse(int strength) {
    List<String> names = List.of(target.name());
    inject(new Fault(FaultKind.TLS_LAPSE, Duration.ZERO, Duration.ofSeconds(60), names, strength));
  }

  private static List<PkiId> purges(SimulatedNode node, PurgeCause cause) {
    return events(node, IdentityPurged.class).stream()
        .filter(purged -> purged.cause() == cause)
        .map(IdentityPurged::peer)
        .toList();
  }
}
