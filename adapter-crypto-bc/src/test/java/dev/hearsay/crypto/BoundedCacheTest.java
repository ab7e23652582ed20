// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BoundedCacheTest {

  private static final int THREADS = 8;
  private static final int KEYS = 500_000;

  private final BoundedCache<Integer, String> cache = new BoundedCache<>(10, 1000, String::length);

  @Test
  void addedEntryIsFound() {
    cache.put(1, "one");
    assertThat(cache.get(1)).contains("one");
    assertThat(cache.get(2)).isEmpty();
  }

  @Test
  void sizeNeverExceedsTheMaximum() {
    for (int i = 0; i < 1000; i++) {
      cache.put(i, "value");
      assertThat(cache.size()).isLessThanOrEqualTo(10);
    }
    assertThat(cache.get(999)).isPresent();
    assertThat(cache.get(0)).isEmpty();
  }

  @Test
  void usedEntryIsNotEvicted() {
    cache.put(-1, "favourite");
    for (int i = 0; i < 1000; i++) {
      cache.put(i, "value");
      assertThat(cache.get(-1)).contains("favourite");
    }
  }

  @Test
  void concurrentWritersLoseNoEntry() {
    var roomy = new BoundedCache<Integer, String>(4 * KEYS, Long.MAX_VALUE, String::length);

    putConcurrently(roomy);

    assertThat(IntStream.range(0, KEYS).filter(key -> roomy.get(key).isEmpty()).count()).isZero();
  }

  @Test
  void eachConcurrentWriterExceedsTheMaximumByAtMostOneEntryPerGeneration() {
    var small = new BoundedCache<Integer, String>(10, Long.MAX_VALUE, String::length);

    putConcurrently(small);

    assertThat(small.size()).isLessThanOrEqualTo(10 + 2 * THREADS);
  }

  /** Adds each key once. Uses its own threads, because the common pool may have only one. */
  private static void putConcurrently(BoundedCache<Integer, String> target) {
    Phaser start = new Phaser(THREADS);
    AtomicInteger next = new AtomicInteger();
    Runnable writer =
        () -> {
          start.arriveAndAwaitAdvance();
          for (int key = next.getAndIncrement(); key < KEYS; key = next.getAndIncrement()) {
            target.put(key, "value");
          }
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      IntStream.range(0, THREADS)
          .mapToObj(thread -> CompletableFuture.runAsync(writer, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Test
  void largeEntriesAreLimitedByTheirBytes() {
    for (int i = 0; i < 100; i++) {
      cache.put(i, "x".repeat(250));
      assertThat(cache.size()).isLessThanOrEqualTo(4);
    }
    assertThat(cache.get(99)).isPresent();
  }

  @Test
  void entryThatIsAddedAgainCountsOnce() {
    cache.put(0, "first");
    for (int i = 0; i < 100; i++) {
      cache.put(1, "x".repeat(250));
    }
    assertThat(cache.get(0)).isPresent();
  }
}
