// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.pull.PullSettings;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.FakeQueues;
import dev.hearsay.domain.testing.PartialMessenger;
import dev.hearsay.domain.testing.RecordedEvents;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Nodes that pull identities from each other, in memory and in virtual time. Org1 and Org2 are
 * trusted.
 */
final class CertStoreFixture {

  private static final Duration LATENCY = Duration.ofMillis(10);

  final VirtualTime time = new VirtualTime();
  final FakeCodec codec = new FakeCodec();
  final List<Content> sent = new ArrayList<>();
  Predicate<Content> lost = message -> false;
  private final Map<PkiId, Node> nodes = new LinkedHashMap<>();

  Node node(ValidatedIdentity self) {
    return node(self, CertStoreSettings.defaults().maxItems());
  }

  Node node(ValidatedIdentity self, int maxItems) {
    Node node = new Node(self, maxItems);
    nodes.put(self.pkiId(), node);
    node.store.putOwn(node.identityMessage(), time.now());
    return node;
  }

  <C extends Content> List<C> sent(Class<C> kind) {
    return sent.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** The nonce of the newest hello. */
  long lastNonce() {
    return sent(Content.GossipHello.class).getLast().nonce();
  }

  SignedMessage signed(PkiId signer, Content content) {
    GossipMessage message = GossipMessage.of(content);
    Bytes payload = codec.encode(message);
    return new SignedMessage(
        Envelope.signed(payload, FakeCrypto.signature(signer, payload)), message);
  }

  /** A message with an invalid signature. */
  SignedMessage forged(Content content) {
    GossipMessage message = GossipMessage.of(content);
    return new SignedMessage(Envelope.signed(codec.encode(message), Bytes.utf8("forged")), message);
  }

  SignedMessage identityMessage(ValidatedIdentity identity) {
    return signed(
        identity.pkiId(),
        new Content.PeerIdentityMessage(identity.pkiId(), identity.identity(), Bytes.EMPTY));
  }

  /** A node with its mapper and its store. */
  final class Node extends PartialMessenger implements MembershipView {
    final ValidatedIdentity self;
    final RecordedEvents events = new RecordedEvents();
    final FakeCrypto crypto;
    final IdentityMapper mapper;
    final CertStore store;
    private final Map<PkiId, NetworkMember> members = new LinkedHashMap<>();
    private final Set<PkiId> forgotten = new HashSet<>();
    private long membersVersion;

    Node(ValidatedIdentity self, int maxItems) {
      this.self = self;
      this.crypto = new FakeCrypto(self, TestIdentities.ORG1, TestIdentities.ORG2);
      this.mapper =
          new IdentityMapper(
              IdentitySettings.defaults(),
              self,
              time.scheduler((timer, now) -> mapper().timer(timer, now)),
              events,
              (peer, cause, now) -> store().remove(peer));
      CertStoreSettings d = CertStoreSettings.defaults();
      this.store =
          new CertStore(
              new CertStoreSettings(
                  PullSettings.defaults(), maxItems, d.maxItemBytes(), d.maxTotalBytes()),
              new NodeServices<>(
                  this,
                  codec,
                  time.scheduler((timer, now) -> store().timer(timer, now)),
                  new TestRandomness(nameOf(self).hashCode()),
                  events,
                  FeatureSettings.defaults()),
              FakeQueues.verifications(this::verify),
              this,
              mapper);
    }

    private IdentityMapper mapper() {
      return mapper;
    }

    private CertStore store() {
      return store;
    }

    SignedMessage identityMessage() {
      return CertStoreFixture.this.identityMessage(self);
    }

    Node knows(Node other) {
      membersVersion++;
      members.put(other.self.pkiId(), TestIdentities.member(nameOf(other.self)));
      return this;
    }

    /** Makes a peer unknown. Any other peer is alive if it was added, and otherwise dead. */
    Node forgets(PkiId peer) {
      membersVersion++;
      members.remove(peer);
      forgotten.add(peer);
      return this;
    }

    Node started() {
      mapper.start(time.now());
      store.start(time.now());
      return this;
    }

    Node withExternalEndpoint(String endpoint) {
      return knowsMember(endpoint, nameOf(self));
    }

    /** Adds a member with this external endpoint. */
    Node knowsMember(String externalEndpoint, String name) {
      membersVersion++;
      members.put(TestIdentities.pki(name), TestIdentities.member(name, externalEndpoint));
      return this;
    }

    /** Stores the identity of a peer, as if it had been pulled. */
    Node stores(ValidatedIdentity peer) {
      FakeCrypto crypto = new FakeCrypto(self, peer.org());
      VerificationResult<VerifiedMessage> result =
          new MessageVerifier(crypto, codec)
              .verify(
                  new MessageCheck(
                      CertStoreFixture.this.identityMessage(peer),
                      peer.pkiId(),
                      new MessageCheck.Signer.Carried(peer.identity())),
                  time.now().wall(),
                  false);
      store.verified(peer.pkiId(), peer.pkiId(), result, time.now());
      return this;
    }

    /** The identity message of {@code peer} that this node serves. */
    Envelope servedIdentity(PkiId peer) {
      int before = sent.size();
      Node friend = new Node(TestIdentities.peer("friend", self.org()), 1);
      receive(friend, new Content.GossipHello(99, Bytes.EMPTY, PullType.IDENTITY));
      receive(friend, new Content.DataRequest(99, List.of(peer.value()), PullType.IDENTITY));
      Envelope servedIdentity = ((Content.DataUpdate) sent.getLast()).data().getFirst();
      sent.subList(before, sent.size()).clear();
      return servedIdentity;
    }

    void receive(Node from, Content content) {
      receive(from.self, GossipMessage.of(content), time.now());
    }

    /** Receives a message at another wall clock time. */
    void receive(Node from, Content content, Instant wall) {
      receive(from.self, GossipMessage.of(content), new Now(time.now().elapsedNanos(), wall));
    }

    private void receive(ValidatedIdentity from, GossipMessage message, Now now) {
      SignedMessage signed = new SignedMessage(Envelope.unsigned(Bytes.utf8("pull")), message);
      store.receive(new ReceivedMessage(signed, TestIdentities.connectionTo(from)), now);
    }

    private void verify(
        MessageCheck request,
        PkiId from,
        Now now,
        BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
      time.after(
          Duration.ofMillis(1),
          later ->
              callback.accept(
                  new MessageVerifier(crypto, codec).verify(request, now.wall(), false), later));
    }

    @Override
    public void send(PeerAddress target, GossipMessage message, Now now) {
      transmit(target.peer(), message);
    }

    @Override
    public void respond(ConnectionInfo to, GossipMessage message, Now now) {
      transmit(to.peer().pkiId(), message);
    }

    private void transmit(PkiId to, GossipMessage message) {
      sent.add(message.content());
      Node target = nodes.get(to);
      if (target != null && !lost.test(message.content())) {
        time.after(LATENCY, now -> target.receive(self, message, now));
      }
    }

    @Override
    public List<NetworkMember> alive() {
      return members.values().stream()
          .filter(member -> !member.pkiId().equals(self.pkiId()))
          .toList();
    }

    @Override
    public Optional<NetworkMember> lookup(PkiId peer) {
      NetworkMember dead = TestIdentities.member(peer.value().toUtf8().trim(), "");
      return forgotten.contains(peer)
          ? Optional.empty()
          : Optional.of(members.getOrDefault(peer, dead));
    }

    @Override
    public long version() {
      return membersVersion;
    }

    private static String nameOf(ValidatedIdentity identity) {
      return identity.pkiId().value().toUtf8().trim();
    }
  }
}
