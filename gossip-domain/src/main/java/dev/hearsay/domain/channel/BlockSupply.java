// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * What a node needs to know before it fetches its ledger's next block outside of gossip.
 *
 * @param isDelivered whether gossip is finished with the block
 * @param isArriving whether gossip is still making progress with the block
 * @param standbys the local organization's other peers in the channel that would stand in too
 */
@InternalApi
public record BlockSupply(boolean isDelivered, boolean isArriving, List<PkiId> standbys) {}
