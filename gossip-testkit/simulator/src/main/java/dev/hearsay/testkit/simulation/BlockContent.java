// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.Arrays;

/**
 * The size and kind of a simulated block's data.
 *
 * @param bytes the size of the data, which is rounded up to whole transactions if it is
 *     compressible
 * @param isCompressible whether the data consists of transactions, which compress about as well as
 *     real ones, rather than of random bytes
 */
@InternalApi
public record BlockContent(int bytes, boolean isCompressible) {
  /** The size of a transaction. */
  private static final int TRANSACTION_BYTES = 4_297;

  /**
   * The bytes that differ between transactions. The rest are zeros, which stand for repeated
   * certificates.
   */
  private static final int UNIQUE_BYTES = 640;

  /** Rounds up the size of compressible data. */
  public BlockContent {
    bytes = isCompressible ? wholeTransactions(bytes) : bytes;
  }

  /** Returns content that cannot be compressed. */
  public static BlockContent random(int bytes) {
    return new BlockContent(bytes, /* isCompressible= */ false);
  }

  /** Returns as many compressible transactions as it takes to fill the given size. */
  public static BlockContent transactions(int bytes) {
    return new BlockContent(bytes, /* isCompressible= */ true);
  }

  /** Rounds a block size up to a whole number of transactions. */
  public static int wholeTransactions(int bytes) {
    return bytes + Math.floorMod(-bytes, TRANSACTION_BYTES);
  }

  /** Returns the data of the block with this number, which is the same on every call. */
  public Bytes data(long number) {
    byte[] data = new byte[bytes];
    // This is a xorshift generator. It uses 32 bits because long arithmetic is slow in a browser.
    int state = (int) (number * 0x9E3779B9L) | 1;
    for (int i = 0; i < bytes; i++) {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      data[i] = (byte) state;
    }
    for (int start = 0; isCompressible && start < bytes; start += TRANSACTION_BYTES) {
      Arrays.fill(data, start + UNIQUE_BYTES, start + TRANSACTION_BYTES, (byte) 0);
    }
    return Bytes.wrap(data);
  }
}
