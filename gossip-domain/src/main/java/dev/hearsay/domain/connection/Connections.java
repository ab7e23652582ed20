// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of a node to its peers. Callers address peers; which link a message is sent on,
 * and whether the peer must be dialled first, is decided here.
 *
 * <p>Belongs to the node loop, which makes all calls. No call blocks: the {@link
 * dev.hearsay.domain.port.Comm} does the input and output, the {@link
 * dev.hearsay.domain.port.Offload} signs and verifies handshakes. The {@link ConnectionListener} is
 * called from within these methods and may call back. The same calls have the same effects in the
 * same order.
 *
 * <p>Peers of other organizations get no internal endpoints, whatever a caller sends.
 *
 * <p>Limited are the links in all and of each peer, pending handshakes, running and waiting dials,
 * queued messages, messages received ahead of their handling, and pending acknowledgements.
 * Delivery is not guaranteed: a message that is dropped is counted, and {@link #sendAcked} reports
 * whether the peer got it.
 */
@InternalApi
public final class Connections {

  private final ConnectionContext context;
  private final PendingAcks acks;
  private final Dialer dialer;
  private final MessageSender sender;
  private final EndpointProbes probes;
  private final LinkCloser closing;
  private final MessageReceiver receiver;
  private final LinkOpener opening;
  private final Handshakes handshakes;
  private boolean stopped;

  /**
   * Creates connections without any link. The transport may start before or after.
   *
   * @param self the identity of this node
   */
  public Connections(
      ConnectionSettings settings,
      ValidatedIdentity self,
      ConnectionPorts ports,
      ConnectionListener listener) {
    LinkTable links = new LinkTable(settings, ports.metrics());
    context = new ConnectionContext(settings, self, ports, listener, links);
    acks = new PendingAcks(listener, settings.maxPendingAcks());
    dialer = new Dialer(context, acks);
    sender = new MessageSender(context, dialer, acks);
    probes = new EndpointProbes(context, dialer);
    closing = new LinkCloser(context, dialer, probes, sender);
    receiver = new MessageReceiver(context, acks, closing);
    opening = new LinkOpener(context, dialer, probes, sender, receiver, closing);
    handshakes = new Handshakes(context, opening, closing);
  }

  // ---- calls by other components ----

  /**
   * Sends an unsigned message to a peer on the link that was established last. If there is none,
   * the peer is dialled and the message waits. It is dropped if the peer cannot be dialled, or
   * could not be reached lately.
   *
   * @throws IllegalArgumentException if the target has no PKI-ID; {@link #identify} finds it
   */
  public void send(PeerAddress target, GossipMessage message, Now now) {
    sender.send(target, message, now);
  }

  /** As above, for a message that is encoded already. */
  public void send(PeerAddress target, Envelope envelope, Lane lane, Now now) {
    sender.send(target, envelope, lane, now);
  }

  /**
   * Responds with an unsigned message on the link that the request came on, or else on another link
   * of that peer. Never dials: without a link the response is dropped.
   */
  public void respond(ConnectionInfo to, GossipMessage message, Now now) {
    sender.respond(to, message);
  }

  /** As above, for a message that is encoded already. */
  public void respond(ConnectionInfo to, Envelope envelope, Lane lane, Now now) {
    sender.respond(to, envelope, lane);
  }

  /**
   * Sends a message that the peer has to acknowledge. {@link ConnectionListener#acknowledged} gets
   * the outcome exactly once, maybe before this method returns.
   *
   * @param token identifies the message in that call
   * @param message sent unsigned, with a random nonce instead of its own
   * @param timeout for the acknowledgement, and for the dial before it
   * @throws IllegalArgumentException if the target has no PKI-ID
   */
  public void sendAcked(
      PeerAddress target, long token, GossipMessage message, Duration timeout, Now now) {
    sender.sendAcked(target, token, message, timeout, now);
  }

  /**
   * Acknowledges a message.
   *
   * @param error why it failed; empty for success
   */
  public void acknowledge(ReceivedMessage message, String error, Now now) {
    sender.acknowledge(message, error);
  }

  /**
   * Closes all links to a peer, handles no more messages from it, and drops what waits for it. The
   * peer may connect again, and may be sent to again.
   */
  public void disconnect(PkiId id, String reason, Now now) {
    context.links().findPeer(id).ifPresent(peer -> disconnect(peer, reason, now));
  }

  private void disconnect(Peer peer, String reason, Now now) {
    closing.closeAll(peer);
    dialer.abandon(peer, reason, now);
  }

  /**
   * Checks whether a peer serves at an endpoint. {@link ConnectionListener#probed} gets the result,
   * once for all calls while the check runs.
   */
  public void probe(Endpoint endpoint, Now now) {
    if (!stopped) {
      probes.ping(endpoint, now);
    }
  }

  /**
   * Finds out which peer serves at an endpoint. {@link ConnectionListener#identified} or {@link
   * ConnectionListener#identifyFailed} gets the result, maybe before this method returns, and once
   * for all calls while the attempt runs.
   */
  public void identify(Endpoint endpoint, Now now) {
    if (!stopped) {
      probes.identify(endpoint, now);
    }
  }

  /**
   * Has handshakes verified again that are being verified at this moment. To be called when an
   * identity or a certificate authority is no longer trusted.
   */
  public void invalidatePendingHandshakes() {
    handshakes.invalidatePending();
  }

  /**
   * Closes all links, and neither accepts nor dials any more. Queued messages are dropped, pending
   * acknowledgements fail, and probes get no result. Has no effect the second time.
   */
  public void stop(Now now) {
    if (stopped) {
      return;
    }
    stopped = true;
    String reason = "this node stops";
    dialer.stop();
    probes.stop();
    context.links().peers().forEach(peer -> disconnect(peer, reason, now));
    acks.completeAll(reason, now);
    context.links().all().forEach(link -> closing.abortPending(link, reason));
  }

  // ---- state ----

  /** Whether there is an open link to a peer. */
  public boolean isConnected(PkiId peer) {
    return context.links().findPeer(peer).filter(Peer::isConnected).isPresent();
  }

  /** Whether there is an open link to a peer, or it is being dialled. */
  public boolean isWithinReach(PkiId peer) {
    return context.links().findPeer(peer).filter(Peer::isWithinReach).isPresent();
  }

  /** See {@link Messenger#isSending}. */
  public boolean isSending(PkiId peer, BlockId block) {
    return context
        .links()
        .findPeer(peer)
        .filter(to -> MessageSender.isSending(to, block) || to.sendQueues().isCongestedWith(block))
        .isPresent();
  }

  /** Whether the queue of blocks for a peer is less than half full. */
  public boolean hasRoomForBlocks(PkiId peer) {
    return context
        .links()
        .findPeer(peer)
        .map(to -> to.sendQueues().hasRoomForBlocks())
        .orElse(true);
  }

  /** The number of open links. */
  public int links() {
    return context.links().openLinks();
  }

  /** The bytes that are queued in a lane, for all peers together. Takes constant time. */
  public long backlog(Lane lane) {
    return context.links().queued().bytes(lane);
  }

  /** The bytes of blocks that are queued, and of messages that fill up a link. */
  public long unsentBytes() {
    return backlog(Lane.BLOCKS) + context.links().all().stream().mapToLong(Link::unsentBytes).sum();
  }

  /** The number of messages that are queued in a lane, for all peers together. */
  public int backlogCount(Lane lane) {
    return context.links().queued().messages(lane);
  }

  /** The number of messages that are queued for each peer; peers without any are left out. */
  public Map<PkiId, Integer> queuedMessages() {
    Map<PkiId, Integer> queued = new LinkedHashMap<>();
    for (Peer peer : context.links().peers()) {
      if (!peer.sendQueues().isEmpty()) {
        queued.put(peer.id(), peer.sendQueues().size());
      }
    }
    return queued;
  }

  /** How much of each limit is used. */
  public List<ResourceUsage> fills() {
    LinkTable links = context.links();
    ConnectionSettings settings = context.settings();
    return List.of(
        new ResourceUsage(
            "pending handshakes", links.pendingHandshakes(), settings.links().pendingHandshakes()),
        new ResourceUsage(
            "messages in a send queue", links.longestQueue(), settings.lanes().messages()),
        acks.fill());
  }

  // ---- inputs of the node loop: transport, offload and timers ----

  /** See {@link dev.hearsay.domain.port.CommListener#linkUp}. */
  public void linkUp(LinkId id, LinkInfo info, Now now) {
    if (id.isInbound() && !stopped) {
      accept(id, info, now);
    } else {
      context
          .links()
          .find(id)
          .ifPresentOrElse(
              link -> handshakes.start(link, info, now),
              () -> context.comm().abort(id, "not wanted any more"));
    }
  }

  private void accept(LinkId id, LinkInfo info, Now now) {
    if (context.links().acceptsInbound()) {
      handshakes.start(context.links().add(id, new Link.Purpose.Inbound()), info, now);
    } else {
      String detail = context.links().size() + " links";
      context.countRejection(Rejection.TOO_MANY_LINKS, info.remoteHost(), detail);
      context.comm().abort(id, Rejection.TOO_MANY_LINKS.name());
    }
  }

  /**
   * A message has arrived. It is rejected if this node has closed the link.
   *
   * @param bytes its size on the wire
   */
  public void received(LinkId id, Decoded<SignedMessage> message, int bytes, Now now) {
    context
        .links()
        .find(id)
        .ifPresentOrElse(
            link -> received(link, message, bytes, now), () -> rejectLate(id.toString()));
  }

  private void received(Link link, Decoded<SignedMessage> message, int bytes, Now now) {
    switch (link.state()) {
      case Link.State.AwaitingHandshake(LinkInfo info) ->
          handshakes.received(link, info, message, bytes, now);
      case Link.State.Open open -> receiver.received(link, open.connection(), message, bytes, now);
      case Link.State.Closing(var connection, boolean reading) when reading ->
          receiver.received(link, connection, message, bytes, now);
      case Link.State.Closing(var connection, var ignored) ->
          rejectLate(connection.peer().pkiId().toString());
      case Link.State.Discarded ignored -> rejectLate(link.address());
      // No message is requested in these states, so the transport delivers none.
      case Link.State.Dialling ignored -> {}
      case Link.State.VerifyingHandshake ignored -> {}
      case Link.State.HandshakeDecided ignored -> {}
    }
  }

  private void rejectLate(String source) {
    context.countRejection(Rejection.LINK_ENDED, source, "");
  }

  /** The transport accepts more messages on a link. */
  public void writable(LinkId id, Now now) {
    context
        .links()
        .find(id)
        .ifPresent(link -> {
          link.setWritable(true);
          if (link.state() instanceof Link.State.Open open) {
            context.links().findPeer(open.peerId()).ifPresent(sender::flush);
          }
        });
  }

  /** See {@link dev.hearsay.domain.port.CommListener#linkDown}. */
  public void linkDown(LinkId id, LinkEnd cause, String detail, Now now) {
    context.links().find(id).ifPresent(link -> closing.linkDown(link, cause, detail, now));
  }

  /** See {@link dev.hearsay.domain.port.CommListener#pinged}. */
  public void pinged(long token, boolean answered, String detail, Now now) {
    probes.pinged(token, answered, now);
  }

  /** A job that was submitted to the offload is done. */
  public void jobDone(ConnectionJobResult result, Now now) {
    switch (result) {
      case ConnectionJobResult.HandshakeSigned(var key, var message) ->
          handshakes.signed(key, message, now);
      case ConnectionJobResult.HandshakeSigningFailed(var key, String detail) ->
          handshakes.signingFailed(key, detail, now);
      case ConnectionJobResult.HandshakeVerified(var id, var verified) ->
          context.links().find(id).ifPresent(link -> handshakes.verified(link, verified, now));
    }
  }

  /** A timer is due. */
  public void timer(ConnectionTimer timer, Now now) {
    LinkTable links = context.links();
    switch (timer) {
      case ConnectionTimer.DialTimeout(var id) ->
          links
              .find(id)
              .filter(link -> link.state() instanceof Link.State.Dialling)
              .ifPresent(link -> closing.abort(link, "the dial did not end in time", now));
      case ConnectionTimer.HandshakeTimeout(var id) ->
          links.find(id).ifPresent(link -> handshakes.timeout(link, now));
      case ConnectionTimer.CloseTimeout(var id) ->
          links.find(id).ifPresent(link -> closing.closeTimeout(link, now));
      case ConnectionTimer.DuplicateLinkTimeout(var peer) -> opening.closeDuplicate(peer, now);
      case ConnectionTimer.RedialDue due -> dialer.redialDue(due, now);
      case ConnectionTimer.AckTimeout(long nonce, var peer) ->
          acks.complete(nonce, peer, "timed out", now);
    }
  }
}
