// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Lets the application's threads wait until a channel's consumer has had a block. Thread-safe. */
@InternalApi
public final class ConsumerProgress {
  private long next = 1;
  private boolean hasEnded;

  /** Records the next block that the consumer needs. */
  public synchronized void advanceTo(long number) {
    next = number;
    notifyAll();
  }

  /** Records that the consumer gets no more blocks. */
  public synchronized void end() {
    hasEnded = true;
    notifyAll();
  }

  /**
   * See {@link ChannelLog#awaitConsumed}.
   *
   * @param obstacle says why blocks are held up, and never blocks
   */
  public synchronized void await(long number, Duration timeout, Supplier<Optional<String>> obstacle)
      throws InterruptedException, TimeoutException {
    Arguments.requirePresent("timeout", timeout);
    var deadline = Deadline.after(timeout);
    while (!BlockNumbers.isBelow(number, next)) {
      String text = "the consumer has not had block " + Long.toUnsignedString(number);
      if (hasEnded) {
        throw new IllegalStateException(text + ", and the channel has stopped");
      } else if (deadline.remainingNanos() <= 0) {
        throw new TimeoutException(text + obstacle.get().map(": "::concat).orElse(""));
      }
      NANOSECONDS.timedWait(this, deadline.remainingNanos());
    }
  }
}
