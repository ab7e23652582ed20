// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.handshake.HandshakeKey;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.ManualOffload;
import dev.hearsay.domain.testing.RecordedEvents;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The {@link Connections} of one node. The test plays its peers, and decides when time passes. */
final class ConnectionsFixture {

  static final ValidatedIdentity SELF = TestIdentities.peer("me", TestIdentities.ORG1);
  static final ValidatedIdentity ANN = TestIdentities.peer("ann", TestIdentities.ORG1);
  static final ValidatedIdentity ZOE = TestIdentities.peer("zoe", TestIdentities.ORG1);
  static final ValidatedIdentity FRED = TestIdentities.peer("fred", TestIdentities.ORG2);
  static final Duration MAX_FIRST_BACK_OFF = Duration.ofMillis(250);
  static final String REMOTE_HOST = "10.0.0.1";
  static final Bytes OWN_HASH = Bytes.utf8("own certificate");

  final RecordingComm comm = new RecordingComm();
  final RecordingListener listener = new RecordingListener();
  private final VirtualTime time = new VirtualTime();
  final FakeCodec codec;
  final RecordedEvents events = new RecordedEvents();
  final Map<PkiId, ValidatedIdentity> knownIdentities = new LinkedHashMap<>();
  final List<HandshakeKey> signedHandshakes = new ArrayList<>();
  final Set<LinkId> downLinks = new LinkedHashSet<>();
  final Connections connections;
  final FakeCrypto crypto;
  boolean offloadIsPaused;

  private final ManualOffload<ConnectionJobResult> offload = new ManualOffload<>();
  private long inboundCount;

  ConnectionsFixture() {
    this(ConnectionSettings.defaults());
  }

  ConnectionsFixture(ConnectionSettings settings) {
    this(settings, SELF, new FakeCodec(), 1);
  }

  ConnectionsFixture(
      ConnectionSettings settings, ValidatedIdentity self, FakeCodec codec, long seed) {
    this.crypto = new FakeCrypto(self, TestIdentities.ORG1, TestIdentities.ORG2);
    this.codec = codec;
    ConnectionPorts ports =
        new ConnectionPorts(
            comm,
            codec,
            crypto,
            time.scheduler((timer, now) -> timerDue(timer, now)),
            offload,
            new TestRandomness(seed),
            events,
            id -> Optional.ofNullable(knownIdentities.get(id)));
    connections = new Connections(settings, self, ports, listener);
  }

  /** Runs all jobs and delivers their results, unless the offload is paused. */
  void runJobs() {
    if (!offloadIsPaused) {
      runJobs(lane -> true);
    }
  }

  /** Verifies the handshakes that wait for it, even if the offload is paused. */
  void verifyHandshakes() {
    runJobs(LinkId.class::isInstance);
  }

  private void runJobs(Predicate<Object> lanes) {
    for (var result = offload.runNext(lanes); result.isPresent(); result = offload.runNext(lanes)) {
      switch (result.get()) {
        case ConnectionJobResult.HandshakeSigned(var key, var _) -> signedHandshakes.add(key);
        case ConnectionJobResult.HandshakeSigningFailed(var key, var _) ->
            signedHandshakes.add(key);
        case ConnectionJobResult.HandshakeVerified _ -> {}
      }
      connections.jobDone(result.get(), now());
    }
  }

  // ---- time ----

  Now now() {
    return time.now();
  }

  /** Lets time pass, and delivers the timers that become due. */
  void advance(Duration duration) {
    time.advance(duration);
  }

  private void timerDue(ConnectionTimer timer, Now now) {
    connections.timer(timer, now);
    runJobs();
  }

  // ---- peers ----

  static Endpoint endpointOf(ValidatedIdentity peer) {
    return Endpoint.of(RecordingListener.name(peer).replace('@', '.'), 7051);
  }

  static PeerAddress addressOf(ValidatedIdentity peer) {
    return new PeerAddress(peer.pkiId(), endpointOf(peer));
  }

  static Bytes tlsHashOf(ValidatedIdentity peer) {
    return Bytes.utf8("certificate of " + RecordingListener.name(peer));
  }

  static LinkInfo infoOf(ValidatedIdentity peer) {
    return linkInfo(OWN_HASH, peer);
  }

