// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node with the gRPC transport and real certificates rejects invalid handshakes and messages, and
 * keeps serving. The domain's tests cover each rule in full; these tests cover what depends on the
 * adapters.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class RejectedPeersTest {
  private static final Bytes GARBAGE = Bytes.hex("ffffffffffffffffffffff");

  private TestPeers peers;
  private NodeUnderTest node;
  private SigningPeer sender;

  @BeforeAll
  void startNode(@TempDir Path folder) {
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);
    peers = new TestPeers(folder, provider);
    node = new NodeUnderTest(peers, provider);
    sender = peers.misbehaving();
  }

  @AfterAll
  void stopNode() {
    node.close();
  }

  @BeforeEach
  void clearEvents() {
    node.clearEvents();
  }

  @AfterEach
  void validPeerCanStillConnect() {
    node.clearEvents();
    node.connect(peers.valid()).close();
  }

  Stream<Arguments> identities() {
    return Stream.of(
        row("expired", Rejection.EXPIRED_IDENTITY, peers.expired()),
        row("revoked", Rejection.REVOKED_IDENTITY, peers.revoked()),
        row(
            "of an untrusted organization",
            Rejection.FOREIGN_IDENTITY,
            peers.ofOtherOrganization()),
        row("of a foreign authority", Rejection.FOREIGN_IDENTITY, peers.ofForeignAuthority()),
        row("of the node itself", Rejection.SELF_CONNECTION, peers.copyOfNode()));
  }

  Stream<Arguments> firstMessages() {
    PeerIdentity malformed = new PeerIdentity(Bytes.utf8("me"));
    Content claim = new ConnEstablish(sender.self().pkiId(), malformed, sender.tlsHash(), false);
    Bytes large = Bytes.wrap(new byte[NodeUnderTest.MAX_RECEIVE_BYTES / 2]);
    Bytes huge = Bytes.wrap(new byte[2 * NodeUnderTest.MAX_RECEIVE_BYTES]);
    return Stream.of(
        row("malformed identity", Rejection.INVALID_IDENTITY, sender.sign(GossipMessage.of(claim))),
        row("replayed", Rejection.TLS_BINDING_MISMATCH, peers.valid().handshake()),
        row("signature with high S", Rejection.BAD_SIGNATURE, HighS.of(sender.handshake())),
        row("malformed envelope", Rejection.MALFORMED_MESSAGE, GARBAGE),
        row("malformed payload", Rejection.MALFORMED_MESSAGE, Envelope.unsigned(GARBAGE)),
        row("empty", Rejection.EMPTY_PAYLOAD, Bytes.EMPTY),
        row("too large for a handshake", Rejection.OVERSIZED_MESSAGE, Envelope.unsigned(large)),
        row("too large for the transport", Rejection.OVERSIZED_MESSAGE, huge));
  }

  private static Arguments row(String name, Rejection reason, SigningPeer peer) {
    return argumentSet("identity " + name, reason, peer, SigningPeer.bytes(peer.handshake()));
  }

  private Arguments row(String name, Rejection reason, Envelope first) {
    return row(name, reason, SigningPeer.bytes(first));
  }

  private Arguments row(String name, Rejection reason, Bytes first) {
    return argumentSet(name, reason, sender, first);
  }

  @Test
  void highSIsNamedAsACauseOfABadSignature() {
    try (RawStream stream = node.streamOf(sender)) {
      stream.send(SigningPeer.bytes(HighS.of(sender.handshake())));

      assertThat(node.awaitRejection(Rejection.BAD_SIGNATURE).detail()).contains("high S");
    }
  }

  @ParameterizedTest
  @MethodSource({"identities", "firstMessages"})
  void invalidHandshakeEndsTheStream(Rejection reason, SigningPeer peer, Bytes first) {
    try (RawStream stream = node.streamOf(peer)) {
      stream.send(first);

      assertThat(node.awaitRejection(reason).source()).as("source").isNotEmpty();
      assertThat(stream.awaitEnd().isOk()).isFalse();
      assertThat(node.rejections()).containsOnly(reason);
    }
  }

  @Test
  void missingTlsCertificateEndsTheStream() {
    try (RawStream stream = node.anonymousStream()) {
      stream.send(SigningPeer.bytes(sender.handshake()));

      node.awaitRejection(Rejection.NO_TLS_CERTIFICATE);
      assertThat(stream.awaitEnd().isOk()).isFalse();
    }
  }

  @Test
  void missingHandshakeEndsTheStream() {
    try (RawStream stream = node.streamOf(sender)) {
      node.awaitRejection(Rejection.HANDSHAKE_TIMEOUT);

      assertThat(stream.awaitEnd().isOk()).isFalse();
    }
  }

  @Test
  @Tag("smoke")
  void aliveMessageWithTheNodesPkiIdIsRejected() {
    Content.Member member =
        new Content.Member(Endpoint.parse("localhost:1"), Bytes.EMPTY, node.pkiId());
    GossipMessage alive =
        GossipMessage.of(
            new Content.AliveMessage(member, new PeerTime(Long.MAX_VALUE, 1), PeerIdentity.NONE));
    try (RawStream stream = node.connect(sender)) {
      stream.send(SigningPeer.bytes(sender.sign(alive)));
      node.awaitRejection(Rejection.BAD_SIGNATURE);

      stream.send(SigningPeer.bytes(peers.copyOfNode().sign(alive)));
      node.awaitRejection(Rejection.OWN_PKI_ID);
      node.awaitEvent(DuplicateIdentity.class, event -> true);
      assertStillOpen(stream);
    }
  }

  @Test
  void malformedPayloadEndsOnlyItsOwnStream() {
    try (RawStream bystander = node.connect(peers.valid());
        RawStream stream = node.connect(sender)) {
      stream.send(SigningPeer.bytes(Envelope.unsigned(GARBAGE)));

      node.awaitRejection(Rejection.MALFORMED_MESSAGE);
      assertThat(stream.awaitEnd().isOk()).isFalse();
      assertStillOpen(bystander);
    }
  }

  /** The node can reject another message only if it still reads the stream. */
  private void assertStillOpen(RawStream stream) {
    Content response = new Content.MembershipResponse(List.of(), List.of());
    Bytes unsolicited = SigningPeer.CODEC.encode(GossipMessage.of(42, response));
    stream.send(SigningPeer.bytes(Envelope.unsigned(unsolicited)));
    node.awaitRejection(Rejection.UNSOLICITED);
  }
}
