// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Received messages with the PKI-ID of this node. */
class OwnPkiIdTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  private AliveBuilder own(long incarnation, long sequence) {
    return node.alive(node.self, incarnation, sequence).external("self.example.com:7051");
  }

  @Test
  void ownAliveMessageThatComesBackIsRejectedWithoutVerification() {
    node.pushAndWait(node.alive(peer, 1, 1), 6);
    SignedMessage heartbeat = node.gossiped.getLast().message();
    assertThat(heartbeat.envelope()).isEqualTo(node.discovery.self().envelope());
    int checks = node.checksAsked;

    node.push(peer, heartbeat);

    assertThat(node.rejections()).containsExactly(Rejection.STALE_ALIVE);
    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void anotherNodeWithTheSameIdentityIsReportedWithItsEndpoint() {
    node.push(peer, own(9, 1).external("duplicate:1").message());

    assertThat(node.rejections()).containsExactly(Rejection.OWN_PKI_ID);
    assertThat(node.events(DuplicateIdentity.class))
        .containsExactly(new DuplicateIdentity(new Endpoint("duplicate:1")));
    assertThat(node.alive()).isEmpty();
    assertThat(node.gossiped).isEmpty();
  }

  @Test
  void anotherInternalEndpointIsReportedToo() {
    node.push(peer, own(9, 1).secret("duplicate:2").message());

    assertThat(node.events(DuplicateIdentity.class))
        .containsExactly(new DuplicateIdentity(new Endpoint("duplicate:2")));
  }

  @Test
  void messageOfAnEarlierIncarnationIsRejectedWithoutAnEvent() {
    node.push(peer, own(1, 5).message());

    assertThat(node.rejections()).containsExactly(Rejection.OWN_PKI_ID);
    assertThat(node.events(DuplicateIdentity.class)).isEmpty();
  }

  @Test
  void conflictingMessageIsVerifiedOnce() {
    SignedMessage conflicting = own(9, 1).external("duplicate:1").message();
    node.push(peer, conflicting);
    node.push(peer, conflicting);

    assertThat(node.checksAsked).isOne();
    assertThat(node.events(DuplicateIdentity.class)).hasSize(1);
  }

  @Test
  void forgedConflictingMessageCausesNoEvent() {
    SignedMessage conflicting = own(9, 1).external("duplicate:1").message();
    Envelope forged = Envelope.signed(conflicting.envelope().payload(), Bytes.utf8("forged"));

    node.push(peer, new SignedMessage(forged, conflicting.message()));

    assertThat(node.rejections()).containsExactly(Rejection.BAD_SIGNATURE);
    assertThat(node.events(DuplicateIdentity.class)).isEmpty();
  }

  private PeerTime lastPublishedTime() {
    return node.read(node.gossiped.getLast().message().envelope()).time();
  }

  @Test
  void incarnationIsRaisedAboveThatOfAnEarlierStart() {
    node.push(peer, own(Long.MIN_VALUE, 5).message());

    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 1, 1));
    assertThat(node.events(DuplicateIdentity.class)).isEmpty();
    node.push(peer, own(Long.MIN_VALUE, 6).message());
    node.push(peer, own(Long.MIN_VALUE, 5).message());
    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 1, 1));
  }

  @Test
  void incarnationIsRaisedAboveThatOfADeadElement() {
    long nonce = node.sendRequestTo(peer);

    node.respond(peer, nonce, List.of(), List.of(own(Long.MIN_VALUE, 5).envelope()));

    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 1, 1));
  }

  @Test
  void aliveMessageIsCreatedAgainIfTheIncarnationChangesDuringSigning() {
    node.receive(peer, 3, new MembershipRequest(node.alive(peer, 1, 1).envelope(), List.of()));
    node.check(node.checks.remove());
    assertThat(node.signings).hasSize(1);
    node.receive(peer, own(Long.MIN_VALUE, 5).message());

    node.settle();

    Envelope self = node.responseTo(peer).alive().getLast();
    assertThat(node.read(self).time().incarnation()).isEqualTo(Long.MIN_VALUE + 1);
  }

  @Test
  void incarnationIsRaisedALimitedNumberOfTimes() {
    for (int i = 0; i < 20; i++) {
      node.push(peer, own(Long.MIN_VALUE + 2L * i, 1).message());
    }

    assertThat(node.gossiped).hasSize(8);
  }

  @Test
  void incarnationIsNotRaisedAboveThatOfANodeAtAnotherEndpoint() {
    node.push(peer, own(Long.MIN_VALUE, 1).external("duplicate:1").message());

    assertThat(node.events(DuplicateIdentity.class)).hasSize(1);
    assertThat(node.gossiped).isEmpty();
  }

  @Test
  void incarnationIsRaisedOnceTheNodeAtAnotherEndpointIsSilent() {
    AliveBuilder duplicate = own(Long.MIN_VALUE, 1).external("duplicate:1");
    node.push(peer, duplicate.message());
    node.advanceSeconds(24);
    node.push(peer, duplicate.message());
    assertThat(node.gossiped).isEmpty();

    node.advanceSeconds(1);
    assertThat(node.gossiped).isEmpty();
    node.push(peer, duplicate.message());

    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 1, 1));
  }

  @Test
  void incarnationIsNotRaisedWhileTheNodeAtAnotherEndpointSendsNewMessages() {
    for (int i = 1; i < 60; i++) {
      node.push(peer, own(Long.MIN_VALUE, i).external("duplicate:1").message());
      node.push(peer, own(Long.MIN_VALUE, i).external("duplicate:1").message());
      node.advanceSeconds(5);
    }

    assertThat(node.gossiped).isEmpty();
  }

  @Test
  void incarnationIsRaisedAtOnceIfAPeerSaysThatTheNodeAtAnotherEndpointIsDead() {
    long nonce = node.sendRequestTo(peer);

    Envelope last = own(Long.MIN_VALUE, 5).external("former:1").envelope();
    node.respond(peer, nonce, List.of(), List.of(last));

    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 1, 1));
    assertThat(node.events(DuplicateIdentity.class)).isEmpty();
  }

  @Test
  void nodeThatWasHeardLatelyIsNotDeadBecauseAPeerSaysSo() {
    long nonce = node.sendRequestTo(peer);
    node.push(peer, own(Long.MIN_VALUE, 5).external("duplicate:1").message());
    int sent = node.gossiped.size();

    node.respond(
        peer, nonce, List.of(), List.of(own(Long.MIN_VALUE, 6).external("duplicate:1").envelope()));

    assertThat(node.gossiped).hasSize(sent);
  }

  @Test
  void anotherNodeAtTheSameEndpointIsOutbidOnlyAfterItIsSilentOnceItHasOutbidThisOneOften() {
    for (int i = 0; i < 20; i++) {
      node.push(peer, own(Long.MIN_VALUE + 2L * i, 1).message());
      node.advanceSeconds(10);
    }
    assertThat(node.events(DuplicateIdentity.class)).hasSize(12);
    int sent = node.gossiped.size();
    node.advanceSeconds(25);

    node.push(peer, own(Long.MIN_VALUE + 2L * 19, 1).message());

    assertThat(sent).isEqualTo(8);
    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 2L * 19 + 1, 1));
  }

  /** Two others that outlive a third one may choose the same incarnation above it. */
  @Test
  void laterSequenceNumberOfTheSameIncarnationIsOutbidToo() {
    node.push(peer, own(Long.MIN_VALUE, 1).message());

    node.push(peer, own(Long.MIN_VALUE + 1, 100).message());

    assertThat(lastPublishedTime()).isEqualTo(new PeerTime(Long.MIN_VALUE + 2, 1));
  }

  @Test
  void highestPossibleIncarnationCausesNoNewMessage() {
    node.push(peer, own(-1, 1).message());

    assertThat(node.rejections()).containsExactly(Rejection.OWN_PKI_ID);
    assertThat(node.gossiped).isEmpty();
  }

  @Test
  void requestOfANodeWithTheSameIdentityIsRejected() {
    node.request(node.self, 1, own(9, 1).envelope());

    assertThat(node.rejections()).containsExactly(Rejection.OWN_PKI_ID);
    assertThat(node.sent).isEmpty();
  }

  @Test
  void peerThatIntroducesItselfAsThisNodeIsRejected() {
    node.request(peer, 1, own(9, 1).envelope());

    assertThat(node.rejections()).containsExactly(Rejection.SENDER_MISMATCH);
    assertThat(node.sent).isEmpty();
  }

  @Test
  void earlierIncarnationInTheListOfDeadMembersIsIgnored() {
    long nonce = node.sendRequestTo(peer);
    int checks = node.checksAsked;

    node.respond(peer, nonce, List.of(), List.of(own(1, 5).envelope()));

    assertThat(node.checksAsked).isEqualTo(checks);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void thisNodeIsNeverAMemberOfItsOwnTable() {
    long nonce = node.sendRequestTo(peer);

    node.respond(peer, nonce, List.of(own(1, 1).envelope()), List.of(own(1, 2).envelope()));

    assertThat(node.alive()).containsExactly("peer");
    assertThat(node.dead()).isEmpty();
  }
}
