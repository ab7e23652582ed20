// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

/**
 * A link's receive window: the number of messages that the link may deliver without waiting for the
 * node to handle them.
 *
 * <p>The window starts at 1 and doubles after each handled message, up to the {@code window}
 * setting. It resets to 1 after a message larger than {@code largeMessageBytes}. It is reduced
 * while the node's {@link Budget} is exhausted.
 */
final class ReceiveWindow {

  /** The minimum memory cost of a message, including its envelope and the surrounding objects. */
  private static final long MIN_BYTES = 1024;

  private final ConnectionSettings.Links limits;
  private final Budget budget;
  private int window = 1;
  private int requested;
  private long expectedBytes = MIN_BYTES;
  private long reserved;

  ReceiveWindow(ConnectionSettings.Links limits, Budget budget) {
    this.limits = limits;
    this.budget = budget;
  }

  /** Records that one of the requested messages has arrived. */
  void received() {
    requested--;
  }

  /**
   * Records that a message was handled. When memory is reserved for the next messages, they are
   * assumed to be at least half as large as this one.
   */
  void handled(int bytes) {
    expectedBytes = Math.max(MIN_BYTES, Math.max(bytes, expectedBytes / 2));
    window = bytes > limits.largeMessageBytes() ? 1 : Math.min(2 * window, limits.window());
  }

  /**
   * Returns how many more messages to request from the transport, and counts them as requested.
   * Returns 0 while more than half of the window is still outstanding. Requests are batched in this
   * way because each call to the transport has some overhead.
   */
  int refill() {
    budget.release(reserved);
    int allowed = (int) Math.min(window, 1 + budget.available() / expectedBytes);
    int missing = 2 * requested <= allowed ? allowed - requested : 0;
    requested += missing;
    reserved = (requested - 1) * expectedBytes;
    budget.reserve(reserved);
    return missing;
  }

  /**
   * Releases the memory that the link has reserved in the budget. Subsequent calls have no effect.
   */
  void close() {
    budget.release(reserved);
    reserved = 0;
  }

  /**
   * The total number of bytes that a node's links may deliver without waiting for the node to
   * handle the messages. One message per link is exempt. Each link reserves bytes based on the size
   * of its recent messages. If a peer's messages suddenly get larger, the budget can therefore be
   * exceeded by up to one receive window's worth of messages.
   */
  static final class Budget {

    private final long limit;
    private long reserved;

    Budget(long limitBytes) {
      this.limit = limitBytes;
    }

    long available() {
      return Math.max(0, limit - reserved);
    }

    long reserved() {
      return reserved;
    }

    void reserve(long bytes) {
      reserved += bytes;
    }

    void release(long bytes) {
      reserved -= bytes;
    }
  }
}
