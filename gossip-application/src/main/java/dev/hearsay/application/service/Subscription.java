// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A queue of messages that a node fills and a subscriber drains by iterating, polling, or
 * registering a consumer. Thread-safe; each message goes to one reader.
 *
 * <p>The queue is bounded by count and size (see {@code ServiceSettings}). It never drops a block.
 * Instead, when the unread blocks exceed {@code ServiceSettings.unreadBlocks}, their channel
 * accepts only the lowest missing blocks and blocks that are already being verified. This
 * restriction lasts until the backlog has fallen to half the limit. Other messages are dropped when
 * the queue is full, and counted as {@code SUBSCRIBER_FULL}. If the node leaves and rejoins a
 * channel, the channel's blocks are delivered again, except for those below the ledger height.
 *
 * <p>If no peer supplies a block, the node may skip it without telling the subscriber. Only
 * listeners learn of that, from the event {@code BlocksSkipped}. To get every block, use {@link
 * GossipService#follow}.
 *
 * <p>An abandoned subscription must not block its channel for other subscribers. The node therefore
 * closes a subscription that holds too many blocks and has not been read for the duration of {@code
 * ServiceSettings.readerTimeout}. The queued messages can still be read, after which reading throws
 * {@link SubscriptionCutOffException}. Subscribe again to continue.
 *
 * <p>The subscription ends when it is closed or when the node stops. Closing it discards unread
 * messages. If the node stops, the queued messages can still be read.
 *
 * @param <T> the type of the messages
 */
public interface Subscription<T> extends Iterable<T>, AutoCloseable {

  /**
   * Removes and returns the next message, waiting for one if the queue is empty. Returns empty if
   * no message arrives in time or the subscription has ended.
   *
   * @param timeout the maximum time to wait
   * @throws InterruptedException if the reader is interrupted while waiting
   * @throws SubscriptionCutOffException if the queue is empty and the node has closed the
   *     subscription because it was not being read
   */
  Optional<T> poll(Duration timeout) throws InterruptedException;

  /**
   * Returns whether there is nothing more to read. If the node closed the subscription because it
   * was not being read, this method returns false so that the reader tries another read and
   * receives {@link SubscriptionCutOffException}.
   */
  boolean hasEnded();

  /**
   * Returns an iterator over the messages as they arrive. Its {@code hasNext} method waits for the
   * next message, and returns false when the subscription has ended or the reader is interrupted.
   * It throws {@link SubscriptionCutOffException} in the same cases as {@link #poll}.
   */
  @Override
  Iterator<T> iterator();

  /**
   * Passes each message to {@code consumer}, one at a time, until the subscription ends or the node
   * stops. The consumer may block. It runs on one of the node's threads, which can change between
   * messages. If the consumer or the filter's predicate throws, the exception is reported as an
   * event and delivery continues with the next message. An event is also reported if the node
   * closes the subscription because it was not being read.
   */
  void consume(Consumer<? super T> consumer);

  /** Ends the subscription and discards unread messages. Subsequent calls have no effect. */
  @Override
  void close();
}
