// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.List;

/** Reads the IDs of the transactions in a block. */
@InternalApi
public final class TransactionIds {

  /** The ID of a valid transaction is a hash in hexadecimal, usually of 64 characters. */
  private static final int MAX_ID_BYTES = 1024;

  private TransactionIds() {}

  /**
   * The IDs in the order of the transactions. Empty text stands for a transaction that has none or
   * is malformed, and the list is empty if the bytes are not a block.
   */
  public static List<String> in(Bytes block) {
    try {
      return SerializedBlocks.transactions(block).stream().map(TransactionIds::idOf).toList();
    } catch (InvalidProtocolBufferException malformed) {
      return List.of();
    }
  }

  private static String idOf(Bytes envelope) {
    return Transaction.read(envelope)
        .map(Transaction::id)
        .filter(id -> id.length() <= MAX_ID_BYTES)
        .map(Bytes::toUtf8)
        .orElse("");
  }
}
