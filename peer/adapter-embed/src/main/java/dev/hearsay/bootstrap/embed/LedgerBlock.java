// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.TransactionPayloads;
import java.util.List;

/**
 * A block that is delivered to the application in ledger order. The orderers' signatures are valid.
 *
 * <p><b>The transactions have not been validated.</b> A block also contains the transactions that
 * Fabric peers mark as invalid, for example because of a read conflict or a missing endorsement.
 * Hearsay cannot tell which ones those are, so do not derive application state from the
 * transactions.
 *
 * @param channel the channel that the block belongs to
 * @param number the unsigned block number; the genesis block is number 0
 * @param serialized a serialized {@code common.Block} from fabric-protos. Like an orderer's block,
 *     it has no validity flags, because no signature covers the flags that a peer sends
 */
public record LedgerBlock(ChannelId channel, long number, Bytes serialized) {

  /**
   * Returns the data of each transaction, excluding the transaction's header. <b>Invalid
   * transactions are included.</b>
   */
  public List<Bytes> payloads() {
    return TransactionPayloads.in(serialized);
  }
}
