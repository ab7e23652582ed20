// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.hearsay.application.service.LogObstacles.Cause;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link ChannelLog}. The log's thread stores the blocks that arrive. A second thread runs
 * whenever there are blocks for the consumer. A consumer that is slow or fails therefore does not
 * prevent the log from storing and serving blocks.
 */
final class RunningLog implements ChannelLog {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The pause after repeated failures, which is also how often an idle log looks for obstacles. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final NodeApi node;
  private final ChannelId channel;
  private final LogWriter writer;
  private final LogReader reader;
  private final LogObstacles obstacles;
  private final Runnable onClosed;
  private final Semaphore work = new Semaphore(0);
  private final Retry storing = new Retry(Cause.STORE);
  private final Retry consuming = new Retry(Cause.CONSUMER);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final LastPush lastPush = new LastPush();
  private volatile boolean isStopping;
  private volatile boolean shouldLeave;

  /** Completes when the consumer's thread has ended, or has been abandoned. */
  private volatile CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);

  private volatile @Nullable Thread consumerThread;

  RunningLog(
      NodeApi node, LogWriter writer, LogReader reader, LogObstacles obstacles, Runnable onClosed) {
    this.node = node;
    this.channel = writer.channel();
    this.writer = writer;
    this.reader = reader;
    this.obstacles = obstacles;
    this.onClosed = onClosed;
  }

  /** Joins the channel and starts the thread. */
  void start(ChannelConfig config) {
    Feed<ChainNews> news = node.acceptChain(channel);
    try {
      // The node's thread fills the inbox, because the node closes a subscription that nobody
      // reads.
      news.feed(Runnable::run, this::receive, this::stop, failure -> true);
      Await.uninterruptibly(writer.join(config));
      node.consumers.execute(() -> run(news));
    } catch (RuntimeException | Error failure) {
      news.close();
      release();
      throw failure;
    }
  }

  private void receive(ChainNews news) {
    writer.receive(news);
    wake();
  }

  /** Has the log's thread look for work. */
  void wake() {
    work.release();
  }

  private void run(Feed<ChainNews> news) {
    try {
      while (!isStopping) {
        work.drainPermits();
        boolean isBusy = storing.attempt(this::store);
        consumeIfDue();
        obstacles.check();
        if (!isBusy) {
          awaitWork();
        }
      }
    } finally {
      CompletableFuture<Void> lastConsumer = stopConsumers();
      news.close();
      var _ = lastConsumer.whenComplete((done, failure) -> finish());
    }
  }

  private boolean store() {
    writer.storeArrived();
    return false;
  }

  private void consumeIfDue() {
    if (consumed.isDone() && consuming.isDue() && reader.hasNext()) {
      startConsumer();
    }
  }

  private synchronized void startConsumer() {
    if (!isStopping && consumed.isDone()) {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      node.consumers.execute(() -> consume(ended));
      consumed = ended;
    }
  }

  /** Prevents further consumer threads, and returns the end of the last one. */
  private synchronized CompletableFuture<Void> stopConsumers() {
    isStopping = true;
    return consumed;
  }

  private void consume(CompletableFuture<Void> ended) {
    consumerThread = Thread.currentThread();
    try {
      while (!isStopping && consuming.attempt(reader::passNext)) {}
    } finally {
      consumerThread = null;
      ended.complete(null);
      if (!isStopping && (writer.hasLaterBlocks() || reader.hasNext())) {
        wake();
      }
    }
  }

  private void awaitWork() {
    Deadline.after(PAUSE).await(nanos -> isStopping || work.tryAcquire(nanos, NANOSECONDS));
  }

  /** Repeats a failed step at once, because many failures are brief, and then once per pause. */
  private final class Retry {
    private final Cause cause;
    private boolean hasFailed;
    private volatile Deadline pause = Deadline.after(Duration.ZERO);

    Retry(Cause cause) {
      this.cause = cause;
    }

    boolean isDue() {
      return pause.remainingNanos() <= 0;
    }

    /** Runs the step unless it must pause, and returns whether to run it again without waiting. */
    boolean attempt(Callable<Boolean> step) {
      if (!isDue()) {
        return false;
      }
      try {
        boolean hasMore = step.call();
        hasFailed = false;
        obstacles.succeeded(cause);
        return hasMore;
      } catch (Throwable failure) { // Anything uncaught would end the retries.
        Thread.interrupted();
        obstacles.failed(cause, action(), failure);
        boolean isFirst = !hasFailed;
        hasFailed = true;
        pause = Deadline.after(isFirst ? Duration.ZERO : PAUSE);
        return isFirst;
      }
    }

    private String action() {
      return cause == Cause.STORE
          ? "write to the store"
          : "pass block %s to the consumer".formatted(Long.toUnsignedString(writer.position()));
    }
  }

  @Override
  public void publish(long number, Bytes block) {
    Arguments.requirePresent("block", block);
    requireOpen();
    if (!node.isInOrJoining(channel)) {
      throw new UnknownChannelException(channel);
    }
    if (number == 0) {
      throw new IllegalArgumentException("block 0 is the join block; number your blocks from 1");
    }
    if (node.ports.crypto().verifyBlock(channel, number, block)
        instanceof BlockVerdict.Refused(String detail)) {
      throw new IllegalArgumentException(
          "block %s of channel '%s' is not published: %s"
              .formatted(Long.toUnsignedString(number), channel, detail));
    }
    try {
      lastPush.followWith(accepted -> writer.publish(number, block, accepted));
    } catch (RuntimeException | Error failure) {
      wake(); // The log's thread retries a failed write.
      throw failure;
    }
    consumeIfDue();
  }

  @Override
  public void awaitCopies(int peers, Duration timeout)
      throws InterruptedException, TimeoutException {
    requireOpen();
    Deadline start = Deadline.after(Duration.ZERO);
    try {
      lastPush.awaitVerdict(timeout); // Peers may have this height with another writer's block.
      Duration remaining = timeout.plusNanos(start.remainingNanos());
      Await.peersWithBlock(node, channel, height() - 1, peers, remaining);
    } catch (UnknownChannelException left) {
      requireOpen();
      throw left;
    }
  }

  private void requireOpen() {
    if (isStopping) {
      throw new IllegalStateException("the log of channel '%s' is closed".formatted(channel));
    }
  }

  @Override
  public long height() {
    return writer.height();
  }

  @Override
  public Optional<String> waiting() {
    return isStopping ? Optional.of("the log is closed") : obstacles.current();
  }

  /** Lets the thread end, without waiting for it. */
  void stop() {
    isStopping = true;
    wake();
  }

  @Override
  public void close() {
    shouldLeave = true;
    stop();
    if (Thread.currentThread().equals(consumerThread)
        || Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released)) {
      return;
    }
    EventListeners.warnOfAbandonedCallback(EventListeners.CALLBACK_TIMEOUT);
    var _ = consumed.completeAsync(() -> null, node.consumers); // The store may hang too.
    Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released);
  }

  private void finish() {
    try {
      writer.close();
    } catch (RuntimeException failure) {
      LOG.warn(
          "channel '{}': cannot save the consumer's position, so blocks may repeat after a restart",
          channel,
          CallbackFailure.printable(failure));
    } finally {
      CompletionStage<Void> leaving =
          shouldLeave ? node.leaveChan(channel) : CompletableFuture.completedStage(null);
      var _ = leaving.whenComplete((done, failure) -> release());
    }
  }

  private void release() {
    node.ledgers.remove(channel);
    onClosed.run();
    released.complete(null);
  }
}
