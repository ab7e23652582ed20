// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import dev.hearsay.domain.id.Bytes;
import java.util.List;

/**
 * A reader for the contents of the transactions in a block. The transactions have not been
 * validated, so they include those that Fabric peers mark as invalid.
 */
public final class TransactionPayloads {

  private TransactionPayloads() {}

  /**
   * Returns the data of each transaction, without its header. A malformed transaction yields empty
   * bytes. The list is empty if the bytes are not a block.
   */
  public static List<Bytes> in(Bytes block) {
    return SerializedBlocks.transactionsOrNone(block).stream()
        .map(TransactionPayloads::dataOf)
        .toList();
  }

  private static Bytes dataOf(Bytes envelope) {
    return Transaction.read(envelope).map(Transaction::data).orElse(Bytes.EMPTY);
  }
}
