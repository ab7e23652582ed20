// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The peers in a channel from which blocks can be fetched. These are the live peers whose StateInfo
 * is known. Peers in the local organization offer blocks by pull, and all peers serve ranges of
 * blocks. Every returned list has a deterministic order.
 *
 * <p>Implemented by {@code ChannelPeers}.
 */
@InternalApi
public interface BlockPeers {

  /** Returns the peers in the local organization. */
  List<Reachable> ofOwnOrg();

  /**
   * Returns the peers in the local organization that claim a ledger height above {@code height}.
   * Heights are unsigned.
   */
  List<Reachable> ofOwnOrgAbove(long height);

  /**
   * Returns the peers in other organizations that have a known endpoint and claim a ledger height
   * above {@code height}. Heights are unsigned.
   */
  List<Reachable> ofOtherOrgsAbove(long height);

  /**
   * Returns the peers in the local organization that participate in the {@link
   * dev.hearsay.domain.routing.PrefixTree}, ordered by PKI-ID and starting with the peer that
   * follows this node. The list is empty if this node does not participate.
   */
  default List<Reachable> inTree() {
    return List.of();
  }

  /** Returns the peers in the local organization that understand a fetcher's notices. */
  default List<Reachable> acceptingNotices() {
    return List.of();
  }

  /**
   * Returns the unsigned ledger height that a peer claims, or 0 if its StateInfo is unknown. The
   * claim may come from a newer StateInfo on which the crypto adapter has failed.
   */
  long heightClaimedBy(PkiId peer);

  /** Like {@link #heightClaimedBy}, but ignores StateInfos that have not been verified. */
  long verifiedHeightOf(PkiId peer);

  /** Returns which blocks the peers must not get because of a configuration update. */
  default Clearance clearance() {
    return Clearance.ALL;
  }

  /** Returns the PKI-IDs of the given peers, in the same order. */
  static Set<PkiId> idsOf(List<Reachable> peers) {
    return peers.stream()
        .map(Reachable::pkiId)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
