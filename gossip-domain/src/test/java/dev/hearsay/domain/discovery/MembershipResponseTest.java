// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the elements of membership responses are handled. */
class MembershipResponseTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer friend = SimplePeer.in(ORG1, "friend");
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  private Envelope envelope(SimplePeer author) {
    return node.alive(author, 1, 1).envelope();
  }

  @Test
  void aliveMembersOfAResponseAreStoredAndNotRelayed() {
    long nonce = node.sendRequestTo(friend);
    node.gossiped.clear();

    node.respond(friend, nonce, List.of(envelope(peer)), List.of());

    assertThat(node.alive()).containsExactly("friend", "peer");
    assertThat(node.gossiped).isEmpty();
  }

  @Test
  void knownElementsAreSkippedWithoutVerification() {
    node.push(node.alive(peer, 1, 1));
    long nonce = node.sendRequestTo(friend);
    int checks = node.checksAsked;

    node.respond(friend, nonce, List.of(envelope(peer)), List.of(envelope(friend)));

    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void olderElementIsDecodedButNotVerified() {
    node.push(node.alive(peer, 2, 1));
    long nonce = node.sendRequestTo(friend);
    int checks = node.checksAsked;

    node.respond(friend, nonce, List.of(envelope(peer)), List.of());

    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.rejections()).containsExactly(Rejection.STALE_ALIVE);
  }

  @Test
  void invalidElementsAreRejectedAndTheOthersAreStored() {
    long nonce = node.sendRequestTo(friend);
    Envelope garbage = Envelope.signed(Bytes.utf8("garbage"), Bytes.utf8("signature"));
    Envelope forged = Envelope.signed(envelope(peer).payload(), Bytes.utf8("forged"));
    GossipMessage response = GossipMessage.of(new MembershipResponse(List.of(), List.of()));
    Envelope nested = Envelope.unsigned(node.codec.encode(response));
    SimplePeer last = SimplePeer.in(ORG1, "last");
    SimplePeer deadPeer = SimplePeer.in(ORG1, "deadPeer");

    node.respond(
        friend,
        nonce,
        List.of(garbage, nested, forged, envelope(last)),
        List.of(nested, envelope(deadPeer)));

    assertThat(node.alive()).containsExactly("friend", "last");
    assertThat(node.dead()).containsExactly("deadPeer");
    assertThat(node.rejections())
        .containsExactlyInAnyOrder(
            Rejection.MALFORMED_MESSAGE,
            Rejection.UNEXPECTED_ELEMENT,
            Rejection.BAD_SIGNATURE,
            Rejection.UNEXPECTED_ELEMENT);
  }

  @Test
  void unknownDeadMemberIsStoredAsDead() {
    long nonce = node.sendRequestTo(friend);

    node.respond(friend, nonce, List.of(), List.of(envelope(peer)));

    assertThat(node.dead()).containsExactly("peer");
    assertThat(node.events(MemberDead.class))
        .containsExactly(new MemberDead(peer.pkiId(), peer.internal(), DeathCause.REPORTED));
  }

  @Test
  void aliveMemberReportedAsDeadStaysAlive() {
    node.push(node.alive(peer, 1, 1));
    long nonce = node.sendRequestTo(friend);
    int checks = node.checksAsked;

    node.respond(friend, nonce, List.of(), List.of(node.alive(peer, 2, 1).envelope()));

    assertThat(node.alive()).containsExactly("friend", "peer");
    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void deadMemberReportedAsDeadIsNotVerified() {
    node.push(node.alive(peer, 1, 1));
    node.discovery.presumedDead(peer.pkiId(), node.now());
    long nonce = node.sendRequestTo(friend);
    int checks = node.checksAsked;

    node.respond(friend, nonce, List.of(), List.of(node.alive(peer, 2, 1).envelope()));

    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.dead()).containsExactly("peer");
  }

  @Test
  void memberThatBecomesAliveDuringVerificationOfItsDeathStaysAlive() {
    long nonce = node.sendRequestTo(friend);
    node.receive(friend, nonce, new MembershipResponse(List.of(), List.of(envelope(peer))));
    DiscoveryFixture.Check death = node.checks.remove();
    node.push(node.alive(peer, 1, 1));

    node.check(death);

    assertThat(node.alive()).containsExactly("friend", "peer");
    assertThat(node.dead()).isEmpty();
  }

  @Test
  void forgottenMemberReportedAsDeadIsRejectedWithoutVerification() {
    node.push(node.alive(peer, 1, 1));
    node.discovery.purge(peer.pkiId(), node.now());
    long nonce = node.sendRequestTo(friend);
    int checks = node.checksAsked;

    node.respond(friend, nonce, List.of(), List.of(envelope(peer)));

    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.rejections()).containsExactly(Rejection.STALE_ALIVE);
    assertThat(node.dead()).isEmpty();
  }

  @Test
  void memberThatIsForgottenDuringVerificationOfItsDeathStaysForgotten() {
    long nonce = node.sendRequestTo(friend);
    node.receive(friend, nonce, new MembershipResponse(List.of(), List.of(envelope(peer))));
    DiscoveryFixture.Check death = node.checks.remove();
    node.push(node.alive(peer, 1, 1));
    node.discovery.purge(peer.pkiId(), node.now());

    node.check(death);

    assertThat(node.dead()).isEmpty();
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void numberOfMembersReportedAsDeadIsLimited() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxReportedDead = 1));
    long nonce = small.sendRequestTo(friend);

    small.respond(
        friend,
        nonce,
        List.of(),
        List.of(
            small.alive(peer, 1, 1).envelope(),
            small.alive(SimplePeer.in(ORG1, "other"), 1, 1).envelope()));

    assertThat(small.dead()).containsExactly("peer");
    assertThat(small.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
  }

  @Test
  void responseWithoutARequestIsRejected() {
    node.push(node.alive(friend, 1, 1));

    node.respond(friend, 99, List.of(envelope(peer)), List.of());

    assertThat(node.alive()).containsExactly("friend");
    assertThat(node.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void responseOfAnotherPeerIsRejected() {
    long nonce = node.sendRequestTo(friend);

    node.respond(SimplePeer.in(ORG1, "other"), nonce, List.of(envelope(peer)), List.of());
    assertThat(node.rejections()).containsExactly(Rejection.UNSOLICITED);

    node.respond(friend, nonce, List.of(envelope(peer)), List.of());
    assertThat(node.alive()).containsExactly("friend", "peer");
  }

  @Test
  void secondResponseToTheSameRequestIsRejected() {
    long nonce = node.sendRequestTo(friend);
    node.respond(friend, nonce, List.of(), List.of());

    node.respond(friend, nonce, List.of(envelope(peer)), List.of());

    assertThat(node.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void lateResponseIsRejected() {
    long nonce = node.sendRequestTo(friend);
    node.pushAndWait(node.alive(friend, 1, 2), 20);
    node.pushAndWait(node.alive(friend, 1, 3), 15);

    node.respond(friend, nonce, List.of(envelope(peer)), List.of());

    assertThat(node.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void pendingRequestsAreLimitedAndTheOldestIsRemovedFirst() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxQuestions = 1));
    long first = small.sendRequestTo(friend);
    small.advanceSeconds(4);
    assertThat(small.nonceOfLastRequestTo(friend)).isNotEqualTo(first);

    small.respond(friend, first, List.of(), List.of());

    assertThat(small.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void responseWithTooManyElementsIsRejectedAsAWhole() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxResponseElements = 10));
    long nonce = small.sendRequestTo(friend);
    Envelope element = small.alive(peer, 1, 1).envelope();
    int decodes = small.codec.decodings();

    small.respond(
        friend,
        nonce,
        new ArrayList<>(Collections.nCopies(6, element)),
        new ArrayList<>(Collections.nCopies(5, element)));

    assertThat(small.alive()).containsExactly("friend");
    assertThat(small.codec.decodings()).isEqualTo(decodes);
    assertThat(small.rejections()).containsExactly(Rejection.TOO_MANY_ELEMENTS);
  }

  @Test
  void repeatedElementIsAppliedOnce() {
    long nonce = node.sendRequestTo(friend);

    node.respond(friend, nonce, List.of(envelope(peer), envelope(peer)), List.of(envelope(peer)));

    assertThat(node.alive()).containsExactly("friend", "peer");
    assertThat(node.dead()).isEmpty();
  }
}
