// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Slows down an application that sends commands faster than the node executes them. Otherwise, the
 * commands would fill the heap, and heartbeats would wait behind them. Thread-safe.
 */
final class CommandBacklog {

  /** The weight of a command without a message, which limits the backlog to 1,024 commands. */
  private static final int COMMAND_BYTES = 4 << 10;

  private static final long MAX_BYTES = 4 << 20;

  private final Duration maxWait;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition hasRoom = lock.newCondition();
  private long bytes;
  private boolean isClosed;

  /**
   * Creates an empty backlog.
   *
   * @param maxWait the longest that a caller waits, so that a hung node does not hang its callers
   */
  CommandBacklog(Duration maxWait) {
    this.maxWait = maxWait;
  }

  /** Waits until the backlog has room for another command. An interrupt is deferred. */
  void awaitRoom() {
    lock.lock();
    try {
      Deadline.after(maxWait)
          .await(nanos -> {
            while (bytes >= MAX_BYTES && !isClosed && nanos > 0) {
              nanos = hasRoom.awaitNanos(nanos);
            }
            return true;
          });
    } finally {
      lock.unlock();
    }
  }

  /** Counts a command that is about to be queued. */
  void add(Command command) {
    change(weightOf(command));
  }

  /** Stops counting a command that the node has handled. */
  void remove(Command command) {
    change(-weightOf(command));
  }

  private static long weightOf(Command command) {
    return (long) COMMAND_BYTES + command.dataBytes();
  }

  private void change(long difference) {
    lock.lock();
    try {
      bytes += difference;
      if (bytes <= MAX_BYTES / 2) {
        hasRoom.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Ends all waits, because the node has stopped. */
  void close() {
    lock.lock();
    try {
      isClosed = true;
      hasRoom.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
