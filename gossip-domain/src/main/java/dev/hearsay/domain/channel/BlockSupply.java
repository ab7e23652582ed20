// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * What a node needs to know before it fetches its ledger's next block outside of gossip.
 *
 * @param arrival how far gossip has come with the block
 * @param hasWrongPreviousHash whether gossip has rejected a copy of the block because of its
 *     previous hash
 * @param standbys the local organization's other peers in the channel that would stand in too
 */
@InternalApi
public record BlockSupply(Arrival arrival, boolean hasWrongPreviousHash, List<PkiId> standbys) {}
