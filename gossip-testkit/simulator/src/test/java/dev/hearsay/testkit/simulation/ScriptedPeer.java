// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.MemoryComm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A peer that sends to a simulated node exactly what a test wants. */
final class ScriptedPeer implements CommListener {

  private static final LinkId LINK = LinkId.outbound(1);

  private final Simulation simulation;
  private final ValidatedIdentity identity;
  private final MemoryComm comm;
  private final KeylessCrypto crypto;
  private final MessageSigner signer;
  private final List<GossipMessage> received = new ArrayList<>();
  private Optional<LinkInfo> up = Optional.empty();
  private Optional<LinkEnd> end = Optional.empty();

  ScriptedPeer(Simulation simulation, String name, ValidatedIdentity identity) {
    this.simulation = simulation;
    this.identity = identity;
    this.comm = simulation.network().join(name);
    this.crypto = new KeylessCrypto(simulation.authority(), identity, List.of());
    this.signer = new MessageSigner(crypto, simulation.codec());
    comm.start(this);
  }

  ValidatedIdentity identity() {
    return identity;
  }

  /** Dials a node without a handshake. */
  void dial(SimulatedNode node) {
    comm.dial(LINK, node.self().internalEndpoint());
    simulation.run(Duration.ofMillis(100));
  }

  /** Dials a node and sends a handshake. */
  void connect(SimulatedNode node) {
    connect(node, UnaryOperator.identity());
  }

  /** Dials a node and sends a handshake that was changed after signing. */
  void connect(SimulatedNode node, UnaryOperator<Envelope> change) {
    dial(node);
    Bytes tlsHash = up.map(LinkInfo::ownTlsHash).orElse(Bytes.EMPTY);
    send(change.apply(sign(HandshakeMessages.own(identity, tlsHash, false)).envelope()));
  }

  SignedMessage sign(GossipMessage message) {
    return signer.sign(message, Optional.empty());
  }

  SignedMessage sign(GossipMessage message, Secret secret) {
    return signer.sign(message, Optional.of(secret));
  }

  /** Signs any bytes. */
  Envelope sign(Bytes payload) {
    return Envelope.signed(payload, crypto.sign(payload));
  }

  /** Sends an unsigned message. */
  void send(GossipMessage message) {
    send(Envelope.unsigned(codec().encode(message)));
  }

  /** Sends any envelope, and lets the node handle it. */
  void send(Envelope envelope) {
    send(List.of(envelope));
  }

  /** Sends envelopes without a pause, then lets the node handle them. */
  void send(List<Envelope> envelopes) {
    envelopes.forEach(this::sendAtOnce);
    simulation.run(Duration.ofMillis(100));
  }

  /** Sends any envelope while no time passes. */
  void sendAtOnce(Envelope envelope) {
    comm.write(LINK, envelope);
  }

  boolean isConnected() {
    return up.isPresent() && end.isEmpty();
  }

  /** All messages from the node. */
  List<GossipMessage> received() {
    return List.copyOf(received);
  }

  /** The contents of one type from the node. */
  <C extends Content> List<C> received(Class<C> kind) {
    return received.stream()
        .map(GossipMessage::content)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private MessageCodec codec() {
    return simulation.codec();
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    up = Optional.of(info);
    comm.request(link, 1_000_000);
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    if (codec().decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage message)) {
      received.add(message.message());
    }
  }

  @Override
  public void writable(LinkId link) {}

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    end = Optional.of(cause);
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {}

  @Override
  public void refused(Rejection reason, String remoteAddress, String detail) {}

  @Override
  public void receiving(LinkId link, int bytes) {}

  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {}

  @Override
  public void deliverCalled(String remoteHost) {}

  @Override
  public void acceptFailed(String detail) {}
}
