// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input.Command.SubscriberRead;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.ServiceSettings;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Keeps a running total of the messages that a subscriber has read, and reports the total each time
 * it reaches one sixteenth of the limit on unread messages or {@link
 * SubscriberRead#MAX_UNREPORTED_BYTES}. Thread-safe.
 */
final class ReadReceipts {

  private static final int PARTS = 16;

  private record Sum(Load blocks, Load others) {
    static final Sum ZERO = new Sum(Load.NONE, Load.NONE);

    Sum plus(boolean isBlock, Load load) {
      return isBlock ? new Sum(blocks.plus(load), others) : new Sum(blocks, others.plus(load));
    }
  }

  private final Load blockStep;
  private final Load otherStep;
  private final BiConsumer<Load, Load> report;

  private final AtomicReference<Sum> sum = new AtomicReference<>(Sum.ZERO);

  /**
   * Creates the receipts of one subscription.
   *
   * @param report receives the totals for blocks and for other messages
   */
  ReadReceipts(ServiceSettings settings, BiConsumer<Load, Load> report) {
    this.report = report;
    this.blockStep = settings.unreadBlocks().part(PARTS);
    this.otherStep = settings.unreadMessages().part(PARTS);
  }

  /** Returns an action that marks a message as read. Running it again has no effect. */
  Runnable receipt(boolean isBlock, int bytes) {
    AtomicBoolean marked = new AtomicBoolean();
    return () -> {
      if (marked.compareAndSet(false, true)) {
        add(isBlock, new Load(1, bytes));
      }
    };
  }

  /** Adds messages that were read, and reports the total if it has reached the threshold. */
  private void add(boolean isBlock, Load load) {
    Sum after = sum.updateAndGet(before -> before.plus(isBlock, load));
    if (isLargeEnough(after) && sum.compareAndSet(after, Sum.ZERO)) {
      report.accept(after.blocks(), after.others());
    }
  }

  /**
   * Returns whether the total is large enough to be reported. If another reader adds to the total
   * concurrently, that reader reports it instead.
   */
  private boolean isLargeEnough(Sum read) {
    return reaches(read.blocks(), blockStep) || reaches(read.others(), otherStep);
  }

  private static boolean reaches(Load read, Load step) {
    return read.items() > 0
        && (read.items() >= step.items()
            || read.bytes() >= Math.min(step.bytes(), SubscriberRead.MAX_UNREPORTED_BYTES));
  }
}
