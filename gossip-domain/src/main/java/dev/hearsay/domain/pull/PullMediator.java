// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Provides a pull engine with everything it needs to know about the items that it exchanges. All
 * methods are called on the node loop. Implemented by {@code BlockPull} for blocks and by {@code
 * CertStore} for identities.
 */
@InternalApi
public interface PullMediator {

  // ---- initiator

  /** Returns the peers that may be asked, in a deterministic order. */
  List<Reachable> peers();

  /**
   * Returns those {@link #peers} that claim to have items that this node is missing. These peers
   * are asked first. Because a claim may be false, each round also includes at least one peer
   * chosen at random from all peers.
   */
  default List<Reachable> preferredPeers() {
    return List.of();
  }

  /**
   * Returns whether an item is known to exist and is overdue. If so, requests are sent as soon as
   * the first useful digest arrives, and rounds run back to back. If those rounds keep failing to
   * fetch anything, the pause between them grows.
   */
  default boolean isBehind() {
    return false;
  }

  /**
   * Returns the maximum number of items in flight. More items are requested only while the number
   * of items being verified is at most half of this maximum.
   */
  default int maxInFlight() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns a hint to include in the {@code hello} message that starts a pull from {@code peer}, so
   * that the peer does not have to offer items that this node already has. Fabric neither sends nor
   * reads this field.
   */
  default Bytes hint(PkiId peer, Now now) {
    return Bytes.EMPTY;
  }

  /**
   * Returns whether this node wants the item with the given digest, which {@code owner} has
   * offered. The implementation is responsible for reporting malformed digests.
   */
  boolean wants(Bytes digest, ConnectionInfo owner, Now now);

  /** Returns the offered items that a peer may be asked for, if this node wants them. */
  default List<Bytes> requestable(List<Bytes> names, PkiId owner, Now now) {
    return names;
  }

  /**
   * Called when a peer answers this node's {@code hello} message with a list of digests.
   *
   * @param names the digests of all items that the peer offers, or as many as fit in one message
   */
  default void onDigest(ConnectionInfo owner, List<Bytes> names, Now now) {}

  /** Called when items are requested from a peer. */
  default void onRequest(PkiId owner, List<Bytes> names, Now now) {}

  /**
   * Returns whether a requested item may still be in transit, even though the peer that was asked
   * for it seems unresponsive.
   */
  default boolean isInTransit(Bytes digest, Now now) {
    return false;
  }

  /**
   * Handles an update that arrives after the end of the round in which it was requested.
   *
   * @return whether the update is still useful; if not, it is rejected
   */
  default boolean takeLate(List<Envelope> items, ConnectionInfo from, Now now) {
    return false;
  }

  /**
   * Decodes an item. Returns empty if the item's bytes are already known or the item is invalid.
   * The implementation is responsible for reporting invalid items.
   */
  Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now);

  /**
   * Receives a requested item. After verifying it, the implementation must call {@link
   * PullEngine#accepted} or {@link PullEngine#rejected}.
   */
  void deliver(PullItem item, ConnectionInfo from, Now now);

  /**
   * Called when a requested item arrives but is no longer wanted, because another copy was accepted
   * in the meantime.
   */
  default void onUnneeded(PullItem item, ConnectionInfo from) {}

  // ---- responder

  /**
   * Returns the digests of the items that {@code requester} is allowed to receive, in a
   * deterministic order. Items that the requester already has according to its hint may be omitted.
   *
   * @param hint arbitrary bytes from the requester's hello, or empty if there was no hint
   */
  List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now);

  /**
   * Returns a filter for the items that {@code requester} is allowed to receive. Called once per
   * request.
   */
  Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now);

  /** Returns the original bytes of the item with this digest, if they are in memory. */
  Optional<Envelope> item(Bytes digest);

  /** Returns the size of the item with this digest, or 0 if this node does not offer the item. */
  default int sizeOf(Bytes digest) {
    return item(digest).map(Envelope::weight).orElse(0);
  }

  /**
   * Takes over a response that needs slow work, such as reading the items from disk.
   *
   * @return false if the engine should send each {@link #item} immediately
   */
  default boolean respondLater(ConnectionInfo requester, long nonce, List<Bytes> digests, Now now) {
    return false;
  }
}
