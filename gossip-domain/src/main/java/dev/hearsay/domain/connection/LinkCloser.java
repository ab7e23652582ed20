// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.ConnectionTimer.CloseTimeout;
import dev.hearsay.domain.connection.Link.Purpose;
import dev.hearsay.domain.event.GossipEvent.LinkClosed;
import dev.hearsay.domain.handshake.HandshakeResult.Rejected;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.EnumText;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The component that closes links. It also cleans up when the peer or the transport has closed a
 * link.
 *
 * <p>A link is either aborted immediately or closed gracefully. In a graceful close, this node
 * finishes sending and then waits for the peer to do the same. The wait is limited to the grace
 * period.
 */
final class LinkCloser {
  /**
   * The limit on incomplete responses, as a multiple of {@code readAheadBytes}, which follows the
   * heap size.
   */
  private static final long RESPONSE_BYTES_FACTOR = 32;

  private static final long MAX_RESPONSE_BYTES = 256 << 20;

  private final ConnectionContext context;
  private final Dialer dialer;
  private final EndpointProbes probes;
  private final MessageSender sender;

  LinkCloser(
      ConnectionContext context, Dialer dialer, EndpointProbes probes, MessageSender sender) {
    this.context = context;
    this.dialer = dialer;
    this.probes = probes;
    this.sender = sender;
  }

  // ---- Links that never opened ----

  /**
   * Aborts a link because of something the peer sent. The peer is told {@code reason}, but {@code
   * detail} is only reported locally.
   */
  void reject(Link link, Rejection reason, String detail, Now now) {
    context.countRejection(reason, link.address(), detail);
    if (!link.isDown()) {
      context.comm().abort(link.id(), reason.name());
    }
    handshakeFailed(link, false, reason, detail, now);
  }

  /** Aborts a link for a reason that is not the peer's fault. */
  void abort(Link link, String reason, Now now) {
    context.comm().abort(link.id(), reason);
    handshakeFailed(link, false, Rejection.UNREACHABLE, reason, now);
  }

  /** Silently aborts a link if it is not open yet. */
  void abortPending(Link link, String reason) {
    if (link.handshakeInfo().isPresent() || link.state() instanceof Link.State.Dialing) {
      context.comm().abort(link.id(), reason);
      context.links().remove(link);
    }
  }

  /** Gracefully closes a link that is not needed after its handshake. */
  void discard(Link link) {
    link.setState(new Link.State.Discarded());
    finish(link);
  }

  private void handshakeFailed(
      Link link, boolean answered, Rejection reason, String detail, Now now) {
    context.links().remove(link);
    switch (link.purpose()) {
      case Purpose.Inbound _ -> {}
      case Purpose.Connect dial -> dialer.failed(dial, answered, reason.explained(detail), now);
      case Purpose.Identify dial -> probes.identifyFailed(dial, reason, detail, now);
    }
  }

  // ---- Open links ----

  /** Aborts an open link because of something the peer sent. */
  void rejectOpenLink(Link link, Rejection reason, String detail, Now now) {
    if (link.state() instanceof Link.State.Open open) {
      context.countRejection(reason, open.peerId().toString(), detail);
      context.comm().abort(link.id(), reason.name());
      closed(link, open.connection(), LinkEnd.CLOSED_HERE, reason.name(), now);
    }
  }

  /**
   * Aborts the largest of several incomplete responses if they use too much memory together. A
   * Fabric peer does not limit the size of a response, and a transport cannot skip a message. The
   * next request asks for fewer blocks, and the peer is exempt until it is asked for several again.
   */
  void limitIncompleteResponses(Now now) {
    ToLongFunction<Link> size = link -> link.progress().incompleteBytes();
    Map<Link, Peer> responses = new LinkedHashMap<>();
    for (Transfer transfer : context.links().transfers()) {
      context
          .links()
          .findPeer(transfer.peer())
          .filter(Peer::wasAskedForSeveralBlocks)
          .ifPresent(peer -> peer.openLinks().forEach(link -> responses.put(link, peer)));
    }
    responses.keySet().removeIf(link -> size.applyAsLong(link) == 0);
    long bytes = responses.keySet().stream().mapToLong(size).sum();
    long share = RESPONSE_BYTES_FACTOR * context.settings().links().readAheadBytes();
    if (responses.size() > 1 && bytes > Math.min(share, MAX_RESPONSE_BYTES)) {
      Link largest = Collections.max(responses.keySet(), Comparator.comparingLong(size));
      Objects.requireNonNull(responses.get(largest)).pollAskedForSeveralBlocks();
      rejectOpenLink(largest, Rejection.OVERLOADED, "too many bytes of incomplete responses", now);
    }
  }

  /**
   * Gracefully closes an open link.
   *
   * @param reading whether to keep handling incoming messages
   */
  void close(Link link, boolean reading) {
    if (link.state() instanceof Link.State.Open open) {
      context.links().close(link, new Link.State.Closing(open.connection(), reading));
      context.links().findPeer(open.peerId()).ifPresent(peer -> peer.stopUsing(link));
      finish(link);
    }
  }

