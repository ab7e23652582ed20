// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * The peers of a channel from which blocks can be fetched: alive, with a known StateInfo. Those of
 * the own organization offer blocks by pull; all return ranges of blocks. The order of each list is
 * reproducible.
 *
 * <p>{@code ChannelPeers} implements it.
 */
@InternalApi
public interface BlockPeers {

  /** Those of the own organization. */
  List<Reachable> ofOwnOrg();

  /** Those of the own organization that claim a ledger height, unsigned, above {@code height}. */
  List<Reachable> ofOwnOrgAbove(long height);

  /**
   * Those of other organizations that claim a ledger height, unsigned, above {@code height}, and
   * whose endpoint is known.
   */
  List<Reachable> ofOtherOrgsAbove(long height);

  /**
   * Those of the own organization that take part in the {@link
   * dev.hearsay.domain.routing.PrefixTree}, in the order of their PKI-IDs, beginning with the one
   * after this node. Empty if this node does not take part.
   */
  default List<Reachable> inTree() {
    return List.of();
  }

  /** The ledger height that a peer claims, unsigned; 0 if its StateInfo is not known. */
  long heightClaimedBy(PkiId peer);
}
