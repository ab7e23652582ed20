// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.ConnectionTimer.AckTimeout;
import dev.hearsay.domain.connection.SendQueues.QueuedMessage;
import dev.hearsay.domain.event.GossipEvent.MessageSent;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The component that sends messages to peers. A message is written to the newest open link. If that
 * link is busy, or if the peer is still being dialed, the message waits in the peer's {@link
 * SendQueues}. Every message passes through the {@link EnvelopeFilter} first.
 *
 * <p>A block that is still being sent to a peer is not queued for that peer again.
 */
final class MessageSender {

  /**
   * A timer cannot be canceled, so it uses memory until it fires, however early the acknowledgment
   * arrives. A longer timeout therefore takes several timers.
   */
  private static final Duration MAX_ACK_TIMER = Duration.ofSeconds(3);

  private final ConnectionContext context;
  private final Dialer dialer;
  private final PendingAcks acks;
  private final EnvelopeFilter filter;
  private final Randomness nonces;

  MessageSender(ConnectionContext context, Dialer dialer, PendingAcks acks) {
    this.context = context;
    this.dialer = dialer;
    this.acks = acks;
    this.filter = new EnvelopeFilter(context);
    this.nonces = context.ports().randomness().fork("ack-nonces");
  }

  /**
   * Sends an unsigned message to a peer, dialing the peer if there is no link. Dropped messages are
   * counted.
   *
   * @return the reason why the message was dropped, or empty if it was sent or queued
   */
  Optional<Rejection> send(PeerAddress target, GossipMessage message, Now now) {
    Optional<Rejection> dropped = send(target, filter.encode(message, target.peer()), now);
    if (asksForSeveralBlocks(message.content())) {
      context.links().findPeer(target.peer()).ifPresent(Peer::askedForSeveralBlocks);
    }
    return dropped;
  }

  private static boolean asksForSeveralBlocks(Content content) {
    return switch (content) {
      case Content.RemoteStateRequest range -> range.first() != range.last();
      case Content.DataRequest pull -> pull.type() == PullType.BLOCK && pull.digests().size() > 1;
      default -> false;
    };
  }

  /**
   * Sends an already encoded message to a peer. Apart from the encoding, this works like the
   * overload that takes an unsigned message.
   */
  Optional<Rejection> send(PeerAddress target, Envelope encoded, Lane lane, Now now) {
    return send(target, filter.apply(encoded, lane, target.peer()), now);
  }

  private Optional<Rejection> send(PeerAddress target, QueuedMessage message, Now now) {
    if (target.peer().isNone()) {
      throw new IllegalArgumentException(
          "no PKI-ID for '" + target.endpoint() + "': identify the endpoint first");
    }
    if (context.isSelf(target.peer())) {
      context.countRejection(
          Rejection.SELF_CONNECTION, target.peer().toString(), "a message addressed to this node");
      return Optional.of(Rejection.SELF_CONNECTION);
    }
    Peer peer = context.links().getOrCreatePeer(target.peer(), now);
    peer.setEndpoint(target.endpoint());
    Optional<String> failure = dialer.ensureDialed(peer, now);
    if (failure.isPresent()) {
      context.links().removeIfIdle(peer);
      drop(peer.id(), message.lane(), failure.get());
      context.reportDisconnected(peer.id());
      return Optional.of(Rejection.UNREACHABLE);
    }
    return enqueue(peer, message, false) ? Optional.empty() : Optional.of(Rejection.LANE_FULL);
  }

  /**
   * Sends an unsigned response on the link that the request arrived on, or through the send queues
   * if that link is busy or closed. Never dials.
   */
  void respond(ConnectionInfo to, GossipMessage message) {
    respond(to, filter.encode(message, to.peer().pkiId()));
  }

  /**
   * Sends an already encoded response. Apart from the encoding, this works like the overload that
   * takes an unsigned message.
   */
  void respond(ConnectionInfo to, Envelope encoded, Lane lane) {
    respond(to, filter.apply(encoded, lane, to.peer().pkiId()));
  }

  private void respond(ConnectionInfo to, QueuedMessage message) {
    PkiId id = to.peer().pkiId();
    Optional<Peer> peer = context.links().findPeer(id).filter(Peer::isConnected);
    Optional<Link> sameLink = context.links().find(to.link()).filter(MessageSender::canWrite);
    if (peer.isEmpty()) {
      drop(id, message.lane(), "the link that carried the request has closed");
    } else if (sameLink.isPresent()) {
      write(sameLink.get(), id, message);
    } else {
      enqueue(peer.get(), message, true);
    }
  }

