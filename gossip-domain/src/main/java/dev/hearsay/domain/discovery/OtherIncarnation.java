// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest alive message with this node's PKI-ID that this node did not send. It is of an earlier
 * start, or of another node that was started with the same identity.
 *
 * <p>Peers accept only the greatest incarnation of an identity: that of the process whose clock was
 * ahead at its start. If that is another one, this node goes above it, but not while the other one
 * is alive: two nodes that outbid each other would never end. Peers show both, as their membership
 * responses contain the newest message that they know of the requester.
 */
final class OtherIncarnation {

  /**
   * How often this node takes the word of others that another incarnation has ended. An earlier
   * start has one last incarnation; if there are more, another node runs at the same endpoint.
   */
  private static final int MAX_TRUSTED = 8;

  private final DiscoveryNode node;
  private final HeartbeatPublisher own;
  private @Nullable PeerTime newest;
  private int raises;

  /** When a newer message last showed that another node is alive. */
  private long heardNanos;

  private boolean heard;

  OtherIncarnation(DiscoveryNode node, HeartbeatPublisher own) {
    this.node = node;
    this.own = own;
  }

  /** Whether no message with this timestamp or a newer one is known. */
  boolean isNew(PeerTime time) {
    return newest == null || time.isAfter(newest);
  }

  /** Whether members that know the newest message reject those of this node. */
  boolean isGreater() {
    return newest != null && own.isOutdatedBy(newest);
  }

  /**
   * Takes a newer message.
   *
   * @param isDead whether a peer listed it as the last one of a dead member
   * @return one line for the log
   */
  String update(VerifiedMessage message, AliveMessage alive, boolean isDead, Now now) {
    newest = alive.time();
    Optional<Endpoint> elsewhere = findOtherEndpoint(message, alive);
    if (raises >= MAX_TRUSTED || (elsewhere.isPresent() && !isDead)) {
      heard = true;
      heardNanos = now.elapsedNanos();
      Endpoint endpoint = elsewhere.orElse(node.self().internalEndpoint());
      node.services().metrics().on(new GossipEvent.DuplicateIdentity(endpoint));
    }
    String description = describe(alive.time(), elsewhere);
    supersedeUnlessAlive(alive.time(), now);
    return description;
  }

  /** A peer shows a message again. If it is the newest one, its author may have ended. */
  void onKnown(PeerTime time, Now now) {
    if (time.equals(newest)) {
      supersedeUnlessAlive(time, now);
    }
  }

  private void supersedeUnlessAlive(PeerTime time, Now now) {
    boolean isAlive = heard && !now.hasPassed(node.settings().aliveExpirationTimeout(), heardNanos);
    if (!isAlive && own.raiseIncarnation(time, now)) {
      raises++;
    }
  }

  /** The endpoint in a message that is not this node's, if there is one. */
  private Optional<Endpoint> findOtherEndpoint(VerifiedMessage message, AliveMessage alive) {
    Endpoint external = alive.membership().externalEndpoint();
    if (!external.equals(node.self().externalEndpoint())) {
      return Optional.of(external);
    }
    return message
        .secret()
        .map(Secret::internalEndpoint)
        .filter(internal -> !internal.isNone())
        .filter(internal -> !internal.equals(node.self().internalEndpoint()));
  }

  private String describe(PeerTime time, Optional<Endpoint> elsewhere) {
    String effect =
        own.isOutdatedBy(time) ? "; peers accept only its messages until it has ended" : "";
    return elsewhere
        .map(endpoint ->
            "a node at '%s' was started with the identity of this one at '%s'%s"
                .formatted(endpoint, node.self().internalEndpoint(), effect))
        .orElse("an earlier start of this node, or another one at the same endpoint");
  }
}
