// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import static dev.hearsay.testkit.fault.Fault.FULL_STRENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.IdentityPurged;
import dev.hearsay.domain.event.GossipEvent.LinkOpened;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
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
    inject(FaultKind.IDENTITY_EXPIRY, target, LENGTH);
    run(HALF.minusSeconds(5));
    PkiId expiring = target.pkiId();
    assertThat(expiring).isNotEqualTo(first);
    assertThat(alive(neighbour)).contains(expiring);

    run(Duration.ofSeconds(10));
    assertThat(target.isRunning()).isTrue();
    assertThat(alive(neighbour)).doesNotContain(expiring);
    assertThat(purges(neighbour, PurgeCause.EXPIRED)).containsExactly(expiring);
    run(HALF);

    assertRecovers();
    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(count(FaultKind.IDENTITY_EXPIRY)).isEqualTo(1);
  }

  @Test
  void nodeRenewedInTimeStaysAMemberUnderItsNewIdentity() {
    inject(FaultKind.RENEWAL, target, LENGTH);
    run(HALF.minusSeconds(1));
    PkiId expiring = target.pkiId();
    run(Duration.ofSeconds(30));

    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(alive(neighbour)).contains(target.pkiId());
    assertThat(purges(neighbour, PurgeCause.SWITCHED)).contains(expiring);
    assertRecovers();
    assertThat(count(FaultKind.RENEWAL)).isEqualTo(1);
  }

  @Test
  void nodeRenewedLateReturnsUnderItsNewIdentity() {
    inject(FaultKind.LATE_RENEWAL, target, LENGTH);
    run(Duration.ofSeconds(1));
    PkiId expiring = target.pkiId();
    run(HALF.plusSeconds(5));
    assertThat(target.isRunning()).isFalse();
    assertThat(purges(neighbour, PurgeCause.EXPIRED)).contains(expiring);
    run(HALF);

    assertRecovers();
    assertThat(target.pkiId()).isNotEqualTo(expiring);
    assertThat(count(FaultKind.LATE_RENEWAL)).isEqualTo(1);
  }

  @Test
  @Tag("smoke")
  void revokedNodeIsRemovedByAllOthers() {
    PkiId revoked = target.pkiId();
    inject(FaultKind.REVOCATION, target, LENGTH);
    run(HALF.plusSeconds(5));

    for (SimulatedNode node : nodes) {
      if (!node.equals(target)) {
        assertThat(alive(node)).doesNotContain(revoked);
        assertThat(purges(node, PurgeCause.SUSPECTED)).containsExactly(revoked);
      }
    }
    assertThat(rejections(neighbour)).contains(Rejection.REVOKED_IDENTITY);
    run(HALF);
    assertRecovers();
    assertThat(count(FaultKind.REVOCATION)).isEqualTo(nodes.size() - 1);
  }

  @Test
  void organizationReconnectsAfterAChangeOfItsCa() {
    List<PkiId> former = nodes.stream().map(SimulatedNode::pkiId).toList();
    inject(FaultKind.CA_CHANGE, target, LENGTH);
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
    inject(FaultKind.TLS_SWAP, target, Duration.ofSeconds(30));
    run(Duration.ofSeconds(30));

    assertThat(count(FaultKind.TLS_SWAP)).isPositive();
    assertThat(events(target, LinkOpened.class)).hasSizeGreaterThan(before);
    assertThat(rejections(neighbour)).doesNotContain(Rejection.TLS_BINDING_MISMATCH);
    assertThat(events(neighbour, MemberDead.class)).isEmpty();
    assertConnected();
  }

  @Test
  void nodeWithoutTlsCertificateIsRejectedWhereItDialsAndStaysAMember() {
    injectTlsLapse(FULL_STRENGTH / 4);
    run(Duration.ofSeconds(30));

    assertThat(rejections(neighbour)).contains(Rejection.NO_TLS_CERTIFICATE);
    assertThat(alive(neighbour)).contains(target.pkiId());
    assertConnected();
  }

  @Test
  void nodeWithoutTlsIsIsolatedUntilTheFaultEnds() {
    injectTlsLapse(FULL_STRENGTH);
    run(Duration.ofSeconds(50));

    assertThat(rejections(neighbour)).contains(Rejection.TLS_HANDSHAKE_FAILED);
    assertThat(alive(target)).isEmpty();
    assertThat(alive(neighbour)).doesNotContain(target.pkiId());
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

  private static List<Rejection> rejections(SimulatedNode node) {
    return events(node, Rejected.class).stream().map(Rejected::reason).toList();
  }
}
