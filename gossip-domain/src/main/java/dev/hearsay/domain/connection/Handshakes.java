// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.ConnectionJobResult.HandshakeSigned;
import dev.hearsay.domain.connection.ConnectionJobResult.HandshakeSigningFailed;
import dev.hearsay.domain.connection.ConnectionJobResult.HandshakeVerified;
import dev.hearsay.domain.connection.ConnectionTimer.HandshakeTimeout;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.handshake.HandshakeKey;
import dev.hearsay.domain.handshake.HandshakeMessages;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.handshake.HandshakeVerifier;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageSigner;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The component that exchanges handshakes on new links. It sends this node's handshake, and then
 * reads and verifies one message from the peer. An accepted link is passed to {@link LinkOpener},
 * and a rejected link to {@link LinkCloser}.
 *
 * <p>Signing and verification run outside the node loop. This node's handshake is signed once per
 * {@link HandshakeKey} and then reused. Until the peer is authenticated, the only resources that a
 * link uses are one size-limited message and one timer.
 */
final class Handshakes {

  private static final int MAX_SIGNED = 16;

  private final ConnectionContext context;
  private final LinkOpener opening;
  private final LinkCloser closing;
  private final MessageSigner signer;
  private final HandshakeVerifier verifier;
  private final Map<HandshakeKey, Envelope> signed = BoundedCollections.map(MAX_SIGNED);
  private final Set<HandshakeKey> beingSigned = new LinkedHashSet<>();
  private long trustVersion;

  Handshakes(ConnectionContext context, LinkOpener opening, LinkCloser closing) {
    this.context = context;
    this.opening = opening;
    this.closing = closing;
    this.signer = new MessageSigner(context.ports().crypto(), context.ports().codec());
    this.verifier = new HandshakeVerifier(context.ports().crypto());
  }

  /** Starts the handshake on a link that the transport has established. */
  void start(Link link, LinkInfo info, Now now) {
    link.setState(new Link.State.AwaitingHandshake(info));
    if (info.secured() && info.remoteTlsHash().isEmpty()) {
      closing.reject(link, Rejection.NO_TLS_CERTIFICATE, "", now);
      return;
    }
    sendLocalHandshake(link, keyOf(link, info));
    context.comm().request(link.id(), link.receiveWindow().refill());
    scheduleTimeout(link);
  }

  private void scheduleTimeout(Link link) {
    context.schedule(context.settings().handshakeTimeout(), new HandshakeTimeout(link.id()));
  }

  private static HandshakeKey keyOf(Link link, LinkInfo info) {
    Bytes hash = info.secured() ? info.ownTlsHash() : Bytes.EMPTY;
    return new HandshakeKey(hash, link.purpose() instanceof Link.Purpose.Identify);
  }

  // ---- Sending this node's handshake ----

  private void sendLocalHandshake(Link link, HandshakeKey key) {
    Envelope own = signed.get(key);
    if (own != null) {
      link.handshakeSent();
      link.setWritable(context.comm().write(link.id(), own));
    } else if (beingSigned.add(key)) {
      GossipMessage draft = HandshakeMessages.own(context.self(), key);
      context.ports().offload().submit(MessageSigner.LANE, () -> sign(key, draft));
    }
  }

  /** Signs a handshake. Runs outside the node loop. */
  private ConnectionJobResult sign(HandshakeKey key, GossipMessage draft) {
    try {
      return new HandshakeSigned(key, signer.sign(draft, Optional.empty()));
    } catch (SigningException failure) {
      return new HandshakeSigningFailed(key, String.valueOf(failure.getMessage()));
    }
  }

  /** Sends the signed handshake on every link that is waiting for it. */
  void signed(HandshakeKey key, SignedMessage own, Now now) {
    beingSigned.remove(key);
    signed.put(key, own.envelope());
    for (Link link : context.links().all()) {
      if (awaitsLocalHandshake(link, key)) {
        sendLocalHandshake(link, key);
        if (link.state() instanceof Link.State.HandshakeDecided(var info, var result)) {
          finish(link, info, result, now);
        }
      }
    }
  }