  /** Gracefully closes all links to a peer and stops handling its messages. */
  void closeAll(Peer peer) {
    peer.openLinks().forEach(link -> close(link, false));
    peer.outboundLink()
        .ifPresent(own -> {
          if (own.state() instanceof Link.State.Closing closing) {
            own.setState(new Link.State.Closing(closing.connection(), false));
          }
        });
  }

  private void finish(Link link) {
    context.schedule(context.settings().grace(), new CloseTimeout(link.id()));
    context.comm().finish(link.id());
  }

  /** Aborts a link if this node has closed its side and the peer has not done the same in time. */
  void closeTimeout(Link link, Now now) {
    if (link.state() instanceof Link.State.Closing
        || link.state() instanceof Link.State.Discarded) {
      context.comm().abort(link.id(), "ended");
      linkDown(link, LinkEnd.CLOSED_HERE, "timed out while closing", now);
    }
  }

  // ---- Links that are down ----

  /** Handles a link that has gone down or could not be established. */
  void linkDown(Link link, LinkEnd cause, String detail, Now now) {
    boolean identify = link.purpose() instanceof Purpose.Identify;
    switch (link.state()) {
      case Link.State.Open open -> {
        if (cause == LinkEnd.GARBAGE) {
          context.countRejection(Rejection.MALFORMED_MESSAGE, open.peerId().toString(), detail);
        } else if (cause == LinkEnd.OVERSIZED && !mayBeSeveralBlocks(open.peerId())) {
          context.countRejection(Rejection.OVERSIZED_MESSAGE, open.peerId().toString(), detail);
          context.listener().sentOversized(open.peerId());
        }
        closed(link, open.connection(), cause, textOf(cause, detail), now);
      }
      case Link.State.Closing(var connection, var _) ->
          closed(link, connection, LinkEnd.CLOSED_HERE, "closed by this node", now);
      case Link.State.Discarded _ -> context.links().remove(link);
      case Link.State.HandshakeDecided(var _, Rejected rejected) -> {
        link.down();
        reject(link, rejected.reason(), rejected.detail(), now);
      }
      // The peer may close the link right after sending its handshake. The handshake alone is
      // enough to identify the peer.
      case Link.State.VerifyingHandshake _ when identify -> link.down();
      case Link.State.HandshakeDecided _ when identify -> link.down();
      case Link.State.Dialing _ -> failed(link, false, cause, detail, now);
      case Link.State.AwaitingHandshake _ -> failed(link, true, cause, detail, now);
      case Link.State.VerifyingHandshake _ -> failed(link, true, cause, detail, now);
      case Link.State.HandshakeDecided _ -> failed(link, true, cause, detail, now);
    }
  }

  /**
   * Returns whether an oversized message may be a response with several blocks, whose total size a
   * Fabric peer does not limit. That is no fault: the next request asks for fewer blocks. A block
   * that is too large by itself is counted when it is requested alone.
   */
  private boolean mayBeSeveralBlocks(PkiId peer) {
    return context.links().findPeer(peer).map(Peer::pollAskedForSeveralBlocks).orElse(false);
  }

  private void failed(Link link, boolean established, LinkEnd cause, String detail, Now now) {
    Optional<Rejection> rejection = rejectionOf(cause);
    rejection.ifPresent(reason -> context.countRejection(reason, link.address(), detail));
    if (!established) {
      context.countIfCertificateWasRefused(link.address(), detail);
    }
    handshakeFailed(
        link,
        established && rejection.isEmpty(),
        rejection.orElse(Rejection.UNREACHABLE),
        textOf(cause, detail),
        now);
  }

  private static Optional<Rejection> rejectionOf(LinkEnd cause) {
    return switch (cause) {
      case GARBAGE -> Optional.of(Rejection.MALFORMED_MESSAGE);
      case OVERSIZED -> Optional.of(Rejection.OVERSIZED_MESSAGE);
      case DIAL_FAILED, COMPLETED, FAILED, CLOSED_HERE -> Optional.empty();
    };
  }

  private static String textOf(LinkEnd cause, String detail) {
    return Rejections.describe(EnumText.of(cause), detail);
  }

  /** Removes a link that was open, and redials the peer if necessary. */
  private void closed(Link link, ConnectionInfo connection, LinkEnd end, String cause, Now now) {
    PkiId id = connection.peer().pkiId();
    Peer peer = context.links().getOrCreatePeer(id, now);
    Link.State last = link.state();
    context.links().remove(link);
    peer.remove(link);
    context.emit(new LinkClosed(link.id(), id, cause));
    sender.flush(peer);
    if (last instanceof Link.State.Open open && !peer.isConnected()) {
      Duration age = now.since(open.sinceNanos());
      dialer.onDisconnected(peer, end, age, now);
    } else {
      dialer.onOutboundLinkClosed(peer, now);
    }
    context.links().removeIfIdle(peer);
  }
}
