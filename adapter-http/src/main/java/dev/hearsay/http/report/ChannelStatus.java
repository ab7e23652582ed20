// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Where the blocks of a channel come from, and where they go. Numbers of blocks are unsigned.
 *
 * @param leader who fetches the blocks for the node's organization; {@link PkiId#NONE} if no peer
 *     says that it does
 * @param fetched how they come from orderers to this node; null if it does not fetch them
 * @param firstBlock the first stored block; empty if none is stored
 * @param lastConfig the newest configuration block
 * @param stopped why the ledger takes no more blocks; empty if it does
 */
public record ChannelStatus(
    ChannelId channel,
    PkiId leader,
    @Nullable DeliveryView fetched,
    OptionalLong firstBlock,
    long lastConfig,
    String stopped) {

  /** How blocks come from orderers to this node; empty if it does not fetch them. */
  Optional<DeliveryView> delivery() {
    return Optional.ofNullable(fetched);
  }
}