  /**
   * Closes every link that is waiting for the handshake that could not be signed. Signing is
   * retried for the next link.
   */
  void signingFailed(HandshakeKey key, String detail, Now now) {
    beingSigned.remove(key);
    context.emit(new GossipEvent.SigningFailed(detail));
    for (Link link : context.links().all()) {
      if (awaitsLocalHandshake(link, key)) {
        closing.abort(link, "this node cannot sign its handshake", now);
      }
    }
  }

  private boolean awaitsLocalHandshake(Link link, HandshakeKey key) {
    return !link.isHandshakeSent()
        && link.handshakeInfo().filter(info -> keyOf(link, info).equals(key)).isPresent();
  }

  // ---- Verifying the peer's handshake ----

  /** Submits the peer's first message for verification. */
  void received(Link link, LinkInfo info, Decoded<SignedMessage> message, int bytes, Now now) {
    link.receiveWindow().received();
    int limit = context.settings().links().handshakeBytes();
    if (bytes > limit) {
      String detail = "the handshake has " + bytes + " bytes; the limit is " + limit;
      reject(link, info, Rejection.OVERSIZED_MESSAGE, detail, now);
      return;
    }
    switch (message) {
      case Decoded.Value<SignedMessage>(SignedMessage first) ->
          verify(link, info, first, knownAuthorOf(first), now);
      case Decoded.Failed<SignedMessage> failed ->
          reject(link, info, Rejection.of(failed.reason()), failed.explanation(), now);
    }
  }

  private Optional<ValidatedIdentity> knownAuthorOf(SignedMessage first) {
    return first.content() instanceof ConnEstablish claim && claim.pkiId().isWellFormed()
        ? context.ports().knownIdentity().apply(claim.pkiId())
        : Optional.empty();
  }

  private void verify(
      Link link, LinkInfo info, SignedMessage first, Optional<ValidatedIdentity> known, Now now) {
    link.setState(new Link.State.VerifyingHandshake(info, first, trustVersion));
    LinkId id = link.id();
    Instant wall = now.wall();
    context
        .ports()
        .offload()
        .submit(id, () -> new HandshakeVerified(id, verifier.verify(first, info, known, wall)));
  }

  /**
   * Handles a verification result. If an identity or a CA has stopped being trusted since the
   * verification began, the message is verified again. The second verification does not rely on the
   * stored identity, because that identity may no longer be trusted.
   */
  void verified(Link link, HandshakeResult result, Now now) {
    if (link.state() instanceof Link.State.VerifyingHandshake(var info, var first, long version)) {
      if (version == trustVersion) {
        decided(link, info, result, now);
      } else {
        verify(link, info, first, Optional.empty(), now);
      }
    }
  }

  /** Invalidates the results of all verifications in progress. */
  void invalidatePending() {
    trustVersion++;
  }

  private void reject(Link link, LinkInfo info, Rejection reason, String detail, Now now) {
    decided(link, info, new HandshakeResult.Rejected(reason, detail), now);
  }

  // ---- Opening or closing the link ----

  /**
   * Opens or closes the link once this node's handshake has been sent. The handshake is sent even
   * to a rejected peer, so that the peer learns who rejected it. If the handshake is not sent
   * within the handshake timeout, a rejected link is closed anyway.
   */
  private void decided(Link link, LinkInfo info, HandshakeResult result, Now now) {
    if (link.isHandshakeSent() || link.isDown()) {
      finish(link, info, result, now);
    } else {
      link.setState(new Link.State.HandshakeDecided(info, result));
      if (result instanceof HandshakeResult.Rejected) {
        scheduleTimeout(link);
      }
    }
  }

  private void finish(Link link, LinkInfo info, HandshakeResult result, Now now) {
    switch (result) {
      case HandshakeResult.Accepted accepted -> opening.accepted(link, info, accepted, now);
      case HandshakeResult.Rejected(Rejection reason, String detail) ->
          closing.reject(link, reason, detail, now);
    }
  }

  /**
   * Handles the handshake timeout: either the peer did not send anything in time, or this node's
   * handshake was not signed in time.
   */
  void timeout(Link link, Now now) {
    if (link.state() instanceof Link.State.AwaitingHandshake) {
      closing.reject(link, Rejection.HANDSHAKE_TIMEOUT, "", now);
    } else if (link.state() instanceof Link.State.HandshakeDecided(var info, var result)
        && result instanceof HandshakeResult.Rejected) {
      finish(link, info, result, now);
    }
  }
}
