// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.FakeQueues;
import dev.hearsay.domain.testing.PartialMessenger;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One node of a {@link DiscoveryNetwork}: its discovery, with a simple push of heartbeats to three
 * members.
 */
final class TestNode extends PartialMessenger implements IdentityStore, DiscoveryListener {

  private static final int FAN_OUT = 3;

  private final DiscoveryNetwork network;
  private final SimplePeer peer;
  private final FakeCrypto crypto;
  private final Map<PkiId, ValidatedIdentity> identities = new LinkedHashMap<>();
  private final TestRandomness randomness;
  private final Discovery discovery;

  TestNode(DiscoveryNetwork network, SimplePeer peer, Endpoint external) {
    this.network = network;
    this.peer = peer;
    this.crypto = peer.crypto();
    this.randomness = new TestRandomness(peer.name().hashCode());
    SelfDescription self =
        new SelfDescription(external, peer.internal(), Bytes.EMPTY, peer.identity());
    identities.put(peer.pkiId(), peer.identity());
    this.discovery = new Discovery(node(self), network.time.now());
  }

  private DiscoveryContext node(SelfDescription self) {
    return new DiscoveryContext(
        self,
        network.settings,
        new NodeServices<>(
            this,
            network.codec,
            (delay, timer) -> network.time.after(delay, now -> discovery().timer(timer, now)),
            randomness.fork("discovery"),
            event -> {},
            FeatureSettings.defaults()),
        this,
        FakeQueues.verifications(this::verify),
        FakeQueues.signatures(this::sign),
        this,
        name -> {},
        0);
  }

  Discovery discovery() {
    return discovery;
  }

  SimplePeer peer() {
    return peer;
  }

  boolean sees(TestNode other) {
    return discovery.isAlive(other.peer.pkiId());
  }

  private Now now() {
    return network.time.now();
  }

  private void verify(
      MessageCheck request,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    network.later(() ->
        callback.accept(
            new MessageVerifier(crypto, network.codec).verify(request, now.wall(), false), now()));
  }

  private void sign(
      GossipMessage draft,
      Optional<Secret> secret,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {
    SignedMessage signed = new MessageSigner(crypto, network.codec).sign(draft, secret);
    network.later(() -> onSigned.accept(signed, now()));
  }

  private void receive(SignedMessage message, SimplePeer from) {
    discovery.receive(new ReceivedMessage(message, from.connection()), now());
  }

  private void transmit(PkiId target, SignedMessage message) {
    Optional<TestNode> receiver = network.reach(this, target);
    if (receiver.isPresent()) {
      network.later(() -> receiver.get().arrive(message, this));
    } else {
      network.later(() -> discovery.presumedDead(target, now()));
    }
  }

  private void arrive(SignedMessage message, TestNode from) {
    identities.putIfAbsent(from.peer.pkiId(), from.peer.identity());
    receive(message, from.peer);
  }

  @Override
  public void gossip(SignedMessage alive, PkiId from, Now now) {
    List<NetworkMember> targets =
        randomness.choose(discovery.alive(), FAN_OUT, member -> !member.pkiId().equals(from));
    targets.forEach(target -> transmit(target.pkiId(), alive));
  }

  @Override
  public void send(PeerAddress target, GossipMessage message, Now now) {
    if (message.content() instanceof MembershipResponse response) {
      network.membersNamed += response.alive().size() - 1;
    }
    Envelope envelope = Envelope.unsigned(network.codec.encode(message));
    transmit(target.peer(), new SignedMessage(envelope, message));
  }

  @Override
  public void probe(Endpoint endpoint, Now now) {
    boolean answered = network.reach(this, endpoint).isPresent();
    network.later(() -> discovery.probed(endpoint, answered, now()));
  }

  @Override
  public void identify(Endpoint endpoint, Now now) {
    Optional<TestNode> found = network.reach(this, endpoint);
    network.later(() ->
        found.ifPresentOrElse(
            node -> identified(endpoint, node.peer.identity()),
            () -> discovery.identifyFailed(endpoint, Rejection.UNREACHABLE, "no way", now())));
  }

  private void identified(Endpoint endpoint, ValidatedIdentity identity) {
    identities.putIfAbsent(identity.pkiId(), identity);
    discovery.identified(endpoint, identity, now());
  }

  @Override
  public void disconnect(PkiId member, String reason, Now now) {}

  @Override
  public ValidatedIdentity self() {
    return peer.identity();
  }

  @Override
  public Optional<ValidatedIdentity> get(PkiId member, Now now) {
    return Optional.ofNullable(identities.get(member));
  }

  @Override
  public boolean put(ValidatedIdentity identity, Now now) {
    identities.put(identity.pkiId(), identity);
    return true;
  }

  @Override
  public void membersChanged(Now now) {}

  @Override
  public void forgotten(PkiId member, Now now) {}

  @Override
  public void unknownAuthor(PkiId author, PkiId bearer, Now now) {
    network.nodes().stream()
        .filter(node -> node.peer.pkiId().equals(author))
        .findFirst()
        .ifPresent(node -> identities.put(author, node.peer.identity()));
  }
}
