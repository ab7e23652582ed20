// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.event.GossipEvent.MemberAlive;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A connected peer sends invalid messages: they are rejected, and the stream stays open. */
@TestInstance(Lifecycle.PER_CLASS)
class InvalidMessagesTest {
  private static final Endpoint ENDPOINT = Endpoint.parse("localhost:1");

  /** Newer than every alive message of the sender that the node accepts. */
  private static final PeerTime NEWER = new PeerTime(Long.MAX_VALUE, 1);

  private TestPeers peers;
  private NodeUnderTest node;
  private SigningPeer sender;
  private RawStream stream;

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
  void connect() {
    node.clearEvents();
    stream = node.connect(sender);
  }

  @AfterEach
  void streamStaysOpen() {
    try (RawStream used = stream) {
      node.clearEvents();
      used.send(SigningPeer.bytes(unsigned(alive(NEWER))));
      node.awaitRejection(Rejection.MISSING_SIGNATURE);
    }
  }

  Stream<Arguments> messages() {
    Envelope valid = sender.sign(alive(new PeerTime(1, 7)));
    Content earlier = alive(new PeerTime(1, 1)).content();
    GossipMessage tagged = new GossipMessage(0, ChannelId.NONE, Tag.CHAN_ONLY, earlier);
    Envelope later = sender.sign(alive(new PeerTime(2, 1)));
    PkiId unknown = peers.ofOtherOrganization().self().pkiId();
    Content response = new Content.MembershipResponse(List.of(), List.of());
    return Stream.of(
        row("illegal tag", Rejection.ILLEGAL_TAG, sender.sign(tagged)),
        row("equal time", Rejection.STALE_ALIVE, valid, valid),
        row("signature with high S", Rejection.BAD_SIGNATURE, HighS.of(later)),
        row("unknown author", Rejection.UNKNOWN_IDENTITY, sender.sign(alive(unknown, NEWER))),
        row("no request", Rejection.UNSOLICITED, unsigned(GossipMessage.of(42, response))));
  }

  private static Arguments row(String name, Rejection reason, Envelope... messages) {
    return argumentSet(name, reason, List.of(messages));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void invalidMessageIsRejected(Rejection reason, List<Envelope> messages) {
    messages.forEach(this::send);

    node.awaitRejection(reason);
  }

  @Test
  void aliveMessageWithTheNodesPkiIdIsRejected() {
    send(sender.sign(alive(node.pkiId(), NEWER)));
    node.awaitRejection(Rejection.BAD_SIGNATURE);

    send(peers.copyOfNode().sign(alive(node.pkiId(), NEWER)));
    node.awaitRejection(Rejection.OWN_PKI_ID);
    node.awaitEvent(DuplicateIdentity.class, event -> true);
  }

  @Test
  void malformedPayloadEndsOnlyItsOwnStream() {
    try (RawStream other = node.connect(peers.valid())) {
      other.send(SigningPeer.bytes(Envelope.unsigned(Bytes.hex("ffffffffffffffffffffff"))));

      node.awaitRejection(Rejection.MALFORMED_MESSAGE);
      assertThat(other.awaitEnd().isOk()).isFalse();
    }
  }

  @Test
  void timesAreComparedAsUnsignedNumbers() {
    SigningPeer valid = peers.valid();
    PkiId author = valid.self().pkiId();
    try (RawStream other = node.connect(valid)) {
      for (PeerTime time : List.of(new PeerTime(1, 1), new PeerTime(-1, -1), new PeerTime(2, 1))) {
        other.send(SigningPeer.bytes(valid.sign(alive(author, time))));
      }

      node.awaitRejection(Rejection.STALE_ALIVE);
      node.awaitEvent(MemberAlive.class, event -> event.peer().equals(author));
      assertThat(node.rejections()).containsOnly(Rejection.STALE_ALIVE);
    }
  }

  private void send(Envelope envelope) {
    stream.send(SigningPeer.bytes(envelope));
  }

  private static Envelope unsigned(GossipMessage message) {
    return Envelope.unsigned(SigningPeer.CODEC.encode(message));
  }

  private GossipMessage alive(PeerTime time) {
    return alive(sender.self().pkiId(), time);
  }

  private static GossipMessage alive(PkiId author, PeerTime time) {
    return GossipMessage.of(
        new Content.AliveMessage(
            new Content.Member(ENDPOINT, Bytes.EMPTY, author), time, PeerIdentity.NONE));
  }
}
