// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.TransactionPayloads;
import java.util.List;

/**
 * The next block of a channel. The signatures of the orderers are valid.
 *
 * @param channel the channel
 * @param number the number, unsigned; the genesis block has number 0
 * @param serialized the block as Fabric's peers send it: {@code common.Block} of fabric-protos
 */
public record LedgerBlock(ChannelId channel, long number, Bytes serialized) {

  /** The data of each transaction, without its header. */
  public List<Bytes> payloads() {
    return TransactionPayloads.in(serialized);
  }
}
