// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.FRED;
import static dev.hearsay.domain.connection.ConnectionsFixture.OWN_HASH;
import static dev.hearsay.domain.connection.ConnectionsFixture.SELF;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.event.GossipEvent.LinkOpened;
import dev.hearsay.domain.event.GossipEvent.SigningFailed;
import dev.hearsay.domain.handshake.HandshakeKey;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HandshakesTest {

  /** Valid as long as it is stored; crypto no longer accepts its organization. */
  private static final ValidatedIdentity REVOKED = TestIdentities.peer("rev", new OrgId("Nowhere"));

  private final ConnectionsFixture node = new ConnectionsFixture();

  @Test
  void ownHandshakeIsSentFirstWithTheHashOfTheOwnCertificate() {
    LinkId link = node.acceptLink(ANN);

    assertThat(node.comm.written(link))
        .singleElement()
        .extracting(node.codec::messageOf)
        .isEqualTo(HandshakeMessages.own(SELF, OWN_HASH, false));
  }

  @Test
  void ownHandshakeIsSignedOnceForEachCertificateAndProbeFlag() {
    node.acceptLink(ANN);
    node.acceptLink(ZOE);
    node.connections.identify(ConnectionsFixture.endpointOf(FRED), node.now());
    node.establish(node.lastDial(), FRED);
    node.connections.identify(ConnectionsFixture.endpointOf(ANN), node.now());
    node.establish(node.lastDial(), ANN);

    assertThat(node.signedHandshakes)
        .containsExactly(new HandshakeKey(OWN_HASH, false), new HandshakeKey(OWN_HASH, true));
  }

  @Test
  void allLinksThatWaitForTheSignedHandshakeGetIt() {
    node.offloadIsPaused = true;
    LinkId first = node.acceptLink(ANN);
    LinkId second = node.acceptLink(ZOE);
    assertThat(node.comm.written).isEmpty();

    node.resumeOffload();

    assertThat(node.signedHandshakes).hasSize(1);
    assertThat(node.comm.written(first)).isEqualTo(node.comm.written(second)).hasSize(1);
  }

  @Test
  void withoutTlsNoHashIsSentOrRequired() {
    LinkId link = LinkId.inbound(1);
    node.connections.linkUp(
        link, new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, "10.0.0.1:1"), node.now());
    node.runJobs();
    node.receive(link, node.signed(ANN, HandshakeMessages.own(ANN, Bytes.EMPTY, false)));

    assertThat(node.signedHandshakes).containsExactly(new HandshakeKey(Bytes.EMPTY, false));
    assertThat(node.connections.isConnected(ANN.pkiId())).isTrue();
  }

  @Test
  void peerWithoutTlsCertificateIsRejectedBeforeTheHandshake() {
    LinkId link = LinkId.inbound(1);
    node.connections.linkUp(
        link, new LinkInfo(true, OWN_HASH, Bytes.EMPTY, "10.0.0.1:1"), node.now());
    node.runJobs();

    assertThat(node.comm.written(link)).isEmpty();
    assertThat(node.comm.aborted).containsEntry(link, "NO_TLS_CERTIFICATE");
    assertThat(node.rejections()).containsExactly(Rejection.NO_TLS_CERTIFICATE);
  }

  @Test
  void acceptedPeerIsReportedAndConnected() {
    LinkId link = node.openInbound(ANN);

    assertThat(node.connections.isConnected(ANN.pkiId())).isTrue();
    assertThat(node.connections.links()).isOne();
    assertThat(node.listener.reports).containsExactly("proved ann@Org1");
    assertThat(node.events.all())
        .containsExactly(
            new LinkOpened(
                link, ANN.pkiId(), ANN.org(), ConnectionsFixture.infoOf(ANN).remoteAddress()));
  }

  @Test
  void oneMessageIsRequestedBeforeTheVerificationAndOneAfterIt() {
    node.offloadIsPaused = true;
    LinkId link = node.acceptHandshake(ANN, false);
    assertThat(node.comm.requested(link)).isOne();

    node.resumeOffload();

    assertThat(node.comm.requested(link)).isEqualTo(2);
  }

  @Test
  void linkIsNotOpenBeforeTheOwnHandshakeIsSent() {
    node.offloadIsPaused = true;
    LinkId link = node.acceptLink(ANN);
    node.connections.jobDone(
        new ConnectionJobResult.HandshakeVerified(link, accepted()), node.now());
    node.receive(link, node.handshakeOf(ANN, false));
    node.verifyHandshakes();
    assertThat(node.connections.links()).isZero();

    node.resumeOffload();

    assertThat(node.connections.links()).isOne();
    assertThat(node.comm.written(link)).hasSize(1);
  }

  private HandshakeResult accepted() {
    return new HandshakeResult.Accepted(ANN, ConnectionsFixture.envelope("proof"), false);
  }

  @Test
  void peerThatSendsNothingTimesOut() {
    LinkId link = node.acceptLink(ANN);
    node.advance(Duration.ofMillis(1_999));
    assertThat(node.comm.aborted).isEmpty();

    node.advance(Duration.ofMillis(1));

    assertThat(node.comm.aborted).containsEntry(link, "HANDSHAKE_TIMEOUT");
    assertThat(node.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("HANDSHAKE_TIMEOUT " + ConnectionsFixture.REMOTE_HOST);
  }

  @Test
  void slowVerificationDoesNotTimeOut() {
    LinkId link = node.acceptLink(ANN);
    node.offloadIsPaused = true;
    node.receive(link, node.handshakeOf(ANN, false));

    node.advance(Duration.ofSeconds(5));

    assertThat(node.comm.aborted).isEmpty();
  }

  @Test
  void dialFailsWhenTheLinkBreaksDuringTheHandshake() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId link = node.lastDial();
    node.establish(link, ANN);

    node.linkDown(link, LinkEnd.FAILED);

    assertThat(node.events(DialFailed.class)).hasSize(1);
  }

  @Test
  void firstMessageOfAnotherTypeIsRejected() {
    LinkId link = node.acceptLink(ANN);

    node.receive(link, 0, new Content.Empty());

    assertThat(node.comm.aborted).containsEntry(link, "HANDSHAKE_EXPECTED");
    assertThat(node.rejections()).containsExactly(Rejection.HANDSHAKE_EXPECTED);
    assertThat(node.connections.links()).isZero();
  }

  @Test
  void undecodableFirstMessageIsRejected() {
    LinkId link = node.acceptLink(ANN);

    node.connections.received(
        link, new Decoded.Failed<>(DecodeFailure.UNKNOWN_CONTENT, "tag 99"), 10, node.now());

    assertThat(node.comm.aborted).containsEntry(link, "UNKNOWN_CONTENT");
    assertThat(node.rejectionEvents().map(GossipEvent.Rejected::detail))
        .containsExactly("UNKNOWN_CONTENT: tag 99");
  }

  @Test
  void firstMessageOfTheMaximumSizeIsAccepted() {
    LinkId link = node.acceptLink(ANN);

    node.receive(
        link, node.handshakeOf(ANN, false), ConnectionSettings.defaults().links().handshakeBytes());

    assertThat(node.rejections()).isEmpty();
    assertThat(node.connections.links()).isOne();
  }

  @Test
  void oversizedFirstMessageIsRejectedWithoutVerification() {
    LinkId link = node.acceptLink(ANN);

    node.receive(link, node.handshakeOf(ANN, false), PeerIdentity.MAX_MESSAGE_BYTES + 1);

    assertThat(node.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
    assertThat(node.connections.links()).isZero();
  }

  @Test
  void garbageInsteadOfAHandshakeIsCountedForTheRemoteHost() {
    LinkId link = node.acceptLink(ANN);

    node.linkDown(link, LinkEnd.GARBAGE);

    assertThat(node.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("MALFORMED_MESSAGE " + ConnectionsFixture.REMOTE_HOST);
  }

  @Test
  void rejectionOfADialledPeerIsCountedForItsEndpoint() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId link = node.lastDial();
    node.establish(link, ANN);

    node.receive(link, 0, new Content.Empty());

    assertThat(node.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("HANDSHAKE_EXPECTED " + ConnectionsFixture.endpointOf(ANN));
  }

  @Test
  void handshakeReplayedWithAnotherTlsCertificateIsRejected() {
    LinkId link = node.acceptLink(ZOE);

    node.receive(link, node.handshakeOf(ANN, false));

    assertThat(node.comm.aborted).containsEntry(link, "TLS_BINDING_MISMATCH");
    assertThat(node.listener.reports).isEmpty();
  }

  @Test
  void handshakeOnAnOpenLinkIsIgnored() {
    LinkId link = node.openInbound(ANN);

    node.receive(link, node.handshakeOf(ANN, false));

    assertThat(node.connections.links()).isOne();
    assertThat(node.listener.received).isEmpty();
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void connectionToThisNodeItselfIsRejected() {
    LinkId link = node.acceptHandshake(SELF, false);

    assertThat(node.comm.aborted).containsEntry(link, "SELF_CONNECTION");
    assertThat(node.listener.reports).isEmpty();
  }

  @Test
  void resultForALinkThatIsGoneIsIgnored() {
    node.offloadIsPaused = true;
    LinkId link = node.acceptHandshake(ANN, false);
    node.linkDown(link, LinkEnd.FAILED);

    node.resumeOffload();

    assertThat(node.connections.links()).isZero();
    assertThat(node.listener.reports).isEmpty();
    assertThat(node.comm.written(link)).isEmpty();
  }

  @Test
  void failedSigningAbortsWaitingLinksAndIsTriedAgainForTheNext() {
    node.crypto.lockKey(true);
    LinkId link = node.acceptLink(ANN);
    node.crypto.lockKey(false);
    node.acceptLink(ANN);

    assertThat(node.comm.aborted).containsKey(link);
    assertThat(node.events.all()).containsExactly(new SigningFailed("the key is locked"));
    assertThat(node.signedHandshakes).hasSize(2);
  }

  @Test
  void storedIdentityIsNotValidatedAgain() {
    node.knownIdentities.put(REVOKED.pkiId(), REVOKED);

    node.openInbound(REVOKED);

    assertThat(node.connections.isConnected(REVOKED.pkiId())).isTrue();
  }

  @Test
  void handshakeIsVerifiedAgainWithoutTheStoredIdentityIfTrustChangedMeanwhile() {
    node.knownIdentities.put(REVOKED.pkiId(), REVOKED);
    node.offloadIsPaused = true;
    LinkId link = node.acceptHandshake(REVOKED, false);

    node.connections.invalidatePendingHandshakes();
    node.resumeOffload();

    assertThat(node.comm.aborted).containsEntry(link, "FOREIGN_IDENTITY");
    assertThat(node.connections.links()).isZero();
  }

  @Test
  void handshakeThatArrivesAfterTrustChangedIsVerifiedOnce() {
    node.knownIdentities.put(REVOKED.pkiId(), REVOKED);

    node.connections.invalidatePendingHandshakes();
    node.openInbound(REVOKED);

    assertThat(node.connections.isConnected(REVOKED.pkiId())).isTrue();
  }

  @Test
  void responseWithTheProbeFlagIsRejected() {
    node.send(ANN, Lane.MEMBERSHIP, "hello");
    LinkId link = node.lastDial();
    node.answerDial(link, ANN, true);

    assertThat(node.comm.aborted).containsEntry(link, "HANDSHAKE_EXPECTED");
    assertThat(node.events(DialFailed.class)).hasSize(1);
  }

  private static ConnectionSettings withLinks(Consumer<ConnectionSettings.Links.Builder> change) {
    ConnectionSettings defaults = ConnectionSettings.defaults();
    return defaults.withLinks(defaults.links().with(change));
  }

  @Test
  void pendingHandshakesAreLimited() {
    ConnectionsFixture small =
        new ConnectionsFixture(
            withLinks(links -> {
              links.total = 3;
              links.pendingHandshakes = 2;
            }));
    small.acceptLink(ANN);
    small.acceptLink(ANN);

    LinkId third = small.acceptLink(ANN);

    assertThat(small.comm.aborted).containsOnlyKeys(third);
    assertThat(small.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("TOO_MANY_LINKS " + ConnectionsFixture.REMOTE_HOST);
  }

  @Test
  void totalLimitHoldsForInboundLinksButNotForDials() {
    ConnectionsFixture small =
        new ConnectionsFixture(
            withLinks(links -> {
              links.total = 2;
              links.pendingHandshakes = 2;
            }));
    small.openInbound(ANN);
    small.openInbound(ZOE);

    LinkId third = small.acceptLink(FRED);
    small.openOutbound(FRED);

    assertThat(small.comm.aborted).containsOnlyKeys(third);
    assertThat(small.connections.links()).isEqualTo(3);
  }

  @Test
  void closedLinkNoLongerCountsAsPendingHandshake() {
    ConnectionsFixture small =
        new ConnectionsFixture(
            withLinks(links -> {
              links.total = 1;
              links.pendingHandshakes = 1;
            }));
    small.linkDown(small.acceptLink(ANN), LinkEnd.FAILED);

    small.openInbound(ZOE);

    assertThat(small.connections.isConnected(ZOE.pkiId())).isTrue();
  }

  @Test
  void unknownOutboundLinkIsAborted() {
    LinkId forgotten = LinkId.outbound(99);

    node.establish(forgotten, ANN);

    assertThat(node.comm.aborted).containsKey(forgotten);
    assertThat(node.comm.written(forgotten)).isEmpty();
  }

  @Test
  void everyReceivedMessageNamesThePeerAndItsHandshake() {
    LinkId link = node.acceptLink(ANN);
    var handshake = node.handshakeOf(ANN, false);
    node.receive(link, handshake);

    GossipMessage request =
        GossipMessage.of(7, new Content.StateInfoPullRequest(Bytes.utf8("mac")));
    node.receive(link, node.signed(ANN, request));

    assertThat(node.listener.received)
        .singleElement()
        .satisfies(message -> {
          assertThat(message.from().proof()).isEqualTo(handshake.envelope());
          assertThat(message.from().peer()).isEqualTo(ANN);
          assertThat(message.from().link()).isEqualTo(link);
        });
  }
}
