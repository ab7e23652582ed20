// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Decides how many blocks to request at a time. The size starts at one block, which makes it cheap
 * to ask a source that has nothing. It grows after each complete batch, up to a limit in bytes, and
 * starts over after any other batch.
 */
final class BatchSize {

  private static final int GROWTH = 4;
  private static final int MAX_BLOCKS = 4_096;

  private final long maxBytes;
  private long blocks = 1;
  private long blockBytes = 1;

  BatchSize(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns the number of blocks for the next batch, which is at least one. */
  long blocks() {
    return Math.clamp(maxBytes / blockBytes, 1, blocks);
  }

  /** Returns how long a slow link takes to transfer the given number of blocks. */
  Duration timeFor(long count) {
    return SlowLink.timeFor(count * blockBytes);
  }

  void learn(Batch batch) {
    blockBytes = batch.averageBytes() == 0 ? blockBytes : batch.averageBytes();
    blocks = batch.isComplete() ? Math.min(GROWTH * blocks(), MAX_BLOCKS) : 1;
    blocks = Math.clamp(batch.maxBytes() / 2 / blockBytes, 1, blocks);
  }
}
