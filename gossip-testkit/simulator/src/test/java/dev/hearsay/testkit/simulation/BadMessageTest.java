// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static dev.hearsay.testkit.simulation.ScriptedMessages.alive;
import static dev.hearsay.testkit.simulation.ScriptedMessages.stateInfo;
import static dev.hearsay.testkit.simulation.ScriptedMessages.tagged;
import static dev.hearsay.testkit.simulation.ScriptedMessages.withWrongSignature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Content.PeerIdentityMessage;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.StateInfoSnapshot;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.testkit.contracts.MessageGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Messages that are invalid by themselves: why a node rejects each, and whether the link stays. The
 * other {@code Bad…Test}s have those that are invalid because of what came before.
 */
class BadMessageTest extends SimulatedChannelFixture {

  private static final Bytes ZEROS = Bytes.wrap(new byte[32]);
  private static final Bytes SHORT = Bytes.utf8("short");

  private final PkiId self = idOf(mallory);
  private final ScriptedPeer stranger = peer("stranger", ORG1);
  private final ScriptedMessages elsewhere =
      new ScriptedMessages(simulation, ChannelId.of("elsewhere"));

  private static Arguments row(
      String name, Rejection reason, Function<BadMessageTest, Envelope> message) {
    return argumentSet(name, reason, message);
  }

  @AfterEach
  void nodeStillAcceptsPeers() {
    ScriptedPeer late = peer("late", ORG1);
    late.connect(target);
    assertThat(late.isConnected()).isTrue();
    assertThat(Networks.alive(target)).contains(publisher.pkiId(), observer.pkiId());
  }

  // ---- the link ends

  /** The domain's {@code HandshakeVerifierTest} has the other invalid handshakes. */
  @Test
  void invalidHandshakeEndsTheLink() {
    simulation.authority().revoke(stranger.identity().identity());

    stranger.connect(target);

    assertRejectedAndDisconnected(stranger, Rejection.REVOKED_IDENTITY);
  }

  @Test
  void missingHandshakeEndsTheLink() {
    stranger.dial(target);

    simulation.run(Duration.ofSeconds(3));

    assertRejectedAndDisconnected(stranger, Rejection.HANDSHAKE_TIMEOUT);
  }

  @Test
  void payloadThatCannotBeDecodedEndsTheLink() {
    mallory.send(hex("ffffffff"));

    assertRejectedAndDisconnected(mallory, Rejection.MALFORMED_MESSAGE);
  }

  /** A peer without a handshake has no PKI-ID yet, so all but the other nodes count as sources. */
  private void assertRejectedAndDisconnected(ScriptedPeer peer, Rejection reason) {
    List<String> correct = nodes.stream().map(node -> node.pkiId().toString()).toList();
    assertThat(events(target, Rejected.class))
        .filteredOn(rejected -> !correct.contains(rejected.source()))
        .extracting(Rejected::reason)
        .containsExactly(reason);
    assertThat(peer.isConnected()).isFalse();
  }

  // ---- the link stays

  static Stream<Arguments> envelopes() {
    return Stream.of(
        row("no payload", Rejection.EMPTY_PAYLOAD, t -> hex("")),
        row("no content", Rejection.UNKNOWN_CONTENT, t -> hex("1801")),
        row("content of a later version", Rejection.UNKNOWN_CONTENT, t -> hex("1801fa0700")),
        row(
            "illegal channel name",
            Rejection.BAD_CHANNEL_NAME,
            t -> t.unsigned(ofChannel("../etc", new RemoteStateRequest(1, 2)))));
  }

