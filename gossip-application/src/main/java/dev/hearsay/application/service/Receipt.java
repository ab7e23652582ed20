// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Load;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Reports, at most once, that a message was read or processed. Thread-safe. */
final class Receipt {

  private final ReadReceipts receipts;
  private final boolean isBlock;
  private final Load load;
  private final BiConsumer<Load, Load> report;
  private final AtomicBoolean marked = new AtomicBoolean();

  /**
   * Creates a receipt for one message.
   *
   * @param report receives the totals for blocks and for other messages
   */
  Receipt(ReadReceipts receipts, boolean isBlock, int bytes, BiConsumer<Load, Load> report) {
    this.receipts = receipts;
    this.isBlock = isBlock;
    this.load = new Load(1, bytes);
    this.report = report;
  }

  void markRead() {
    if (marked.compareAndSet(false, true)) {
      receipts.add(isBlock, load, report);
    }
  }
}
