// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.ScriptedMessages.alive;
import static dev.hearsay.testkit.simulation.ScriptedMessages.tagged;
import static dev.hearsay.testkit.simulation.ScriptedMessages.withWrongSignature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.application.log.EventLog;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.Tag;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

/**
 * A node names the likely mistakes of a peer that was written from the specification. The test
 * reads the log, which has the same details as {@code hearsay rejections}, but truncates them.
 *
 * <p>Simulated signatures have no structure, so one wrong signature stands for a high S and for a
 * missing DER encoding. A node does not tell those mistakes apart either.
 */
class ExplainedMistakesTest extends SimulatedChannelFixture {
  private static final String FAULTS =
      "high S, no DER encoding, wrong key or hash, or re-serialized payload";
  private static final String BAD_SIGNATURE =
      "possible causes: " + FAULTS + "; or no channel admits the signer)";
  private static final String NO_ENDPOINT =
      "INFO member SENDER without an endpoint is alive; it has no external endpoint, and its secret"
          + " is absent or is not a Secret message with host:port";

  /** An unknown field, which a forwarder drops if it decodes and encodes the payload. */
  private static final String UNKNOWN_FIELD = "f80701";

  private final ScriptedPeer author = peer("author", ORG1);
  private final PkiId sender = idOf(mallory);

  static Stream<Arguments> mistakes() {
    return Stream.of(
        row(
            "badly signed handshake",
            t -> t.author.connect(t.target, ScriptedMessages::withWrongSignature),
            "bad signature (handshake of AUTHOR, " + BAD_SIGNATURE),
        row(
            "badly signed heartbeat",
            t -> t.mallory.send(withWrongSignature(t.heartbeat(1, 1))),
            "WARN rejected data from SENDER: bad signature (alive message of SENDER, "
                + BAD_SIGNATURE),
        row(
            "badly signed secret",
            t -> t.sendSecret(withWrongSignature(t.mallory.sign(Bytes.utf8("secret")))),
            "bad secret signature (alive message of SENDER, possible causes: " + FAULTS + ")"),
        row(
            "badly signed StateInfo",
            t -> t.mallory.send(withWrongSignature(t.stateInfoOf(t.mallory, Tag.CHAN_OR_ORG))),
            "state info of SENDER, either not a reader, or a bad signature: " + FAULTS + ")"),
        row(
            "wrong tag",
            t -> t.mallory.send(tagged(Tag.EMPTY, t.messages.block(1))),
            "illegal tag (DataMessage with tag EMPTY: the tag must be CHAN_AND_ORG)"),
        row(
            "missing tag",
            t -> sendSigned(t.mallory, tagged(Tag.UNDEFINED, alive(t.sender, 1, 1))),
            "illegal tag (AliveMessage with tag UNDEFINED: the tag must be EMPTY)"),
        row(
            "pull message without its type",
            t ->
                t.mallory.send(
                    GossipMessage.of(new Content.GossipHello(1, Bytes.EMPTY, PullType.UNDEFINED))),
            "illegal tag (GossipHello with tag EMPTY: the pull type is missing)"),
        row(
            "forwarded heartbeat that was serialized again",
            t -> t.forwardSerializedAgain(alive(idOf(t.author), 1, 1)),
            "from SENDER: bad signature (alive message of AUTHOR, " + BAD_SIGNATURE),
        row(
            "forwarded StateInfo that was serialized again",
            t -> t.forwardSerializedAgain(t.messages.stateInfo(idOf(t.author))),
            "from SENDER: readers rule not met (CHANNEL: state info of AUTHOR, either not a"
                + " reader"),
        row(
            "forwarded leadership message that was serialized again",
            t -> t.forwardSerializedAgain(t.messages.leadership(idOf(t.author), 1)),
            "from SENDER: bad signature (CHANNEL: leadership of AUTHOR, " + BAD_SIGNATURE),
        row(
            "forwarded identity that was serialized again",
            ExplainedMistakesTest::serveIdentitySerializedAgain,
            "from SENDER: bad signature (identity message of AUTHOR, " + BAD_SIGNATURE),
        row(
            "nested StateInfo with a wrong tag",
            ExplainedMistakesTest::serveStateInfoWithWrongTag,
            "from SENDER: illegal tag (CHANNEL: state info of AUTHOR with tag EMPTY: the tag must"
                + " be CHAN_OR_ORG)"),
        row(
            "nested block with a wrong tag",
            ExplainedMistakesTest::serveBlockWithWrongTag,
            "block 1 with tag EMPTY: the tag must be CHAN_AND_ORG)"),
        row(
            "external endpoint that is a URL",
            t -> t.sendExternalEndpoint("grpcs://peer:7051"),
            "INFO member SENDER at grpcs://peer:7051 is alive; its endpoint is not host:port"),
        row(
            "internal endpoint that is a URL",
            t -> t.sendInternal("grpcs://peer:7051"),
            NO_ENDPOINT),
        row("missing endpoint", t -> t.mallory.send(t.heartbeat(1, 1)), NO_ENDPOINT),
        row(
            "secret that is a plain string",
            t -> t.sendSecret(t.mallory.sign(Bytes.utf8("peer:7051"))),
            NO_ENDPOINT),
        row(
            "sequence number that never grows",
            t -> t.sendInTurn(t.heartbeat(5, 1), t.heartbeat(5, 1)),
            "DEBUG rejected data from SENDER: stale alive (SENDER: incarnation/sequence 5/1 is not"
                + " after 5/1)"),
        row(
            "incarnation in another unit",
            t -> t.sendInTurn(t.heartbeat(1_767_225_600_000L, 9), t.heartbeat(1_767_225_660L, 1)),
            "incarnation/sequence 1767225660/1 is not after 1767225600000/9)"),
        row(
            "server that fails every dial, as one without Ping does",
            ExplainedMistakesTest::failEveryDial,
            "WARN member AUTHOR at nowhere:7051 is dead: unreachable (dial failed: "),
        row(
            "too many membership requests",
            ExplainedMistakesTest::floodWithMembershipRequests,
            "overloaded (too many membership requests at once; this is harmless after a pause, but"
                + " if it continues, check the peer's pullInterval)"));
  }