  static Stream<Arguments> discovery() {
    return Stream.of(
        row("empty alive message", Rejection.MISSING_PART, t -> hex("18012a00")),
        row(
            "alive message with a wrong signature",
            Rejection.BAD_SIGNATURE,
            t -> withWrongSignature(t.aliveOf(t.mallory))),
        row(
            "alive message with an invalid secret",
            Rejection.BAD_SECRET_SIGNATURE,
            t -> t.aliveOf(t.mallory).withSecret(new SecretEnvelope(Bytes.hex("0a00"), ZEROS))),
        row(
            "alive message with a line break in its endpoint",
            Rejection.MALFORMED_ENDPOINT,
            t -> t.signed(alive(t.self, new Endpoint("host:7051\nadmin:7051"), 1, 1))),
        row("alive message of a stranger", Rejection.UNKNOWN_IDENTITY, t -> t.aliveOf(t.stranger)),
        row("empty membership request", Rejection.MISSING_PART, t -> hex("18013200")),
        row(
            "membership request in the name of another",
            Rejection.SENDER_MISMATCH,
            t -> t.unsigned(7, new MembershipRequest(t.aliveOf(t.stranger), List.of()))),
        row(
            "membership response without a request",
            Rejection.UNSOLICITED,
            t -> t.unsigned(9, new MembershipResponse(List.of(), List.of()))),
        row(
            "digest of identities without a hello",
            Rejection.UNSOLICITED,
            t -> t.unsigned(0, new DataDigest(9, List.of(), PullType.IDENTITY))),
        row("identity outside of a pull", Rejection.UNEXPECTED_ELEMENT, t -> t.ownIdentity()));
  }

  static Stream<Arguments> stateInfos() {
    return Stream.of(
        row(
            "StateInfo without a timestamp",
            Rejection.MISSING_PART,
            t -> t.mallory.sign(t.messages.stateInfoWithoutTimestamp(t.self))),
        row(
            "StateInfo with a wrong tag",
            Rejection.ILLEGAL_TAG,
            t -> t.signed(tagged(Tag.CHAN_ONLY, t.messages.stateInfo(t.self)))),
        row(
            "StateInfo with a short MAC",
            Rejection.BAD_CHANNEL_MAC,
            t -> t.signed(stateInfo(t.self, 1, 1, SHORT))),
        row(
            "StateInfo of a stranger with a short MAC",
            Rejection.BAD_CHANNEL_MAC,
            t -> t.unsigned(stateInfo(idOf(t.stranger), 1, 1, SHORT))),
        row(
            "StateInfo without a signature",
            Rejection.MISSING_SIGNATURE,
            t -> t.unsigned(t.messages.stateInfo(t.self))),
        row(
            "StateInfo with a wrong signature",
            Rejection.READERS_RULE_NOT_MET,
            t -> withWrongSignature(t.signed(t.messages.stateInfo(t.self)))),
        row(
            "StateInfo in the name of the receiver",
            Rejection.READERS_RULE_NOT_MET,
            t -> t.signed(t.leaving(t.target.pkiId()))),
        row(
            "StateInfo of another channel with a wrong signature",
            Rejection.BAD_SIGNATURE,
            t -> withWrongSignature(t.signed(t.elsewhere.stateInfo(t.self)))),
        row(
            "StateInfo of another channel by a stranger",
            Rejection.UNKNOWN_IDENTITY,
            t -> t.stranger.sign(t.elsewhere.stateInfo(idOf(t.stranger))).envelope()),
        row(
            "StateInfo request with the MAC of another peer",
            Rejection.UNKNOWN_CHANNEL,
            t -> t.unsigned(t.messages.stateInfoRequest(t.target.pkiId()))));
  }

  static Stream<Arguments> blocks() {
    return Stream.of(
        row(
            "data message without a block",
            Rejection.MISSING_PART,
            t -> hex("1209" + CHANNEL.name().toHex() + "1804" + "4200")),
        row(
            "block with a wrong signature",
            Rejection.BAD_BLOCK,
            t -> t.unsigned(t.messages.invalidBlock(1))),
        row(
            "block with a wrong number",
            Rejection.BAD_BLOCK,
            t -> t.unsigned(t.messages.block(1, t.messages.signedBlock(2)))),
        row(
            "block of another channel",
            Rejection.BAD_BLOCK,
            t -> t.unsigned(t.messages.block(1, t.elsewhere.signedBlock(1)))),
        row(
            "block for a channel that was not joined",
            Rejection.UNKNOWN_CHANNEL,
            t -> t.unsigned(t.elsewhere.block(1))));
  }

