// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link Ledger}: blocks are appended in order and survive a restart. */
@ExtendWith(FailFast.class)
public abstract class LedgerContract {

  private static final int BLOCKS = 2_000;

  /**
   * Opens this test's ledger. The ledger is empty on the first call, and contains the previously
   * stored blocks on later calls. A test always closes the previous instance before it calls this
   * method again.
   */
  protected abstract Ledger open();

  static Bytes block(long number) {
    return Bytes.utf8("block ".repeat(50) + number);
  }

  static void append(Ledger ledger, long... numbers) {
    for (long number : numbers) {
      ledger.append(number, block(number), false);
    }
    ledger.force();
  }

  static void assertHas(Ledger ledger, long first, long height) {
    assertThat(ledger.first()).as("first()").isEqualTo(first);
    assertThat(ledger.height()).as("height()").isEqualTo(height);
    assertThat(LongStream.range(first, height))
        .allSatisfy(number -> assertThat(ledger.read(number)).contains(block(number)));
    assertThat(ledger.read(height)).isEmpty();
  }

  @Test
  void newLedgerIsEmpty() {
    try (Ledger ledger = open()) {
      assertThat(ledger.first()).isEqualTo(ledger.height());
      assertThat(ledger.configuration()).isEmpty();
      assertThat(ledger.read(0)).isEmpty();
    }
  }

  @Test
  void blocksAreThereAfterARestart() {
    try (Ledger ledger = open()) {
      append(ledger, 5, 6, 7);
      assertHas(ledger, 5, 8);
    }
    try (Ledger ledger = open()) {
      assertHas(ledger, 5, 8);
      append(ledger, 8);
      assertHas(ledger, 5, 9);
    }
  }

  @Test
  void blockIsNotAppendedTwice() {
    try (Ledger ledger = open()) {
      append(ledger, 5, 6);

      assertThatThrownBy(() -> ledger.append(6, Bytes.utf8("other"), true))
          .isInstanceOf(IllegalArgumentException.class);

      assertHas(ledger, 5, 7);
      assertThat(ledger.configuration()).isEmpty();
    }
  }

  @Test
  void ledgerRestartsAfterAGap() {
    try (Ledger ledger = open()) {
      ledger.append(1, block(1), true);
      append(ledger, 2, 3, 7, 8);

      assertHas(ledger, 7, 9);
      assertThat(ledger.configuration()).contains(block(1));
    }
    try (Ledger ledger = open()) {
      assertHas(ledger, 7, 9);
      assertThat(ledger.configuration()).contains(block(1));
    }
  }

  @Test
  void latestConfigurationIsReturned() {
    try (Ledger ledger = open()) {
      ledger.append(0, block(0), true);
      append(ledger, 1);
      assertThat(ledger.configuration()).contains(block(0));

      ledger.append(2, block(2), true);
      append(ledger, 3, 4);
      assertThat(ledger.configuration()).contains(block(2));
    }
    try (Ledger ledger = open()) {
      append(ledger, 5);
      assertThat(ledger.configuration()).contains(block(2));
    }
  }

  @Test
  void invalidConfigurationIsStoredButNeverTakesEffect() {
    try (Ledger ledger = open()) {
      ledger.append(0, block(0), true);
      ledger.appendInvalidConfiguration(1, block(1));
      append(ledger, 2);
    }
    try (Ledger ledger = open()) {
      assertHas(ledger, 0, 3);
      assertThat(ledger.configuration()).contains(block(0));
    }
  }

  @Test
  void numbersAreUnsigned() {
    try (Ledger ledger = open()) {
      append(ledger, Long.MAX_VALUE, Long.MIN_VALUE);

      assertThat(ledger.first()).isEqualTo(Long.MAX_VALUE);
      assertThat(ledger.height()).isEqualTo(Long.MIN_VALUE + 1);
      assertThat(ledger.read(Long.MIN_VALUE)).contains(block(Long.MIN_VALUE));
    }
  }

  @Test
  void blocksCanBeReadWhileOthersAreAppended() {
    try (Ledger ledger = open();
        ExecutorService reader = Executors.newSingleThreadExecutor()) {
      AtomicLong appended = new AtomicLong();
      CompletableFuture<Void> reading =
          CompletableFuture.runAsync(() -> readUpTo(BLOCKS, ledger, appended), reader);
      for (long number = 0; number < BLOCKS; number++) {
        ledger.append(number, block(number), false);
        appended.set(number + 1);
      }
      reading.join();
    }
  }

  private static void readUpTo(long height, Ledger ledger, AtomicLong appended) {
    for (long now = appended.get(); now < height; now = appended.get()) {
      if (now != 0) {
        assertThat(ledger.read(now - 1)).contains(block(now - 1));
        assertThat(ledger.read(now / 2)).contains(block(now / 2));
      }
    }
  }

  @Test
  void interruptedThreadCanAppendAndRead() {
    try (Ledger ledger = open()) {
      Thread.currentThread().interrupt();
      append(ledger, 1);
      assertThat(ledger.read(1)).isPresent();
      assertThat(Thread.interrupted()).as("the thread's interrupt status").isTrue();

      append(ledger, 2);
      assertHas(ledger, 1, 3);
    }
  }

  @Test
  void closingOrReadingAClosedLedgerDoesNotThrow() {
    Ledger ledger = open();
    append(ledger, 1);
    ledger.close();
    ledger.close();

    assertThat(ledger.read(1)).isIn(Optional.empty(), Optional.of(block(1)));
  }
}
