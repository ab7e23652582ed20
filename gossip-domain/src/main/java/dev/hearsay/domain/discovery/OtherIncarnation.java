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
 * A tracker for the newest heartbeat that has this node's PKI-ID but was not sent by this node
 * (discovery §2). Such a heartbeat comes from an earlier run, or from another node that was started
 * with the same identity.
 *
 * <p>Peers accept only the highest incarnation of an identity. The highest incarnation belongs to
 * the process whose clock showed the latest time at startup. If another process has the highest
 * incarnation, this node switches to an even higher one, but only after the other process is no
 * longer alive. If this node did not wait, the two processes would outbid each other forever. This
 * node's peers tell it about the other process: a membership response includes the newest heartbeat
 * that the responder has for the requester's identity.
 *
 * <p>This node switches immediately if the higher incarnation belongs to an earlier run of this
 * node or to a dead member. Otherwise, it waits until no newer heartbeat with that incarnation has
 * arrived for one expiration timeout.
 */
final class OtherIncarnation {

  /**
   * The maximum number of times this node raises its incarnation on the assumption that the other
   * process has stopped. An earlier run leaves behind only one final incarnation, so if higher
   * incarnations keep appearing, another node must be running at the same endpoint.
   */
  private static final int MAX_TRUSTED = 8;

  private final DiscoveryContext node;
  private final HeartbeatPublisher heartbeats;
  private @Nullable PeerTime newest;
  private int raises;

  /** The last time a newer heartbeat showed that another node with this identity is alive. */
  private long heardNanos;

  private boolean heard;

  OtherIncarnation(DiscoveryContext node, HeartbeatPublisher heartbeats) {
    this.node = node;
    this.heartbeats = heartbeats;
  }

  /** Returns whether the timestamp is newer than any seen from another incarnation so far. */
  boolean isNew(PeerTime time) {
    return newest == null || time.isAfter(newest);
  }

  /**
   * Returns whether this node's heartbeats would be rejected by members that have seen the other
   * incarnation's newest heartbeat.
   */
  boolean isGreater() {
    return newest != null && heartbeats.isOutdatedBy(newest);
  }

  /**
   * Handles a newer heartbeat from another incarnation.
   *
   * @param isDead whether a peer listed this heartbeat as the last one from a dead member
   * @return a one-line description for the log
   */
  String update(VerifiedMessage message, AliveMessage alive, boolean isDead, Now now) {
    newest = alive.time();
    Optional<Endpoint> elsewhere = findOtherEndpoint(message, alive);
    if (raises >= MAX_TRUSTED || (elsewhere.isPresent() && !isDead)) {
      heard = true;
      heardNanos = now.elapsedNanos();
      Endpoint endpoint = elsewhere.orElse(node.self().internalEndpoint());
      node.emit(new GossipEvent.DuplicateIdentity(endpoint));
    }
    String description = describe(alive.time(), elsewhere);
    supersedeUnlessAlive(alive.time(), now);
    return description;
  }

  /**
   * Handles an already known heartbeat that a peer has sent again. If that heartbeat is still the
   * newest one, the process that created it may have stopped.
   */
  void onKnown(PeerTime time, Now now) {
    if (time.equals(newest)) {
      supersedeUnlessAlive(time, now);
    }
  }

  private void supersedeUnlessAlive(PeerTime time, Now now) {
    boolean isAlive = heard && !now.hasPassed(node.settings().aliveExpirationTimeout(), heardNanos);
    if (!isAlive && heartbeats.raiseIncarnation(time, now)) {
      raises++;
    }
  }

  /**
   * Returns the heartbeat's external or internal endpoint if it differs from the corresponding
   * endpoint of this node. Returns empty if neither differs.
   */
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
        heartbeats.isOutdatedBy(time)
            ? "; until that node stops, peers accept only its messages"
            : "";
    return elsewhere
        .map(endpoint ->
            "a node at '%s' was started with the same identity as this node at '%s'%s"
                .formatted(endpoint, node.self().internalEndpoint(), effect))
        .orElse("an earlier run of this node, or another node at the same endpoint");
  }
}
