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
 * What a pull engine has to know about its items. Called on the node loop. {@code BlockPull}
 * implements it for blocks, {@code CertStore} for identities.
 */
@InternalApi
public interface PullMediator {

  // ---- initiator

  /** The peers that may be asked, in a reproducible order. */
  List<Reachable> peers();

  /**
   * Those of {@link #peers} that claim to have what is missing. They are asked first, but never
   * alone if others could be asked, since the claim may be false.
   */
  default List<Reachable> preferredPeers() {
    return List.of();
  }

  /**
   * Whether an item is known to exist and is overdue. Then requests leave with the first useful
   * digest, and rounds follow each other, with growing pauses while they bring nothing.
   */
  default boolean isBehind() {
    return false;
  }

  /**
   * How many items may be under way at a time. More are requested only while at most half as many
   * are in verification.
   */
  default int maxInFlight() {
    return Integer.MAX_VALUE;
  }

  /**
   * What a hello to {@code peer} contains beside its nonce, so that the peer need not offer what is
   * known here. Fabric sends nothing there, and ignores it.
   */
  default Bytes hint(PkiId peer, Now now) {
    return Bytes.EMPTY;
  }

  /**
   * Whether the item with this digest, offered by {@code owner}, is wanted. A malformed digest is
   * reported here.
   */
  boolean wants(Bytes digest, ConnectionInfo owner, Now now);

  /**
   * A peer has answered a hello.
   *
   * @param names the digests of everything that it offers, or as many as fit into one message
   */
  default void onDigest(ConnectionInfo owner, List<Bytes> names, Now now) {}

  /** Items were requested from a peer. */
  default void onRequest(PkiId owner, List<Bytes> names, Now now) {}

  /** Whether a requested item may still be in transit, although its owner seems silent. */
  default boolean isInTransit(Bytes digest, Now now) {
    return false;
  }

  /**
   * Handles an update that arrives after the end of the round in which it was requested.
   *
   * @return whether it is still useful; if not, it is rejected
   */
  default boolean takeLate(List<Envelope> items, ConnectionInfo from, Now now) {
    return false;
  }

  /** Decodes an item. Empty if its bytes are known, or it is invalid: that is reported here. */
  Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now);

  /**
   * Takes a requested item. After its verification {@link PullEngine#accepted} or {@link
   * PullEngine#rejected} has to be called.
   */
  void deliver(PullItem item, ConnectionInfo from, Now now);

  /**
   * A requested item arrived when it was not wanted any more, because another copy was accepted
   * meanwhile.
   */
  default void onUnneeded(PullItem item, ConnectionInfo from) {}

  // ---- responder

  /**
   * The digests of the items that {@code requester} may have, in a reproducible order. What it
   * knows already, as its hint tells, may be left out.
   *
   * @param hint any bytes; empty if there was none
   */
  List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now);

  /** Which items {@code requester} may have. Called once for each request. */
  Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now);

  /** The original bytes of the item with this digest. */
  Optional<Envelope> item(Bytes digest);
}