  private void drop(PkiId peer, Lane lane, String detail) {
    SendQueues.countDrop(context.ports().metrics(), peer, lane, Rejection.UNREACHABLE, detail);
  }

  private boolean enqueue(Peer peer, QueuedMessage message, boolean isResponse) {
    boolean mustWait = peer.newestLink().filter(MessageSender::canWrite).isEmpty();
    List<BlockId> blocks = mustWait ? blocksIn(message) : List.of();
    if (!blocks.isEmpty() && blocks.stream().allMatch(block -> isSending(peer, block))) {
      return true;
    }
    // Every empty queue accepts one message, and an application can address any number of peers.
    if (message.lane() == Lane.BLOCKS
        && !peer.isConnected()
        && context.links().queued().isFarAboveLimit()) {
      SendQueues.countDrop(
          context.ports().metrics(),
          peer.id(),
          Lane.BLOCKS,
          Rejection.LANE_FULL,
          "too many bytes are queued");
      return false;
    }
    QueuedMessage described = new QueuedMessage(message.lane(), message.envelope(), blocks);
    boolean accepted = peer.sendQueues().offer(described, isResponse);
    flush(peer);
    return accepted;
  }

  private List<BlockId> blocksIn(QueuedMessage message) {
    return message.lane() == Lane.BLOCKS && message.blocks().isEmpty()
        ? BlockMessages.blocksIn(context.ports().codec(), message.envelope())
        : message.blocks();
  }

  /** Returns whether a block is queued for a peer or is being written to one of its links. */
  static boolean isSending(Peer peer, BlockId block) {
    return peer.sendQueues().holds(block)
        || peer.openLinks().stream().anyMatch(link -> link.isSending(block));
  }

  /** Writes queued messages to a peer's newest link until the transport stops accepting them. */
  void flush(Peer peer) {
    peer.newestLink()
        .ifPresent(link -> {
          while (canWrite(link) && !peer.sendQueues().isEmpty()) {
            peer.sendQueues().poll().ifPresent(next -> write(link, peer.id(), next));
          }
        });
  }

  private static boolean canWrite(Link link) {
    return link.isOpen() && link.isWritable();
  }

  private void write(Link link, PkiId peer, QueuedMessage message) {
    if (!context.comm().write(link.id(), message.envelope())) {
      link.markSaturated(message.envelope().weight(), blocksIn(message));
    }
    context.emit(new MessageSent(peer, message.lane(), message.envelope().weight()));
  }

  // ---- Acknowledgments ----

  /** Sends a message with a fresh nonce and tracks it until it is acknowledged. */
  void sendAcked(PeerAddress target, long token, GossipMessage message, Duration timeout, Now now) {
    PkiId peer = target.peer();
    if (acks.isFull()) {
      context.countRejection(Rejection.TOO_MANY_PENDING_ACKS, peer.toString(), "");
      context.listener().acknowledged(token, peer, "too many pending acknowledgments", now);
      return;
    }
    long nonce = newNonce(peer);
    acks.add(nonce, peer, token, timeout, now);
    scheduleCheck(new AckTimeout(nonce, peer), timeout);
    GossipMessage numbered =
        new GossipMessage(nonce, message.channel(), message.tag(), message.content());
    send(target, numbered, now)
        .ifPresent(reason -> acks.complete(nonce, peer, "not sent: " + reason, now));
  }

  /** Fails a pending message if its deadline has passed, and otherwise checks it again later. */
  void checkAck(AckTimeout timer, Now now) {
    Duration left = acks.timeLeft(timer.nonce(), timer.peer(), now);
    if (left.isPositive()) {
      scheduleCheck(timer, left);
    } else {
      acks.complete(timer.nonce(), timer.peer(), "timed out", now);
    }
  }

  private void scheduleCheck(AckTimeout timer, Duration left) {
    context.schedule(left.compareTo(MAX_ACK_TIMER) < 0 ? left : MAX_ACK_TIMER, timer);
  }

  private long newNonce(PkiId peer) {
    long nonce = nonces.nextLong();
    while (acks.contains(nonce, peer)) {
      nonce = nonces.nextLong();
    }
    return nonce;
  }

  /**
   * Acknowledges a message.
   *
   * @param error the reason why processing the message failed; empty on success
   */
  void acknowledge(ReceivedMessage message, String error) {
    long nonce = message.signed().message().nonce();
    Content ack = new Content.Acknowledgement(error);
    respond(message.from(), new GossipMessage(nonce, ChannelId.NONE, Tag.UNDEFINED, ack));
  }
}
