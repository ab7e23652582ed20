// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent.MessageReceived;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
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
 * A node's connections to its peers. Callers address peers, and this class decides which link to
 * send a message on and whether the peer must be dialed first.
 *
 * <p>Confined to the node loop. No method blocks: {@link dev.hearsay.domain.port.Comm} performs the
 * I/O, and {@link dev.hearsay.domain.port.Offload} signs and verifies handshakes. The {@link
 * ConnectionListener} is invoked from within these methods and may call back into this class.
 * Behavior is deterministic: the same calls produce the same effects in the same order.
 *
 * <p>Internal endpoints are never sent to peers in other organizations, regardless of what a caller
 * passes in.
 *
 * <p>There are limits on total links, links per peer, pending handshakes, running and queued dials,
 * queued messages, messages received but not yet handled, and pending acknowledgments. Delivery is
 * not guaranteed. Dropped messages are counted, and {@link #sendAcked} reports whether the peer
 * received a message.
 */
@InternalApi
public final class Connections {

  private final ConnectionContext context;
  private final PendingAcks acks;
  private final Dialer dialer;
  private final MessageSender sender;
  private final EndpointProbes probes;
  private final LinkCloser closing;
  private final LinkOpener opening;
  private final Handshakes handshakes;
  private boolean stopped;

  /**
   * Creates an instance with no links. The transport may be started before or after this call.
   *
   * @param self this node's identity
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
    opening = new LinkOpener(context, dialer, probes, sender, closing);
    handshakes = new Handshakes(context, opening, closing);
  }

  // ---- Calls from other components ----

  /**
   * Sends an unsigned message to a peer on the most recently established link. If there is no link,
   * the peer is dialed and the message is queued. The message is dropped if the peer cannot be
   * dialed or was recently unreachable.
   *
   * @throws IllegalArgumentException if the target has no PKI-ID; use {@link #identify} to find the
   *     PKI-ID
   */
  public void send(PeerAddress target, GossipMessage message, Now now) {
    sender.send(target, message, now);
  }

  /**
   * Sends an already encoded message to a peer. Apart from the encoding, this works like the
   * overload that takes an unsigned message.
   */
  public void send(PeerAddress target, Envelope envelope, Lane lane, Now now) {
    sender.send(target, envelope, lane, now);
  }

  /**
   * Sends an unsigned response on the link that the request arrived on, or on another link to the
   * same peer if necessary. This method never dials, so the response is dropped if there is no
   * link.
   */
  public void respond(ConnectionInfo to, GossipMessage message, Now now) {
    sender.respond(to, message);
  }

  /**
   * Sends an already encoded response, preferably on the link that the request arrived on. This
   * method never dials.
   */
  public void respond(ConnectionInfo to, Envelope envelope, Lane lane, Now now) {
    sender.respond(to, envelope, lane);
  }

  /**
   * Sends a message that the peer must acknowledge. The outcome is reported to {@link
   * ConnectionListener#acknowledged} exactly once, possibly before this method returns.
   *
   * @param token an identifier for the message, which is passed back with the outcome
   * @param message the message, which is sent unsigned and with its nonce replaced by a random one
   * @param timeout how long to wait for the acknowledgment, including any time spent dialing
   * @throws IllegalArgumentException if the target has no PKI-ID
   */
  public void sendAcked(
      PeerAddress target, long token, GossipMessage message, Duration timeout, Now now) {
    sender.sendAcked(target, token, message, timeout, now);
  }

  /**
   * Acknowledges a message.
   *
   * @param error the reason why processing the message failed; empty on success
   */
  public void acknowledge(ReceivedMessage message, String error, Now now) {
    sender.acknowledge(message, error);
  }

  /** Counts a response as the successful acknowledgment of the message with the same nonce. */
  public void takeAsAcknowledgment(ReceivedMessage response, Now now) {
    acks.complete(response.signed().message().nonce(), response.from().peer().pkiId(), "", now);
  }

  /** Returns whether fewer than half of the allowed acknowledgments are pending. */
  public boolean hasRoomForAcks() {
    return acks.isBelowHalf();
  }

  /**
   * Closes all links to a peer, stops handling its messages, and drops the messages queued for it.
   * The peer may reconnect, and callers may send to it again.
   */
  public void disconnect(PkiId id, String reason, Now now) {
    context.links().findPeer(id).ifPresent(peer -> disconnect(peer, reason, now));
  }

  private void disconnect(Peer peer, String reason, Now now) {
    closing.closeAll(peer);
    dialer.abandon(peer, reason, now);
  }

  /**
   * Checks whether a peer is listening at an endpoint. The result is reported to {@link
   * ConnectionListener#probed}. Calls made while the check is in progress share a single result.
   */
  public void probe(Endpoint endpoint, Now now) {
    if (!stopped) {
      probes.ping(endpoint, now);
    }
  }

  /**
   * Determines which peer is listening at an endpoint. The result is reported to {@link
   * ConnectionListener#identified} or {@link ConnectionListener#identifyFailed}, possibly before
   * this method returns. Calls made while the attempt is in progress share a single result.
   */
  public void identify(Endpoint endpoint, Now now) {
    if (!stopped) {
      probes.identify(endpoint, now);
    }
  }

  /**
   * Forces every handshake that is currently being verified to be verified again. Call this when an
   * identity or a CA is no longer trusted.
   */
  public void invalidatePendingHandshakes() {
    handshakes.invalidatePending();
  }

  /**
   * Closes all links and stops accepting and dialing new ones. Queued messages are dropped, pending
   * acknowledgments fail, and probes in progress never report a result. Subsequent calls have no
   * effect.
   */
  public void stop(Now now) {
    if (stopped) {
      return;
    }
    stopped = true;
    String reason = "this node is stopping";
    dialer.stop();
    probes.stop();
    context.links().peers().forEach(peer -> disconnect(peer, reason, now));
    acks.completeAll(reason, now);
    context.links().all().forEach(link -> closing.abortPending(link, reason));
  }

  // ---- State ----

  /** Returns whether there is an open link to a peer. */
  public boolean isConnected(PkiId peer) {
    return context.links().findPeer(peer).filter(Peer::isConnected).isPresent();
  }

  /** Returns whether a peer has an open link or is being dialed. */
  public boolean isWithinReach(PkiId peer) {
    return context.links().findPeer(peer).filter(Peer::isWithinReach).isPresent();
  }

  /** Returns whether a block is already on its way to a peer. See {@link Messenger#isSending}. */
  public boolean isSending(PkiId peer, BlockId block) {
    return context
        .links()
        .findPeer(peer)
        .filter(to -> MessageSender.isSending(to, block) || to.sendQueues().isCongestedWith(block))
        .isPresent();
  }

  /** Returns whether a peer's block queue is less than half full. */
  public boolean hasRoomForBlocks(PkiId peer) {
    return context
        .links()
        .findPeer(peer)
        .map(to -> to.sendQueues().hasRoomForBlocks())
        .orElse(true);
  }

  /** Returns whether a peer's queues of acknowledgments and responses are less than half full. */
  public boolean hasRoomForResponses(PkiId peer) {
    return context
        .links()
        .findPeer(peer)
        .map(to -> to.sendQueues().hasRoomForResponses())
        .orElse(true);
  }

  /** Returns the transfers of large messages to this node. See {@link Messenger#transfers}. */
  public List<Transfer> transfers() {
    return context.links().transfers();
  }

  /** Returns the number of open links. */
  public int links() {
    return context.links().openLinks();
  }

  /** Limits the memory of all block queues, in which the copies of a message count only once. */
  public void limitQueuedBlocks(long maxBytes) {
    context.links().queued().limit(maxBytes);
  }

  /** Lengthens the queues of StateInfos, if they are too short for this many channels. */
  public void makeRoomFor(int channels) {
    context.links().queued().makeRoomFor(channels);
  }

  /** Returns the number of bytes queued in a lane across all peers. Runs in constant time. */
  public long backlog(Lane lane) {
    return context.links().queued().bytes(lane);
  }

  /** Returns the size in bytes of the queued messages that contain whole blocks of a channel. */
  public long backlog(ChannelId channel) {
    return context.links().queued().bytes(channel);
  }

  /**
   * Returns the total size in bytes of all queued blocks, plus the size of any message that is
   * still being sent and has made its link unwritable.
   */
  public long unsentBytes() {
    return backlog(Lane.BLOCKS) + context.links().all().stream().mapToLong(Link::unsentBytes).sum();
  }

  /** Returns the number of queued messages that contain whole blocks of a channel. */
  public int backlogCount(ChannelId channel) {
    return context.links().queued().messages(channel);
  }

  /**
   * Returns whether messages are queued for a peer that is connected, or whose last dial did not
   * fail.
   */
  public boolean hasMessagesForReachablePeers() {
    return context.links().peers().stream()
        .anyMatch(peer -> !peer.sendQueues().isEmpty() && peer.failures() == 0);
  }

  /** Returns the links that this node has finished, and whose end it is waiting for. */
  public List<LinkId> closingLinks() {
    return context.links().all().stream()
        .filter(link -> link.state() instanceof Link.State.Closing)
        .map(Link::id)
        .toList();
  }

  /** Returns the number of messages queued for each peer, omitting peers that have none. */
  public Map<PkiId, Integer> queuedMessages() {
    Map<PkiId, Integer> queued = new LinkedHashMap<>();
    for (Peer peer : context.links().peers()) {
      if (!peer.sendQueues().isEmpty()) {
        queued.put(peer.id(), peer.sendQueues().size());
      }
    }
    return queued;
  }

  /** Returns the current usage of each limited resource. */
  public List<ResourceUsage> usages() {
    LinkTable links = context.links();
    ConnectionSettings settings = context.settings();
    return List.of(
        new ResourceUsage(
            "pending handshakes", links.pendingHandshakes(), settings.links().pendingHandshakes()),
        new ResourceUsage(
            "messages in a send queue",
            links.longestQueue(),
            links.queued().maxMessages(Lane.STATE_INFO, settings.lanes())),
        acks.usage());
  }

  // ---- Inputs from the node loop: transport, offload and timers ----

  /** Handles a newly established link. See {@link dev.hearsay.domain.port.CommListener#linkUp}. */
  public void linkUp(LinkId id, LinkInfo info, Now now) {
    if (id.isInbound() && !stopped) {
      accept(id, info, now);
    } else {
      context
          .links()
          .find(id)
          .ifPresentOrElse(
              link -> handshakes.start(link, info, now),
              () -> context.comm().abort(id, "no longer needed"));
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
   * Handles an incoming message. The message is rejected if this node has closed the link.
   *
   * @param bytes the size of the message on the wire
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
      case Link.State.Open open -> receivedFrom(link, open.connection(), message, bytes, now);
      case Link.State.Closing(var connection, boolean reading) when reading ->
          receivedFrom(link, connection, message, bytes, now);
      case Link.State.Closing(var connection, var _) ->
          rejectLate(connection.peer().pkiId().toString());
      case Link.State.Discarded _ -> rejectLate(link.address());
      // The node does not request messages in these states, so the transport does not deliver any.
      case Link.State.Dialing _ -> {}
      case Link.State.VerifyingHandshake _ -> {}
      case Link.State.HandshakeDecided _ -> {}
    }
  }

  /**
   * Handles a message from an authenticated peer, and requests more messages as the link's {@link
   * ReceiveWindow} allows.
   */
  private void receivedFrom(
      Link link, ConnectionInfo peer, Decoded<SignedMessage> message, int bytes, Now now) {
    link.receiveWindow().received();
    link.progress().complete(now);
    int weight = bytes;
    switch (message) {
      case Decoded.Value<SignedMessage>(SignedMessage signed) -> {
        weight = Math.max(bytes, signed.weight());
        Lane lane = Lane.of(signed.content());
        context.emit(new MessageReceived(peer.peer().pkiId(), lane, bytes));
        handle(new ReceivedMessage(signed, peer), now);
      }
      case Decoded.Failed<SignedMessage> failed -> reject(link, peer.peer().pkiId(), failed, now);
    }
    link.receiveWindow().handled(weight);
    context.requestMore(link);
  }

  /** Matches an acknowledgment to its message, and passes other messages to the listener. */
  private void handle(ReceivedMessage message, Now now) {
    switch (message.content()) {
      case Content.ConnEstablish _ -> {}
      case Content.Empty _ -> {}
      case Content.Acknowledgement ack -> {
        PkiId peer = message.from().peer().pkiId();
        acks.complete(message.signed().message().nonce(), peer, ack.error(), now);
      }
      case Content _ -> context.listener().received(message, now);
    }
  }

  private void reject(Link link, PkiId peer, Decoded.Failed<SignedMessage> failed, Now now) {
    Rejection reason = Rejection.of(failed.reason());
    if (failed.reason().endsStream() && link.isOpen()) {
      closing.rejectOpenLink(link, reason, failed.explanation(), now);
    } else {
      context.countRejection(reason, peer.toString(), failed.explanation());
    }
  }

  private void rejectLate(String source) {
    context.countRejection(Rejection.LINK_ENDED, source, "");
  }

  /**
   * Handles the progress of a large message. Progress counts only on an open link, whose peer is
   * authenticated.
   */
  public void receiving(LinkId id, int bytes, Now now) {
    context.links().find(id).ifPresent(link -> context.links().advance(link, bytes, now));
    closing.limitIncompleteResponses(now);
  }

  /** Resumes sending on a link that has become writable again. */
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

  /**
   * Handles a closed link or a failed dial. See {@link
   * dev.hearsay.domain.port.CommListener#linkDown}.
   */
  public void linkDown(LinkId id, LinkEnd cause, String detail, Now now) {
    context.links().find(id).ifPresent(link -> closing.linkDown(link, cause, detail, now));
  }

  /** Handles the result of a ping. See {@link dev.hearsay.domain.port.CommListener#pinged}. */
  public void pinged(long token, boolean answered, String detail, Now now) {
    probes.pinged(token, answered, detail, now);
  }

  /** Handles the result of an offloaded job. */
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

  /** Handles a timer that has fired. */
  public void timer(ConnectionTimer timer, Now now) {
    LinkTable links = context.links();
    switch (timer) {
      case ConnectionTimer.DialTimeout(var id) ->
          links
              .find(id)
              .filter(link -> link.state() instanceof Link.State.Dialing)
              .ifPresent(link -> closing.abort(link, "the dial timed out", now));
      case ConnectionTimer.HandshakeTimeout(var id) ->
          links.find(id).ifPresent(link -> handshakes.timeout(link, now));
      case ConnectionTimer.CloseTimeout(var id) ->
          links.find(id).ifPresent(link -> closing.closeTimeout(link, now));
      case ConnectionTimer.DuplicateLinkTimeout(var peer) -> opening.closeDuplicate(peer, now);
      case ConnectionTimer.Disconnected(var peer) -> context.listener().disconnected(peer, now);
      case ConnectionTimer.RedialDue due -> dialer.redialDue(due, now);
      case ConnectionTimer.AckTimeout due -> sender.checkAck(due, now);
    }
  }
}