  /** What the transport knows of a link to {@code peer}. */
  static LinkInfo linkInfo(Bytes ownHash, ValidatedIdentity peer) {
    int port = 40_000 + RecordingListener.name(peer).length();
    return new LinkInfo(true, ownHash, tlsHashOf(peer), REMOTE_HOST + ":" + port);
  }

  SignedMessage signed(ValidatedIdentity author, GossipMessage message) {
    Bytes payload = codec.encode(message);
    return new SignedMessage(
        Envelope.signed(payload, FakeCrypto.signature(author.pkiId(), payload)), message);
  }

  SignedMessage handshakeOf(ValidatedIdentity peer, boolean probe) {
    return signed(peer, HandshakeMessages.own(peer, tlsHashOf(peer), probe));
  }

  /** {@code peer} establishes a link, and has sent nothing yet. */
  LinkId acceptLink(ValidatedIdentity peer) {
    LinkId link = LinkId.inbound(++inboundCount);
    connections.linkUp(link, infoOf(peer), now());
    runJobs();
    return link;
  }

  /** A dial reaches {@code peer}, which has sent nothing yet. */
  void establish(LinkId link, ValidatedIdentity peer) {
    connections.linkUp(link, infoOf(peer), now());
    runJobs();
  }

  void receive(LinkId link, SignedMessage message) {
    receive(link, message, message.envelope().weight());
  }

  void receive(LinkId link, SignedMessage message, int bytes) {
    connections.received(link, new Decoded.Value<>(message), bytes, now());
    runJobs();
  }

  /** Receives an unsigned message. */
  void receive(LinkId link, long nonce, Content content) {
    GossipMessage message = GossipMessage.of(nonce, content);
    receive(link, new SignedMessage(Envelope.unsigned(codec.encode(message)), message));
  }

  void linkDown(LinkId link, LinkEnd cause) {
    downLinks.add(link);
    connections.linkDown(link, cause, "test", now());
    runJobs();
  }

  /** Opens a link that {@code peer} dials. */
  LinkId openInbound(ValidatedIdentity peer) {
    LinkId link = acceptLink(peer);
    receive(link, handshakeOf(peer, false));
    return link;
  }

  /** Opens a link that this node dials. */
  LinkId openOutbound(ValidatedIdentity peer) {
    send(peer, Lane.MEMBERSHIP, "hello");
    LinkId link = lastDial();
    establish(link, peer);
    receive(link, handshakeOf(peer, false));
    return link;
  }

  // ---- this node ----

  static Envelope envelope(String text) {
    return Envelope.unsigned(Bytes.utf8(text));
  }

  void send(ValidatedIdentity peer, Lane lane, String text) {
    connections.send(addressOf(peer), envelope(text), lane, now());
    runJobs();
  }

  void failDial() {
    linkDown(lastDial(), LinkEnd.DIAL_FAILED);
  }

  /** Lets two dials in a row fail. */
  void failUntilPresumedDead(ValidatedIdentity peer) {
    send(peer, Lane.MEMBERSHIP, "hello");
    failDial();
    advance(MAX_FIRST_BACK_OFF);
    failDial();
  }

  LinkId lastDial() {
    return List.copyOf(comm.dials.keySet()).getLast();
  }

  ConnectionInfo infoOf(LinkId link, ValidatedIdentity peer) {
    return new ConnectionInfo(link, peer, envelope("proof"), "10.0.0.1:1");
  }

  /** The texts that were sent on a link after the handshake. */
  List<String> sentOn(LinkId link) {
    return comm.written(link).stream().skip(1).map(e -> e.payload().toUtf8()).toList();
  }

  <E extends GossipEvent> List<E> events(Class<E> kind) {
    return events.of(kind);
  }

  List<Rejection> rejections() {
    return events.rejections();
  }

  Stream<GossipEvent.Rejected> rejectionEvents() {
    return events(GossipEvent.Rejected.class).stream();
  }

  void answerDial(LinkId link, ValidatedIdentity peer, boolean probe) {
    establish(link, peer);
    receive(link, handshakeOf(peer, probe));
  }

  LinkId acceptHandshake(ValidatedIdentity peer, boolean probe) {
    LinkId link = acceptLink(peer);
    receive(link, handshakeOf(peer, probe));
    return link;
  }

  void resumeOffload() {
    offloadIsPaused = false;
    runJobs();
  }
}
