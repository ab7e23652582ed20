// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.peer.history.BackfillStatus;
import dev.hearsay.peer.history.ChannelProgress.Task;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The status of a channel's block source and ledger. Block numbers are unsigned.
 *
 * @param leader the peer that fetches blocks for the node's organization, or {@link PkiId#NONE} if
 *     no peer claims to be the leader
 * @param delivery the status of delivery from orderers, or null if this node does not fetch blocks
 * @param firstBlock the number of the first stored block, or empty if no blocks are stored
 * @param lastConfig the number of the newest configuration block
 * @param stopped the reason why the ledger has stopped accepting blocks, or empty if it has not
 * @param waiting the block that the ledger is waiting for and the remedy, or empty if there is none
 * @param backfill the progress of fetching the blocks before the first stored block
 * @param progress the long work that is in progress
 * @param outside the ledger's state if the node's organization is not a member, or null if it is
 */
public record ChannelStatus(
    ChannelId channel,
    PkiId leader,
    @Nullable DeliveryView delivery,
    OptionalLong firstBlock,
    long lastConfig,
    String stopped,
    String waiting,
    BackfillStatus backfill,
    Map<Task, Reading> progress,
    @Nullable Outside outside) {

  /**
   * The state of a ledger whose configuration does not list the node's organization. The node is
   * not in the channel, so the node's view does not have these values.
   *
   * @param configuration the sequence number of the configuration
   */
  public record Outside(long height, long configuration) {}
}
