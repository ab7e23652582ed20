// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * What a candidate needs to know before it stands in for the leader.
 *
 * @param isArriving whether gossip is making progress with the ledger's next block
 * @param standbys the local organization's other peers in the channel that would stand in too
 */
@InternalApi
public record BlockSupply(boolean isArriving, List<PkiId> standbys) {}