  private static Arguments row(String name, Consumer<ExplainedMistakesTest> mistake, String text) {
    return argumentSet(name, mistake, text);
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void logNamesTheMistake(Consumer<ExplainedMistakesTest> mistake, String text) {
    mistake.accept(this);

    String expected =
        text.replace("SENDER", sender.toString())
            .replace("AUTHOR", idOf(author).toString())
            .replace("CHANNEL", CHANNEL.toString());
    assertThat(log()).anyMatch(line -> line.contains(expected), expected);
  }

  @Test
  void textFromThePeerStaysTextAndIsBounded() {
    sendExternalEndpoint("%s{}\u202e\u2028" + "x".repeat(290));

    assertThat(log())
        .filteredOn(line -> line.startsWith("INFO member " + sender))
        .singleElement()
        .asString()
        .contains(" at %s{}")
        .doesNotContain("\u202e", "\u2028", "x".repeat(200))
        .endsWith("is alive; its endpoint is not host:port");
  }

  @Test
  void forwardedDuplicateIsReportedWithoutTimestamps() {
    author.connect(target);
    Envelope heartbeat = author.sign(alive(idOf(author), 5, 1)).envelope();

    sendInTurn(heartbeat, heartbeat);

    assertThat(log())
        .contains("DEBUG rejected data from %s: stale alive (%s)".formatted(sender, idOf(author)));
  }

  /** Returns the target's log. Each event is a day after the last, so none is rate-limited. */
  private List<String> log() {
    Queue<SubstituteLoggingEvent> lines = new ArrayDeque<>();
    AtomicLong days = new AtomicLong();
    EventLog log =
        new EventLog(
            new EventRecordingLogger(new SubstituteLogger("node", lines, false), lines),
            () -> TimeUnit.DAYS.toNanos(days.incrementAndGet()));
    target.events().forEach(log::on);
    return lines.stream().map(line -> line.getLevel() + " " + line.getMessage()).toList();
  }

  // ---- mistakes

  private Envelope heartbeat(long incarnation, long sequence) {
    return mallory.sign(alive(sender, incarnation, sequence)).envelope();
  }

  private Envelope stateInfoOf(ScriptedPeer peer, Tag tag) {
    return peer.sign(tagged(tag, messages.stateInfo(idOf(peer)))).envelope();
  }

  private void sendInTurn(Envelope first, Envelope second) {
    mallory.send(first);
    mallory.send(second);
  }

  private void sendExternalEndpoint(String endpoint) {
    sendSigned(mallory, alive(sender, new Endpoint(endpoint), 1, 1));
  }

  private void sendInternal(String endpoint) {
    mallory.send(mallory.sign(alive(sender, 1, 1), new Secret(new Endpoint(endpoint))).envelope());
  }

  private void sendSecret(Envelope secret) {
    mallory.send(
        heartbeat(1, 1).withSecret(new SecretEnvelope(secret.payload(), secret.signature())));
  }

  private Envelope serializedAgain(GossipMessage message) {
    Bytes payload = simulation.codec().encode(message);
    Envelope original = author.sign(Bytes.hex(payload.toHex() + UNKNOWN_FIELD));
    return Envelope.signed(payload, original.signature());
  }

  private void forwardSerializedAgain(GossipMessage message) {
    author.connect(target);
    mallory.send(serializedAgain(message));
  }

  private void serveIdentitySerializedAgain() {
    Content identity =
        new Content.PeerIdentityMessage(idOf(author), author.identity().identity(), Bytes.EMPTY);
    serve(PullType.IDENTITY, idOf(author).value(), serializedAgain(GossipMessage.of(identity)));
  }

  private void serveBlockWithWrongTag() {
    serve(PullType.BLOCK, Bytes.utf8("1"), messages.unsigned(tagged(Tag.EMPTY, messages.block(1))));
  }

  /** Offers an item in the target's next pull round, and sends it on request. */
  private void serve(PullType type, Bytes digest, Envelope item) {
    becomeMember(mallory);
    await(() -> hello(type).isPresent());
    long nonce = hello(type).orElseThrow().nonce();
    sendPull(new Content.DataDigest(nonce, List.of(digest), type));
    await(() -> !mallory.received(Content.DataRequest.class).isEmpty());
    sendPull(new Content.DataUpdate(nonce, List.of(item), type));
  }

  private Optional<Content.GossipHello> hello(PullType type) {
    return mallory.received(Content.GossipHello.class).stream()
        .filter(hello -> hello.type() == type)
        .findFirst();
  }

  private void sendPull(Content.Pull pull) {
    mallory.send(pull.type() == PullType.BLOCK ? messages.of(pull) : GossipMessage.of(pull));
  }

  private void serveStateInfoWithWrongTag() {
    sendAlive(mallory);
    await(() -> !mallory.received(Content.StateInfoPullRequest.class).isEmpty());
    mallory.send(messages.snapshot(stateInfoOf(author, Tag.EMPTY)));
  }

  private void failEveryDial() {
    Content heartbeat =
        new Content.AliveMessage(
            new Content.Member(new Endpoint("nowhere:7051"), Bytes.EMPTY, idOf(author)),
            new PeerTime(1, 1),
            author.identity().identity());
    mallory.send(author.sign(GossipMessage.of(heartbeat)).envelope());
    await(() -> !Networks.events(target, GossipEvent.MemberDead.class).isEmpty());
  }

  private void floodWithMembershipRequests() {
    for (int sequence = 1; sequence <= 6; sequence++) {
      mallory.send(
          GossipMessage.of(new Content.MembershipRequest(heartbeat(1, sequence), List.of())));
    }
  }
}
