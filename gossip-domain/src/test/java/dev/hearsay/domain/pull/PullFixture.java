// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.PartialMessenger;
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
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Nodes that pull from each other, in memory and in virtual time. */
final class PullFixture {

  /** A sent message. */
  record Sent(String from, String to, Content content) {}

  final VirtualTime time = new VirtualTime();
  final List<Sent> sent = new ArrayList<>();
  final PullSettings settings;
  Duration latency = Duration.ofMillis(10);
  Predicate<Sent> lost = message -> false;
  private final Map<PkiId, Node> nodes = new LinkedHashMap<>();

  PullFixture() {
    this(PullSettings.defaults());
  }

  PullFixture(PullSettings settings) {
    this.settings = settings;
  }

  /** The default settings with other limits. */
  static PullSettings limited(Consumer<LoweredPullLimits> change) {
    return PullSettings.defaults()
        .with(settings -> settings.limits = LoweredPullLimits.with(change));
  }

  Node node(String name) {
    Node node = new Node(name);
    nodes.put(node.identity.pkiId(), node);
    return node;
  }

  Node named(String name) {
    return Optional.ofNullable(nodes.get(TestIdentities.pki(name))).orElseThrow();
  }

  /** All messages of a kind, in order. */
  <C extends Content> List<C> sent(Class<C> kind) {
    return sent.stream().map(Sent::content).filter(kind::isInstance).map(kind::cast).toList();
  }

  private void transmit(Node from, PkiId to, GossipMessage message) {
    Sent copy = new Sent(from.name, to.value().toUtf8().trim(), message.content());
    sent.add(copy);
    Node target = nodes.get(to);
    if (target != null && !lost.test(copy)) {
      time.after(latency, now -> target.receive(from.identity, message, now));
    }
  }

  static Envelope itemNamed(String name) {
    return Envelope.unsigned(Bytes.utf8("item " + name));
  }

  /**
   * A node with its items. It accepts all items except those whose payload ends with "(invalid)".
   */
  final class Node extends PartialMessenger implements PullMediator {
    final String name;
    final ValidatedIdentity identity;
    final RecordedEvents events = new RecordedEvents();
    final Map<Bytes, Envelope> store = new LinkedHashMap<>();
    final List<Node> known = new ArrayList<>();
    final List<Node> preferred = new ArrayList<>();
    final Set<String> invalid = new LinkedHashSet<>();
    final List<String> arrivals = new ArrayList<>();
    final PullEngine engine;
    Predicate<Bytes> disclosed = digest -> true;
    Duration checkDuration = Duration.ofMillis(1);
    int maxInFlight = Integer.MAX_VALUE;
    int disclosures;

    Node(String name) {
      this.name = name;
      this.identity = TestIdentities.peer(name, TestIdentities.ORG1);
      this.engine =
          new PullEngine(
              PullTopic.IDENTITIES,
              settings,
              this,
              new NodeServices<>(
                  this,
                  new FakeCodec(),
                  time.scheduler((timer, now) -> engine().timer(timer, now)),
                  new TestRandomness(name.hashCode()),
                  events,
                  FeatureSettings.defaults()));
    }

    private PullEngine engine() {
      return engine;
    }

    Node has(String... names) {
      for (String item : names) {
        store.put(Bytes.utf8(item), itemNamed(item));
      }
      return this;
    }

    Node knows(Node... others) {
      known.addAll(List.of(others));
      return this;
    }

    Node started() {
      engine.start();
      return this;
    }

    List<String> names() {
      return store.keySet().stream().map(Bytes::toUtf8).toList();
    }

    void receive(ValidatedIdentity from, GossipMessage message, Now now) {
      SignedMessage signed = new SignedMessage(Envelope.unsigned(Bytes.utf8("payload")), message);
      engine.receive(new ReceivedMessage(signed, TestIdentities.connectionTo(from)), now);
    }

    void receive(Node from, Content.Pull content) {
      receive(from.identity, PullTopic.IDENTITIES.message(content), time.now());
    }

    @Override
    public void send(PeerAddress target, GossipMessage message, Now now) {
      transmit(this, target.peer(), message);
    }

    @Override
    public void respond(ConnectionInfo to, GossipMessage message, Now now) {
      transmit(this, to.peer().pkiId(), message);
    }

    @Override
    public List<Reachable> peers() {
      return membersOf(known);
    }

    /** They may be described by newer heartbeats than in the list of all. */
    @Override
    public List<Reachable> preferredPeers() {
      return preferred.stream()
          .map(node -> TestIdentities.member(node.name))
          .<Reachable>map(member ->
              new NetworkMember(
                  member.pkiId(),
                  member.externalEndpoint(),
                  member.internalEndpoint(),
                  Bytes.utf8("newer"),
                  member.envelope()))
          .toList();
    }

    private List<Reachable> membersOf(List<Node> members) {
      return members.stream().<Reachable>map(node -> TestIdentities.member(node.name)).toList();
    }

    @Override
    public int maxInFlight() {
      return maxInFlight;
    }

    @Override
    public boolean wants(Bytes digest, ConnectionInfo owner, Now now) {
      return !store.containsKey(digest);
    }

    @Override
    public Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now) {
      String text = envelope.payload().toUtf8();
      return text.startsWith("item ")
          ? Optional.of(
              new PullItem(
                  Bytes.utf8(text.substring("item ".length()).replace(" (invalid)", "")),
                  new SignedMessage(envelope, GossipMessage.of(new Content.Empty()))))
          : Optional.empty();
    }

    @Override
    public void deliver(PullItem item, ConnectionInfo from, Now now) {
      arrivals.add(from.peer().pkiId().value().toUtf8().trim() + ":" + item.digest().toUtf8());
      time.after(checkDuration, later -> check(item, later));
    }

    private void check(PullItem item, Now now) {
      if (item.message().envelope().payload().toUtf8().endsWith("(invalid)")) {
        invalid.add(item.digest().toUtf8());
        engine.rejected(item.digest(), now);
      } else {
        store.put(item.digest(), item.message().envelope());
        engine.accepted(item.digest(), now);
      }
    }

    @Override
    public List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now) {
      return store.keySet().stream().filter(disclosedTo(requester, now)).toList();
    }

    @Override
    public Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now) {
      disclosures++;
      return disclosed;
    }

    @Override
    public Optional<Envelope> item(Bytes digest) {
      return Optional.ofNullable(store.get(digest));
    }
  }
}
