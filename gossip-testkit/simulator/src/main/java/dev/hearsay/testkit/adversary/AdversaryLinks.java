// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.testkit.memory.MemoryComm;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Manages an adversary's links: dials nodes, accepts inbound links, and sends a handshake on each
 * link.
 */
final class AdversaryLinks implements CommListener {

  private static final int READ_AHEAD = 100;

  private final Simulation simulation;
  private final Adversary.Member member;
  private final MessageSigner signer;
  private final BiConsumer<PeerLink, SignedMessage> receiver;
  private final MemoryComm comm;
  private final Map<LinkId, PeerLink> links = new TreeMap<>();
  private final Map<LinkId, String> dialed = new TreeMap<>();

  /** The links whose peer is not currently reading. */
  private final Set<LinkId> full = new HashSet<>();

  private long dials;

  AdversaryLinks(
      Simulation simulation,
      Adversary.Member member,
      MessageSigner signer,
      BiConsumer<PeerLink, SignedMessage> receiver) {
    this.simulation = simulation;
    this.member = member;
    this.signer = signer;
    this.receiver = receiver;
    this.comm = simulation.network().join(member.name(), member.internal(), member.external());
  }

  void open() {
    comm.start(this);
  }

  void close() {
    comm.close();
  }

  /** Dials every running node that the adversary has no link to. */
  void dialAll() {
    Set<PkiId> linked = new TreeSet<>();
    links.values().forEach(link -> linked.add(link.peer()));
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isRunning()
          && !linked.contains(node.pkiId())
          && !dialed.containsValue(node.name())) {
        LinkId link = LinkId.outbound(++dials);
        dialed.put(link, node.name());
        comm.dial(link, endpointOf(node));
      }
    }
  }

  private Endpoint endpointOf(SimulatedNode node) {
    boolean isForeign = !node.org().equals(member.identity().org());
    Endpoint external = node.self().externalEndpoint();
    return isForeign && !external.isNone() ? external : node.self().internalEndpoint();
  }

  /** Returns the links on which a handshake has been received. */
  List<PeerLink> all() {
    return List.copyOf(links.values());
  }

  void send(PeerLink to, Envelope envelope) {
    if (!full.contains(to.link()) && !comm.write(to.link(), envelope)) {
      full.add(to.link());
    }
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    comm.request(link, READ_AHEAD);
    Envelope handshake =
        signer
            .sign(
                HandshakeMessages.own(member.identity(), info.ownTlsHash(), false),
                Optional.empty())
            .envelope();
    boolean _ = comm.write(link, handshake);
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    comm.request(link, 1);
    if (simulation.codec().decode(envelope)
        instanceof Decoded.Value<SignedMessage>(SignedMessage message)) {
      received(link, message);
    }
  }

  private void received(LinkId link, SignedMessage message) {
    PeerLink known = links.get(link);
    if (known != null) {
      receiver.accept(known, message);
    } else if (message.content() instanceof ConnEstablish handshake) {
      PkiId peer = handshake.pkiId();
      simulation
          .ownerOf(peer)
          .ifPresent(node -> links.put(link, new PeerLink(link, peer, node.org())));
    }
  }

  @Override
  public void writable(LinkId link) {
    full.remove(link);
  }

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    links.remove(link);
    dialed.remove(link);
    full.remove(link);
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {}

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {}

  @Override
  public void receiving(LinkId link, int bytes) {}

  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {}

  @Override
  public void deliverCalled(String remoteHost) {}

  @Override
  public void acceptFailed(String detail) {}
}
