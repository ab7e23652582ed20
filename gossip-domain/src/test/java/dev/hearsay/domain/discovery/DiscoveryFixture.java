// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeQueues;
import dev.hearsay.domain.testing.PartialMessenger;
import dev.hearsay.domain.testing.RecordedEvents;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The discovery of one node. Its calls are recorded. Verifications and signatures are completed by
 * {@link #settle}, which the methods that receive a message call.
 */
final class DiscoveryFixture extends PartialMessenger implements IdentityStore, DiscoveryListener {

  record Gossiped(SignedMessage message, PkiId from) {}

  record Sent(PeerAddress target, GossipMessage message) {}

  record Check(
      MessageCheck request, BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {}

  final SimplePeer self = SimplePeer.in(TestIdentities.ORG1, "self");
  final VirtualTime time = new VirtualTime();
  final FakeCodec codec = new FakeCodec();
  final Map<PkiId, ValidatedIdentity> identities = new LinkedHashMap<>();
  final List<Gossiped> gossiped = new ArrayList<>();
  final List<Sent> sent = new ArrayList<>();
  final List<Endpoint> probes = new ArrayList<>();
  final List<Endpoint> identifications = new ArrayList<>();
  final List<Endpoint> lookups = new ArrayList<>();
  final List<PkiId> disconnected = new ArrayList<>();
  final RecordedEvents events = new RecordedEvents();
  final Map<Endpoint, PkiId> reachedSeeds = new LinkedHashMap<>();
  final List<Endpoint> removedSeeds = new ArrayList<>();
  final List<PkiId> identitiesUsed = new ArrayList<>();
  final List<PkiId> forgotten = new ArrayList<>();
  final List<PkiId> unknownAuthors = new ArrayList<>();
  final Deque<Check> checks = new ArrayDeque<>();
  final Deque<Runnable> signings = new ArrayDeque<>();
  final Discovery discovery;
  int checksAsked;
  int signaturesAsked;
  int memberChanges;
  boolean keyWorks = true;

  private DiscoveryFixture(DiscoverySettings settings, Endpoint external) {
    identities.put(self.pkiId(), self.identity());
    discovery = new Discovery(node(settings, external), now());
  }

  private SelfDescription description(Endpoint external) {
    return new SelfDescription(external, self.internal(), Bytes.EMPTY, self.identity());
  }

  private DiscoveryContext node(DiscoverySettings settings, Endpoint external) {
    return new DiscoveryContext(
        description(external),
        settings,
        new NodeServices<>(
            this,
            codec,
            (delay, timer) -> time.after(delay, now -> discovery().timer(timer, now)),
            new TestRandomness(7),
            new Events(),
            FeatureSettings.defaults()),
        this,
        FakeQueues.verifications(this::verify),
        FakeQueues.signatures(this::sign),
        this,
        lookups::add,
        0);
  }

  private final class Events implements GossipMetrics {
    @Override
    public void on(GossipEvent event) {
      switch (event) {
        case GossipEvent.SeedReached seed -> reachedSeeds.put(seed.endpoint(), seed.peer());
        case GossipEvent.SeedRemoved seed -> removedSeeds.add(seed.endpoint());
        default -> events.on(event);
      }
    }
  }

  /** The node for tests of a single class. */
  DiscoveryContext node(DiscoverySettings settings) {
    return node(settings, self.external());
  }

  /** A started node with Fabric's defaults and an external endpoint. */
  static DiscoveryFixture running() {
    return running(DiscoverySettings.defaults());
  }

  static DiscoveryFixture running(DiscoverySettings settings) {
    return started(new DiscoveryFixture(settings, Endpoint.parse("self.example.com:7051")));
  }

  /** A node without an external endpoint. */
  static DiscoveryFixture invisible() {
    return started(new DiscoveryFixture(DiscoverySettings.defaults(), Endpoint.NONE));
  }

  /** A node that is not started yet. */
  static DiscoveryFixture notStarted() {
    return new DiscoveryFixture(DiscoverySettings.defaults(), Endpoint.NONE);
  }

  private static DiscoveryFixture started(DiscoveryFixture fixture) {
    fixture.discovery.start(fixture.now());
    fixture.settle();
    return fixture;
  }

  private Discovery discovery() {
    return discovery;
  }

  Now now() {
    return time.now();
  }

  // ---- verification and signing ----

  private void verify(
      MessageCheck request,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    checksAsked++;
    checks.add(new Check(request, callback));
  }

  private void sign(
      GossipMessage draft,
      Optional<Secret> secret,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {
    signaturesAsked++;
    signings.add(() -> {
      if (keyWorks) {
        SignedMessage message = new MessageSigner(self.crypto(), codec).sign(draft, secret);
        onSigned.accept(message, now());
      } else {
        onFailed.accept("the key is away", now());
      }
    });
  }

  /** Runs one verification and reports its result. */
  void check(Check check) {
    MessageVerifier verifier = new MessageVerifier(self.crypto(), codec);
    check.callback().accept(verifier.verify(check.request(), now().wall(), false), now());
  }

  /** Completes all verifications and signatures. */
  void settle() {
    while (!checks.isEmpty() || !signings.isEmpty()) {
      while (!checks.isEmpty()) {
        check(checks.remove());
      }
      while (!signings.isEmpty()) {
        signings.remove().run();
      }
    }
  }

  void advanceSeconds(long seconds) {
    advance(Duration.ofSeconds(seconds));
  }

  /** Moves the clock in small steps, and completes all verifications and signatures in each. */
  void advance(Duration duration) {
    Duration step = Duration.ofMillis(10);
    Duration left = duration;
    while (left.isPositive()) {
      time.advance(left.compareTo(step) < 0 ? left : step);
      settle();
      left = left.minus(step);
    }
  }

  // ---- received messages ----

  AliveBuilder alive(SimplePeer author, long incarnation, long sequence) {
    return AliveBuilder.of(codec, author, incarnation, sequence);
  }

  /** Receives an alive message from its author. */
  void push(AliveBuilder alive) {
    push(alive.author(), alive.message());
  }

  void push(SimplePeer from, SignedMessage alive) {
    discovery.receive(new ReceivedMessage(alive, from.connection()), now());
    settle();
  }

  /** Receives a membership request. */
  void request(SimplePeer from, long nonce, Envelope selfInformation) {
    receive(from, nonce, new MembershipRequest(selfInformation, List.of()));
    settle();
  }

  /** Receives a membership response. */
  void respond(SimplePeer from, long nonce, List<Envelope> alive, List<Envelope> dead) {
    receive(from, nonce, new MembershipResponse(alive, dead));
    settle();
  }

  /** Receives an alive message without completing its verification. */
  void receive(SimplePeer from, SignedMessage alive) {
    discovery.receive(new ReceivedMessage(alive, from.connection()), now());
  }

  void receive(SimplePeer from, long nonce, Content content) {
    GossipMessage message = GossipMessage.of(nonce, content);
    SignedMessage unsigned = new SignedMessage(Envelope.unsigned(codec.encode(message)), message);
    discovery.receive(new ReceivedMessage(unsigned, from.connection()), now());
  }

  /**
   * Makes {@code peer} an alive member, and lets the node send it a membership request.
   *
   * @return the nonce of the request
   */
  long sendRequestTo(SimplePeer peer) {
    if (!discovery.isAlive(peer.pkiId())) {
      push(alive(peer, 1, 1));
    }
    advance(Duration.ofSeconds(1));
    return nonceOfLastRequestTo(peer);
  }

  // ---- results ----

  long nonceOfLastRequestTo(SimplePeer peer) {
    return requestsTo(peer).getLast().message().nonce();
  }

  List<Sent> requestsTo(SimplePeer peer) {
    return sentTo(peer).stream()
        .filter(each -> each.message().content() instanceof MembershipRequest)
        .toList();
  }

  List<Sent> sentTo(SimplePeer peer) {
    return sent.stream().filter(each -> each.target().peer().equals(peer.pkiId())).toList();
  }

  /** The only response that {@code peer} got. */
  MembershipResponse responseTo(SimplePeer peer) {
    List<MembershipResponse> all = responsesTo(peer);
    if (all.size() != 1) {
      throw new AssertionError(all.size() + " responses to " + peer.name());
    }
    return all.getFirst();
  }

  List<MembershipResponse> responsesTo(SimplePeer peer) {
    return sentTo(peer).stream()
        .map(each -> each.message().content())
        .filter(MembershipResponse.class::isInstance)
        .map(MembershipResponse.class::cast)
        .toList();
  }

  /** The alive message in an envelope that this node created. */
  AliveMessage read(Envelope envelope) {
    if (codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage message)
        && message.content() instanceof AliveMessage alive) {
      return alive;
    }
    throw new AssertionError("not an alive message: " + envelope);
  }

  List<Rejection> rejections() {
    return events.rejections();
  }

  <E extends GossipEvent> List<E> events(Class<E> kind) {
    return events.of(kind);
  }

  NetworkMember member(SimplePeer peer) {
    return discovery.lookup(peer.pkiId()).orElseThrow();
  }

  List<String> alive() {
    return names(discovery.alive());
  }

  List<String> dead() {
    return names(discovery.dead());
  }

  private static List<String> names(List<NetworkMember> members) {
    return members.stream().map(member -> member.pkiId().value().toUtf8().trim()).toList();
  }

  // ---- ports ----

  @Override
  public void gossip(SignedMessage alive, PkiId from, Now now) {
    gossiped.add(new Gossiped(alive, from));
  }

  @Override
  public void send(PeerAddress target, GossipMessage message, Now now) {
    sent.add(new Sent(target, message));
  }

  @Override
  public void probe(Endpoint endpoint, Now now) {
    probes.add(endpoint);
  }

  @Override
  public void identify(Endpoint endpoint, Now now) {
    identifications.add(endpoint);
  }

  @Override
  public void disconnect(PkiId peer, String reason, Now now) {
    disconnected.add(peer);
  }

  @Override
  public ValidatedIdentity self() {
    return self.identity();
  }

  @Override
  public Optional<ValidatedIdentity> get(PkiId peer, Now now) {
    identitiesUsed.add(peer);
    return Optional.ofNullable(identities.get(peer));
  }

  @Override
  public boolean put(ValidatedIdentity identity, Now now) {
    identities.put(identity.pkiId(), identity);
    return true;
  }

  @Override
  public void membersChanged(Now now) {
    memberChanges++;
  }

  @Override
  public void forgotten(PkiId member, Now now) {
    forgotten.add(member);
  }

  @Override
  public void unknownAuthor(PkiId author, PkiId bearer, Now now) {
    unknownAuthors.add(author);
  }

  /** Answers the last request to a peer with only that peer's alive message. */
  void respondAlive(SimplePeer peer, long incarnation, long sequence) {
    Envelope own = alive(peer, incarnation, sequence).envelope();
    respond(peer, nonceOfLastRequestTo(peer), List.of(own), List.of());
  }

  void pushAndWait(AliveBuilder alive, int seconds) {
    push(alive);
    advanceSeconds(seconds);
  }

  /** Advances time, and returns how many identifications have been started in all. */
  int identificationsAfter(int seconds) {
    advanceSeconds(seconds);
    return identifications.size();
  }
}
