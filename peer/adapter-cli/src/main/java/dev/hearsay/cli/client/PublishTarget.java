// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.platform.Threads;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * A node through which {@code hearsay publish} publishes blocks, and which may restart at any time.
 * A request that the node does not answer is repeated until the node is back. Repeating a block is
 * safe, because a node accepts a block that it already has. Not thread-safe.
 */
final class PublishTarget implements AutoCloseable {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
  private static final int MAX_QUEUED_BLOCKS = 1_000;
  private static final int MAX_QUEUED_BYTES = 32 << 20;

  private final Endpoint address;
  private final AdminClient client;
  private final ChannelId channel;
  private final Duration timeout;
  private final PrintWriter notices;
  private final ExecutorService sender = Threads.pool("publisher", 1);
  private final Deque<Queued> queue = new ArrayDeque<>();
  private long queuedBytes;

  private record Queued(Future<?> sent, int bytes) {}

  private interface Request<T> {
    T send() throws InterruptedException;
  }

  /**
   * Creates a target that takes ownership of the client.
   *
   * @param timeout how long the node may be unavailable
   * @param notices receives a line when the node becomes unavailable, and another when it is back
   */
  PublishTarget(
      Endpoint address,
      AdminClient client,
      ChannelId channel,
      Duration timeout,
      PrintWriter notices) {
    this.address = address;
    this.client = client;
    this.channel = channel;
    this.timeout = timeout;
    this.notices = notices;
  }

  /**
   * Checks the node without retrying, so that a wrong address is reported immediately.
   *
   * @throws AdminException if the node does not respond or has not joined the channel
   */
  void check() throws InterruptedException {
    var _ = client.ledger(channel);
  }

  /** Returns the state of the node's ledger. */
  LedgerInfo ledger() throws InterruptedException {
    return retrying(() -> client.ledger(channel));
  }

  /**
   * Publishes a block and waits until the node has accepted it.
   *
   * @throws AdminException if the node rejects the block or does not come back in time
   */
  void publish(Bytes block) throws InterruptedException {
    var _ =
        retrying(() -> {
          client.publish(channel, block);
          return block;
        });
  }

  /**
   * Queues a block to be published in the background. Waits only if the queue is full.
   *
   * @throws AdminException if an earlier block could not be published
   */
  void publishLater(Bytes block) throws InterruptedException {
    while (!queue.isEmpty() && (queue.getFirst().sent().isDone() || !hasRoomFor(block))) {
      awaitOldest();
    }
    Future<?> sent =
        sender.submit(() -> {
          publish(block);
          return null;
        });
    queue.addLast(new Queued(sent, block.length()));
    queuedBytes += block.length();
  }

  private boolean hasRoomFor(Bytes block) {
    return queue.size() < MAX_QUEUED_BLOCKS && queuedBytes + block.length() <= MAX_QUEUED_BYTES;
  }

  /**
   * Waits until all queued blocks have been published.
   *
   * @throws AdminException if a block could not be published
   */
  void flush() throws InterruptedException {
    while (!queue.isEmpty()) {
      awaitOldest();
    }
  }

  private void awaitOldest() throws InterruptedException {
    Queued oldest = queue.removeFirst();
    queuedBytes -= oldest.bytes();
    try {
      oldest.sent().get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof AdminException reason
          ? reason
          : new IllegalStateException("cannot publish through " + address, failed);
    }
  }

  private <T> T retrying(Request<T> request) throws InterruptedException {
    long begin = System.nanoTime();
    for (boolean isRetry = false; ; isRetry = true) {
      try {
        T response = request.send();
        if (isRetry) {
          notice("is back");
        }
        return response;
      } catch (AdminException.Unavailable unavailable) {
        if (Duration.ofNanos(System.nanoTime() - begin).compareTo(timeout) >= 0) {
          throw new AdminException(
              "%s did not come back within the --reconnect-timeout: %s"
                  .formatted(address, unavailable.getMessage()),
              unavailable);
        }
        if (!isRetry) {
          notice("is unavailable; retrying");
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    }
  }

  private void notice(String text) {
    notices.println("hearsay: " + address + " " + text);
    notices.flush();
  }

  /** Discards any queued blocks and closes the client. */
  @Override
  public void close() {
    sender.shutdownNow();
    sender.close();
    client.close();
  }
}
