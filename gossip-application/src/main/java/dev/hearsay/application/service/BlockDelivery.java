// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;

/**
 * A block delivered to a ledger. It counts as unread until {@link #done()} is called, so the limit
 * on unread blocks includes blocks that the reader is holding back, for example because an earlier
 * block is missing.
 */
public final class BlockDelivery implements BlockNews {

  private final ChannelId channel;
  private final long number;
  private final Bytes block;
  private final Runnable receipt;
  private final Runnable onDone;

  /**
   * Creates a delivery.
   *
   * @param receipt marks the block as read
   * @param onDone runs when the application calls {@link #done()}
   */
  BlockDelivery(ChannelId channel, long number, Bytes block, Runnable receipt, Runnable onDone) {
    this.channel = channel;
    this.number = number;
    this.block = block;
    this.receipt = receipt;
    this.onDone = onDone;
  }

  @Override
  public ChannelId channel() {
    return channel;
  }

  /** Returns the block number, unsigned. */
  public long number() {
    return number;
  }

  /** Returns the serialized block. */
  public Bytes block() {
    return block;
  }

  /**
   * Marks the block as processed, as the node does if a consumer throws. Subsequent calls have no
   * effect.
   */
  public void done() {
    onDone.run();
    markRead();
  }

  /** Marks the block as processed on the application's behalf. */
  void markRead() {
    receipt.run();
  }
}
