// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input.Command.SubscriberRead;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.ServiceSettings;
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
  private final AtomicReference<Sum> sum = new AtomicReference<>(Sum.ZERO);

  ReadReceipts(ServiceSettings settings) {
    this.blockStep = settings.unreadBlocks().part(PARTS);
    this.otherStep = settings.unreadMessages().part(PARTS);
  }

  /** Adds messages that were read, and reports the total if it has reached the threshold. */
  void add(boolean isBlock, Load load, BiConsumer<Load, Load> report) {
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
