// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;

/**
 * Decides how many blocks to request at a time. The size starts at one block, which makes it cheap
 * to ask a source that has nothing. It grows after each complete batch, up to a limit in bytes, and
 * starts over after any other batch. A batch is planned to fill half of its memory, which leaves
 * room for blocks that are larger than expected. A fixed size would be either slow for small blocks
 * or too much for large ones. See {@code RecoveryScenario.BACKFILL}.
 */
public final class BatchSize {

  private static final int GROWTH = 4;
  private static final int MAX_BLOCKS = 4_096;

  private final long maxBytes;
  private final FetchPorts ports;
  private final BatchMemory.Reservation memory;
  private long blocks = 1;
  private long blockBytes = 1;

  public BatchSize(long maxBytes, FetchPorts ports) {
    this.maxBytes = maxBytes;
    this.ports = ports;
    this.memory = ports.memory().reservationIn(ports.loop());
  }

  /**
   * Returns the next batch, which has at least one block, and reserves its memory until {@link
   * #release} is called. A single block waits for no other block, so it needs no reservation.
   */
  public Batch reserve(FetchTarget target, long maxBlocks, String source) {
    long bytes = blocks == 1 ? 0 : memory.renew();
    blocks = Math.clamp(Math.min(maxBytes, bytes / 2) / blockBytes, 1, blocks);
    return new Batch(
        target, target.range(Math.min(blocks, maxBlocks)), bytes, source, ports.gossip().metrics());
  }

  public void release() {
    memory.release();
  }

  /**
   * Returns how long a slow link takes to transfer the given number of blocks. A timeout that
   * ignored the size would abandon large batches that are still arriving. See {@code
   * RecoveryScenario.BACKFILL_WITHOUT_PROGRESS}.
   */
  public Duration timeFor(long count) {
    return SlowLink.timeFor(count * blockBytes);
  }

  public void learn(Batch batch) {
    blockBytes = batch.averageBytes() == 0 ? blockBytes : batch.averageBytes();
    blocks = batch.isComplete() ? Math.min(GROWTH * blocks, MAX_BLOCKS) : 1;
  }
}
