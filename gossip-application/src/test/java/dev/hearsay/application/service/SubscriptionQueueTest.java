// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class SubscriptionQueueTest {

  private static final Duration LONG = Duration.ofSeconds(20);

  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Throwable> failed = new CompletableFuture<>();
  private final AtomicInteger closings = new AtomicInteger();
  private final AtomicInteger taken = new AtomicInteger();
  private final ThreadPool consumers = Threads.pool("test", 2);
  private final SubscriptionQueue<String> queue =
      new SubscriptionQueue<>(
          text -> !text.startsWith("dull"),
          consumers,
          thrown -> {
            failures.add(thrown);
            failed.complete(thrown);
          },
          closings::incrementAndGet,
          () -> false);

  @Test
  void messagesAreReadInOrder() throws InterruptedException {
    put("a", "b");

    assertThat(queue.poll(LONG)).contains("a");
    assertThat(queue.poll(LONG)).contains("b");
    assertThat(queue.poll(Duration.ZERO)).isEmpty();
    assertThat(taken).hasValue(2);
  }

  @Test
  void readerWaitsForTheNextMessage() throws Exception {
    CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> queue.iterator().next());

    put("late");

    assertThat(read.get(20, TimeUnit.SECONDS)).isEqualTo("late");
  }

  @Test
  void filteredMessagesAreSkippedAndCountAsRead() throws InterruptedException {
    put("dull 1", "dull 2", "good");

    assertThat(queue.poll(LONG)).contains("good");
    assertThat(taken).hasValue(3);
  }

  @Test
  void queuedMessagesCanBeReadAfterTheNodeHasStopped() {
    put("a", "b");
    queue.end();
    put("c");

    assertThat(queue.hasEnded()).isFalse();
    assertThat(queue).containsExactly("a", "b");
    assertThat(queue.hasEnded()).isTrue();
  }

  @Test
  void closedQueueReturnsNoMessages() throws InterruptedException {
    put("a");
    queue.close();
    queue.close();
    put("b");

    assertThat(queue.poll(LONG)).isEmpty();
    assertThat(queue.hasEnded()).isTrue();
    assertThat(closings.get()).isPositive();
  }

  @Test
  void iteratorEndsWithTheQueue() {
    queue.end();
    Iterator<String> messages = queue.iterator();

    assertThat(messages.hasNext()).isFalse();
    assertThatThrownBy(messages::next).isInstanceOf(NoSuchElementException.class);
  }

  @Test
  void interruptedReaderStopsAndStaysInterrupted() {
    Thread.currentThread().interrupt();

    assertThat(queue.iterator().hasNext()).isFalse();
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void consumerGetsTheNextMessageAfterAnException() throws InterruptedException {
    LinkedBlockingQueue<String> consumed = new LinkedBlockingQueue<>();
    queue.consume(text -> {
      if (text.equals("bad")) {
        throw new IllegalArgumentException("bad taste");
      }
      consumed.add(text);
    });

    put("bad", "good");

    assertThat(consumed.poll(20, TimeUnit.SECONDS)).isEqualTo("good");
    assertThat(failures).singleElement().asString().contains("bad taste");
  }

  @Test
  void idleConsumerNeedsNoThread() throws InterruptedException {
    LinkedBlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
    consumers.release();
    queue.consume(text -> threads.add(Thread.currentThread()));

    put("a");
    Thread first = threads.take();
    first.join();
    put("b");

    assertThat(threads.take()).isNotSameAs(first);
  }

  @Test
  void twoReadersShareTheMessages() {
    put("a", "b", "c", "d");
    queue.end();
    List<String> read = new ArrayList<>();
    Iterator<String> one = queue.iterator();
    Iterator<String> other = queue.iterator();

    while (one.hasNext() && other.hasNext()) {
      read.add(one.next());
      read.add(other.next());
    }

    assertThat(read).containsExactly("a", "b", "c", "d");
  }

  @Test
  void readerThatReadsNothingIsCutOffAfterTheQueuedMessages() throws InterruptedException {
    put("a", "b");

    assertThat(queue.cutOffIfUnread()).isTrue();
    put("too late");

    assertThat(queue.hasEnded()).as("the exception was not thrown yet").isFalse();
    assertThat(queue.poll(Duration.ZERO)).contains("a");
    assertThat(queue.poll(Duration.ZERO)).contains("b");
    assertThatThrownBy(() -> queue.poll(Duration.ZERO))
        .isInstanceOf(SubscriptionCutOffException.class);
    queue.close();
    assertThat(queue.hasEnded()).isTrue();
  }

  @Test
  void readerThatMadeProgressIsNotCutOff() throws InterruptedException {
    put("a", "b", "c");
    queue.poll(Duration.ZERO);

    assertThat(queue.cutOffIfUnread()).as("read since the last call").isFalse();
    assertThat(queue.cutOffIfUnread()).as("nothing read since the last call").isTrue();
    assertThat(queue.cutOffIfUnread()).as("already cut off").isFalse();
  }

  @Test
  void readerThatHasReadEverythingIsNotCutOff() throws InterruptedException {
    put("a");
    queue.poll(Duration.ZERO);

    assertThat(queue.cutOffIfUnread()).isFalse();
    assertThat(queue.cutOffIfUnread()).isFalse();
  }

  @Test
  void consumerThatIsCutOffStopsAndIsReported() {
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    CompletableFuture<Void> begun = new CompletableFuture<>();
    put("a", "b");
    queue.consume(text -> {
      begun.complete(null);
      goOn.join();
    });
    begun.join();
    queue.cutOffIfUnread();
    assertThat(queue.cutOffIfUnread()).isTrue();

    goOn.complete(null);

    assertThat(failed.join()).isInstanceOf(SubscriptionCutOffException.class);
  }

  private void put(String... messages) {
    for (String message : messages) {
      queue.put(message, taken::incrementAndGet);
    }
  }
}
