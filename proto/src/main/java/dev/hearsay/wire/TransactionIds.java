// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.List;

/** A reader for the transaction IDs in a block. */
@InternalApi
public final class TransactionIds {

  /** A generous limit. A valid transaction ID is a hexadecimal hash, usually 64 characters long. */
  private static final int MAX_ID_BYTES = 1024;

  private TransactionIds() {}

  /**
   * Returns the IDs in transaction order. A transaction that is malformed or has no ID yields an
   * empty string. The list is empty if the bytes are not a block.
   */
  public static List<String> in(Bytes block) {
    return SerializedBlocks.transactionsOrNone(block).stream().map(TransactionIds::idOf).toList();
  }

  private static String idOf(Bytes envelope) {
    return Transaction.read(envelope)
        .map(Transaction::id)
        .filter(id -> id.length() <= MAX_ID_BYTES)
        .map(Bytes::toUtf8)
        .orElse("");
  }
}
