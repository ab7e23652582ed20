// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.ConnectionTimer.DuplicateLinkTimeout;
import dev.hearsay.domain.connection.Link.Purpose;
import dev.hearsay.domain.event.GossipEvent.LinkOpened;
import dev.hearsay.domain.handshake.HandshakeResult.Accepted;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Optional;

/**
 * The component that opens a link after its handshake, provided that this node wants to be
 * connected to the authenticated peer. It also resolves duplicate links.
 *
 * <p>Two peers that dial each other simultaneously end up with two links. A Fabric peer then closes
 * one of them automatically. If both are still open after the grace period, the side with the
 * higher PKI-ID closes the link that it dialed. This node never closes an inbound link for being a
 * duplicate, because a Fabric peer at the other end would then lose messages and presume that this
 * node is dead (comm §11). A link that has carried a large message stays open too, because the rest
 * of the message may need longer than a closing link is given.
 */
final class LinkOpener {

  private final ConnectionContext context;
  private final Dialer dialer;
  private final EndpointProbes probes;
  private final MessageSender sender;
  private final LinkCloser closing;
  private final SelfDials selfDials;

  LinkOpener(
      ConnectionContext context,
      Dialer dialer,
      EndpointProbes probes,
      MessageSender sender,
      LinkCloser closing) {
    this.context = context;
    this.dialer = dialer;
    this.probes = probes;
    this.sender = sender;
    this.closing = closing;
    this.selfDials = new SelfDials(context);
  }

  /**
   * Handles a link once its peer has been authenticated and this node's handshake has been sent.
   */
  void accepted(Link link, LinkInfo info, Accepted accepted, Now now) {
    ValidatedIdentity peer = accepted.peer();
    boolean self = context.isSelf(peer.pkiId());
    if (self && !accepted.probe() && link.purpose() instanceof Purpose.Dial dial) {
      selfDials.foundOwnIdentity(link, dial.endpoint());
    }
    switch (link.purpose()) {
      case Purpose.Inbound _ when accepted.probe() -> handleInboundProbe(link, peer, now);
      case Purpose _ when self -> closing.reject(link, Rejection.SELF_CONNECTION, "", now);
      case Purpose.Inbound _ -> open(link, info, accepted, now);
      case Purpose.Dial _ when accepted.probe() ->
          closing.reject(link, Rejection.HANDSHAKE_EXPECTED, "responded with a probe", now);
      case Purpose.Identify dial -> identified(link, dial, peer, now);
      case Purpose.Connect dial -> connected(link, dial, info, accepted, now);
    }
  }

  /** Closes a link from a peer that only wanted to learn this node's identity. */
  private void handleInboundProbe(Link link, ValidatedIdentity peer, Now now) {
    closing.discard(link);
    if (!context.isSelf(peer.pkiId())) {
      context.listener().proved(peer, now);
    }
  }

  private void identified(Link link, Purpose.Identify dial, ValidatedIdentity peer, Now now) {
    if (link.isDown()) {
      context.links().remove(link);
    } else {
      closing.discard(link);
    }
    probes.identified(dial, peer, now);
  }

  /**
   * Completes an outbound connection. The peer at the dialed endpoint may have a new identity. The
   * new identity is accepted in place of the expected one if both belong to the same organization.
   */
  private void connected(
      Link link, Purpose.Connect dial, LinkInfo info, Accepted accepted, Now now) {
    ValidatedIdentity actual = accepted.peer();
    if (actual.pkiId().equals(dial.peer())) {
      dialer.succeeded(dial);
      openOutbound(link, info, accepted, now);
    } else if (context.orgOf(dial.peer()).filter(actual.org()::equals).isPresent()) {
      dialer.succeeded(dial);
      context
          .links()
          .findPeer(dial.peer())
          .ifPresent(expected ->
              dialer.abandon(expected, "a different peer responded at " + dial.endpoint(), now));
      openOutbound(link, info, accepted, now);
      context.listener().identitySwitched(dial.peer(), actual, now);
    } else {
      String detail = actual.pkiId() + " of " + actual.org() + " instead of " + dial.peer();
      closing.reject(link, Rejection.UNEXPECTED_PEER, detail, now);
    }
  }

  /** Opens a link that this node dialed, unless there is already an outbound link to that peer. */
  private void openOutbound(Link link, LinkInfo info, Accepted accepted, Now now) {
    PkiId id = accepted.peer().pkiId();
    if (context.links().findPeer(id).flatMap(Peer::outboundLink).isPresent()) {
      // This is no rejection: after a renewal, this node may dial both identities of one peer.
      closing.discard(link);
    } else {
      open(link, info, accepted, now);
    }
  }

  private void open(Link link, LinkInfo info, Accepted accepted, Now now) {
    ValidatedIdentity identity = accepted.peer();
    ConnectionInfo connection =
        new ConnectionInfo(link.id(), identity, accepted.proof(), info.remoteAddress());
    Peer peer = context.links().getOrCreatePeer(identity.pkiId(), now);
    context.links().open(link, new Link.State.Open(connection, now.elapsedNanos()));
    peer.add(link);
    dialer.onLinkOpened(peer);
    context.emit(new LinkOpened(link.id(), peer.id(), identity.org(), info.remoteAddress()));
    limitLinks(peer, now);
    context.listener().proved(identity, now);
    sender.flush(peer);
    context.requestMore(link);
  }

  // ---- Duplicate links ----

  /**
   * Closes the oldest inbound link of a peer that has too many inbound links. The oldest link is
   * the most likely to be dead, because the peer has since opened others.
   */
  private void limitLinks(Peer peer, Now now) {
    List<Link> inbound = peer.openInboundLinks();
    if (inbound.size() > context.settings().links().inboundPerPeer()) {
      closing.rejectOpenLink(
          inbound.getFirst(), Rejection.TOO_MANY_LINKS, "closing the oldest link", now);
    }
    if (!inbound.isEmpty() && peer.outboundLink().filter(Link::isOpen).isPresent()) {
      context.schedule(context.settings().grace(), new DuplicateLinkTimeout(peer.id()));
    }
  }

  /**
   * Resolves duplicate links when their grace period ends. Links that opened later have their own
   * grace period.
   */
  void closeDuplicate(PkiId id, Now now) {
    if (context.self().pkiId().compareTo(id) > 0) {
      context.links().findPeer(id).ifPresent(peer -> closeDuplicate(peer, now));
    }
  }

  private void closeDuplicate(Peer peer, Now now) {
    Optional<Link> own = peer.outboundLink().filter(link -> isPastGracePeriod(link, now));
    if (own.isPresent()
        && !own.get().hasCarriedLargeMessage()
        && peer.openInboundLinks().stream().anyMatch(link -> isPastGracePeriod(link, now))) {
      closing.close(own.get(), true);
      sender.flush(peer);
    }
  }

  private boolean isPastGracePeriod(Link link, Now now) {
    return link.state() instanceof Link.State.Open open
        && now.hasPassed(context.settings().grace(), open.sinceNanos());
  }
}