  @ParameterizedTest
  @MethodSource({"envelopes", "discovery", "stateInfos", "blocks"})
  void invalidMessageChangesNothingAndTheLinkStays(
      Rejection reason, Function<BadMessageTest, Envelope> message) {
    Envelope invalid = message.apply(this);
    observer.record();

    mallory.send(invalid);

    assertRejected(mallory, reason);
    assertThat(observer.received()).doesNotContain(invalid);
    assertThat(mallory.received(MembershipResponse.class)).isEmpty();
    assertThat(mallory.received(StateInfoSnapshot.class)).isEmpty();
    assertThat(Networks.alive(target)).doesNotContain(self, idOf(stranger));
    assertThat(channel.isFormed()).isTrue();
    assertThat(blocksAt(target)).isEmpty();
    assertValidMessagesAreAccepted();
    assertRejected(mallory, reason);
  }

  /** They have the timestamps and numbers of the invalid ones. */
  private void assertValidMessagesAreAccepted() {
    mallory.send(aliveOf(mallory));
    sendSigned(mallory, messages.stateInfo(self));
    mallory.send(messages.stateInfoRequest(self));
    mallory.send(messages.block(1));

    assertThat(peersOf(target)).contains(self);
    assertThat(mallory.received(StateInfoSnapshot.class)).hasSize(1);
    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(blocksAt(observer)).containsExactly(1L);
  }

  @Test
  void everyContentWithAnIllegalTagIsRejectedAndTheLinkStays() {
    assertEachIsRejected(
        Rejection.ILLEGAL_TAG,
        contents(1)
            .flatMap(content ->
                Stream.of(Tag.values())
                    .map(tag -> new GossipMessage(0, ChannelId.NONE, tag, content)))
            .filter(message -> !TagRules.isLegal(message)));
  }

  @Test
  void everyContentForAChannelThatWasNotJoinedIsRejectedAndTheLinkStays() {
    assertEachIsRejected(
        Rejection.UNKNOWN_CHANNEL,
        contents(2)
            .filter(content -> TagRules.tagFor(content).isChannelRestricted())
            .filter(content -> !(content instanceof Content.StateInfo))
            .map(elsewhere::of));
  }

  private void assertEachIsRejected(Rejection reason, Stream<GossipMessage> invalid) {
    List<Rejection> expected = new ArrayList<>();
    for (GossipMessage message : invalid.toList()) {
      mallory.send(message);
      expected.add(reason);
      assertThat(rejections(target, self)).as("after %s", message).isEqualTo(expected);
    }
    assertThat(expected).isNotEmpty();
    assertThat(mallory.isConnected()).isTrue();
  }

  // ---- messages

  private static Stream<Content> contents(long seed) {
    return new MessageGenerator(seed).oneOfEach().stream().map(GossipMessage::content);
  }

  private static Envelope hex(String payload) {
    return Envelope.unsigned(Bytes.hex(payload));
  }

  private static GossipMessage ofChannel(String name, Content content) {
    return new GossipMessage(0, ChannelId.of(name), TagRules.tagFor(content), content);
  }

  private Envelope signed(GossipMessage message) {
    return mallory.sign(message).envelope();
  }

  private Envelope unsigned(GossipMessage message) {
    return messages.unsigned(message);
  }

  private Envelope unsigned(long nonce, Content content) {
    return unsigned(GossipMessage.of(nonce, content));
  }

  private Envelope aliveOf(ScriptedPeer author) {
    return author.sign(alive(idOf(author), 1, 1)).envelope();
  }

  private Envelope ownIdentity() {
    Content identity = new PeerIdentityMessage(self, mallory.identity().identity(), Bytes.EMPTY);
    return unsigned(tagged(Tag.ORG_ONLY, GossipMessage.of(identity)));
  }

  /** The last StateInfo that {@code author} can have: it has left the channel. */
  private GossipMessage leaving(PkiId author) {
    return GossipMessage.of(
        new Content.StateInfo(
            new PeerTime(-1, -1),
            author,
            ChannelMac.of(author, CHANNEL),
            new Content.Properties(1_000, true, List.of())));
  }
}
