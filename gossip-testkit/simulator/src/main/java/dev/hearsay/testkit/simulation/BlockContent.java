// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.Arrays;

/**
 * The data of simulated blocks. A block whose size is a whole number of transactions compresses
 * about as well as a real block, and any other block is incompressible. The size selects the
 * content because the settings of a scenario are public records, which cannot gain a component.
 */
@InternalApi
public final class BlockContent {
  /**
   * The size of a transaction. It is a prime, so that round block sizes are never multiples of it.
   */
  private static final int TRANSACTION_BYTES = 4_297;

  /**
   * The bytes that differ between transactions. The rest are zeros, which stand for repeated
   * certificates.
   */
  private static final int UNIQUE_BYTES = 640;

  private BlockContent() {}

  /** Rounds a block size up to a whole number of transactions. */
  public static int wholeTransactions(int bytes) {
    return bytes + Math.floorMod(-bytes, TRANSACTION_BYTES);
  }

  /** Returns whether a block of this size consists of transactions. */
  public static boolean hasTransactions(int bytes) {
    return bytes > 0 && bytes % TRANSACTION_BYTES == 0;
  }

  /** Returns the data of a block, which depends only on the block's number and size. */
  public static Bytes of(long number, int bytes) {
    byte[] data = new byte[bytes];
    // This is a xorshift generator. It uses 32 bits because long arithmetic is slow in a browser.
    int state = (int) (number * 0x9E3779B9L) | 1;
    for (int i = 0; i < bytes; i++) {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      data[i] = (byte) state;
    }
    for (int start = 0; hasTransactions(bytes) && start < bytes; start += TRANSACTION_BYTES) {
      Arrays.fill(data, start + UNIQUE_BYTES, start + TRANSACTION_BYTES, (byte) 0);
    }
    return Bytes.wrap(data);
  }
}
