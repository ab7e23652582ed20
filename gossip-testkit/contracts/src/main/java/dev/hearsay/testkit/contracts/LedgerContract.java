// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Ledger}: blocks are appended in order and survive a restart. One bug
 * often fails many tests, so the basic rules run first. Start with the first failure.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
@TestMethodOrder(OrderAnnotation.class)
public abstract class LedgerContract {

  private static final int BLOCKS = 2_000;

  /**
   * Opens this test's ledger. The ledger is empty on the first call, and contains the previously
   * stored blocks on later calls. A test always closes the previous instance before it calls this
   * method again.
   */
  protected abstract Ledger open();

  /**
   * Ends a ledger as a crash would, so that the next call to {@link #open} finds only what was
   * durable. For example, copy the ledger's files, close it, and restore the copies. The default
   * implementation closes the ledger and skips the test.
   */
  protected void simulateCrash(Ledger ledger) {
    ledger.close();
    Assumptions.abort("override simulateCrash to test that force() makes blocks durable");
  }

  /** Opens the ledger again. A failure says that it occurred after the restart. */
  private void afterRestart(Consumer<Ledger> assertions) {
    try (Ledger ledger = open()) {
      assertions.accept(ledger);
    } catch (AssertionError e) {
      AssertionError failure = new AssertionError("After a restart: " + e.getMessage(), e);
      failure.setStackTrace(e.getStackTrace());
      throw failure;
    }
  }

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
    assertThat(ledger.height()).as("height()").isEqualTo(height);
    assertThat(ledger.first()).as("first()").isEqualTo(first);
    assertHasBlocks(ledger, LongStream.range(0, height - first).map(i -> first + i).toArray());
    assertLacks(ledger, height);
  }

  static void assertHasBlocks(Ledger ledger, long... numbers) {
    for (long number : numbers) {
      assertThat(ledger.read(number))
          .as("read(%s)", Long.toUnsignedString(number))
          .contains(block(number));
    }
  }

  private static void assertConfiguration(Ledger ledger, Bytes block) {
    assertThat(ledger.configuration()).as("configuration()").contains(block);
  }

  static void assertLacks(Ledger ledger, long... numbers) {
    for (long number : numbers) {
      assertThat(ledger.read(number)).as("read(%s)", Long.toUnsignedString(number)).isEmpty();
    }
  }

  @Test
  @Order(1)
  @DisplayName("a new ledger has no blocks and no configuration")
  void newLedgerIsEmpty() {
    try (Ledger ledger = open()) {
      assertThat(ledger.first()).as("first()").isEqualTo(ledger.height());
      assertThat(ledger.configuration()).as("configuration()").isEmpty();
      assertThat(ledger.read(0)).isEmpty();
    }
  }

  @Test
  @DisplayName("an empty ledger can be forced and reopened")
  void emptyLedgerIsStillEmptyAfterARestart() {
    try (Ledger ledger = open()) {
      assertThatCode(ledger::force).as("force()").doesNotThrowAnyException();
    }
    afterRestart(ledger -> {
      assertThat(ledger.first()).as("first()").isEqualTo(ledger.height());
      append(ledger, 0);
      assertHas(ledger, 0, 1);
    });
  }

  @Test
  @Order(2)
  @DisplayName("an appended block and its configuration are visible before force()")
  void blockIsVisibleBeforeItIsDurable() {
    try (Ledger ledger = open()) {
      append(ledger, 0);
      assertHas(ledger, 0, 1);

      ledger.append(1, block(1), true);

      assertHas(ledger, 0, 2);
      assertConfiguration(ledger, block(1));
    }
  }

  @Test
  @DisplayName("blocks survive a restart")
  void blocksAreThereAfterARestart() {
    try (Ledger ledger = open()) {
      append(ledger, 5, 6, 7);
      assertHas(ledger, 5, 8);
    }
    afterRestart(ledger -> {
      assertHas(ledger, 5, 8);
      append(ledger, 8);
      assertHas(ledger, 5, 9);
    });
  }

  @Test
  @Order(4)
  @DisplayName("blocks and configurations that are appended after a restart survive the next one")
  void blocksAreThereAfterEveryRestart() {
    for (long number : new long[] {0, 1, 2}) {
      try (Ledger ledger = open()) {
        ledger.append(number, block(number), true);
        ledger.force();
      }
      afterRestart(ledger -> {
        assertHas(ledger, 0, number + 1);
        assertConfiguration(ledger, block(number));
      });
    }
  }

  @Test
  @DisplayName("force() makes blocks and their configuration durable")
  void forcedBlocksSurviveACrash() {
    Ledger crashing = open();
    append(crashing, 0);
    crashing.append(1, block(1), true);
    append(crashing, 2);

    simulateCrash(crashing);

    afterRestart(ledger -> {
      assertHas(ledger, 0, 3);
      assertConfiguration(ledger, block(1));
    });
  }

  @Test
  @DisplayName("a block is binary data, and is stored byte for byte")
  void binaryBlockIsStoredExactly() {
    assertStoredExactly(Buffers.binary(300, 1));
  }

  @Test
  @DisplayName("a block may be a view of a larger array")
  void viewOfALargerArrayIsStoredExactly() {
    assertStoredExactly(Buffers.view(block(1)));
  }

  @Test
  @DisplayName("a block may have several megabytes")
  void largeBlockIsStoredExactly() {
    assertStoredExactly(Bytes.utf8("block 1 ".repeat(Buffers.LARGE / 8)));
  }

  private void assertStoredExactly(Bytes block) {
    Bytes expected = Buffers.copy(block);
    try (Ledger ledger = open()) {
      append(ledger, 0);
      assertHas(ledger, 0, 1);

      ledger.append(1, block, true);
      append(ledger, 2);

      assertThat(ledger.read(1)).contains(expected);
    }
    afterRestart(ledger -> {
      assertThat(ledger.read(1)).as("read(1)").contains(expected);
      assertConfiguration(ledger, expected);
      assertHasBlocks(ledger, 0, 2);
    });
  }

  @Test
  @DisplayName("a block that was read is not changed by later calls")
  void returnedBlockIsNotOverwritten() {
    try (Ledger ledger = open()) {
      append(ledger, 1, 2);
      Optional<Bytes> read = ledger.read(1);
      assertThat(read).contains(block(1));

      append(ledger, 3);
      assertHasBlocks(ledger, 2, 3);

      assertThat(read).contains(block(1));
    }
  }

  @Test
  @Order(6)
  @DisplayName("the last block cannot be overwritten")
  void blockIsNotAppendedTwice() {
    try (Ledger ledger = open()) {
      append(ledger, 5, 6);

      assertThatThrownBy(() -> ledger.append(6, Bytes.utf8("other"), true))
          .isInstanceOf(IllegalArgumentException.class);

      assertHas(ledger, 5, 7);
      assertThat(ledger.configuration()).as("configuration()").isEmpty();
    }
  }

  @Test
  @Order(7)
  @DisplayName("append rejects every number below the height, also after a restart")
  void numberBelowTheHeightIsRejected() {
    assertRejectsNumbersBelowTheHeight(
        (ledger, number) -> ledger.append(number, block(number), false));
  }

  @Test
  @DisplayName("appendInvalidConfiguration rejects every number below the height")
  void invalidConfigurationBelowTheHeightIsRejected() {
    assertRejectsNumbersBelowTheHeight(
        (ledger, number) -> ledger.appendInvalidConfiguration(number, block(number)));
  }

  private void assertRejectsNumbersBelowTheHeight(ObjLongConsumer<Ledger> append) {
    try (Ledger ledger = open()) {
      append(ledger, 5, 6);
      append.accept(ledger, 7);
      ledger.force();
      assertHas(ledger, 5, 8);

      assertRejects(ledger, append, 7, 6, 5, 4, 0);
    }
    afterRestart(ledger -> {
      assertRejects(ledger, append, 7, 6, 5, 4, 0);
      assertHas(ledger, 5, 8);
      assertLacks(ledger, 4, 0);
    });
  }

  private static void assertRejects(
      Ledger ledger, ObjLongConsumer<Ledger> append, long... numbers) {
    for (long number : numbers) {
      assertThat(catchThrowable(() -> append.accept(ledger, number)))
          .as("the exception for block %s", Long.toUnsignedString(number))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("a block that was never appended is missing")
  void blockThatWasNeverAppendedIsMissing() {
    try (Ledger ledger = open()) {
      append(ledger, 2, 3, 7, 8);
      assertHas(ledger, 7, 9);

      assertLacks(ledger, 0, 1, 4, 6, 10, (1L << 32) + 7, Long.MIN_VALUE + 7, -1);
    }
  }

  @Test
  @Order(5)
  @DisplayName("first() follows the latest gap, however small it is")
  void ledgerRestartsAfterEveryGap() {
    try (Ledger ledger = open()) {
      append(ledger, 1, 2, 7, 8);
      assertHas(ledger, 7, 9);

      append(ledger, 10);

      assertHas(ledger, 10, 11);
    }
    afterRestart(ledger -> {
      assertHas(ledger, 10, 11);
    });
  }

  @Test
  @DisplayName("the block after a gap may be a configuration, valid or not")
  void configurationMayFollowAGap() {
    try (Ledger ledger = open()) {
      ledger.append(0, block(0), true);

      ledger.append(4, block(4), true);
      assertConfiguration(ledger, block(4));

      ledger.appendInvalidConfiguration(8, block(8));
      ledger.force();
      assertHas(ledger, 8, 9);
    }
    afterRestart(ledger -> {
      assertHas(ledger, 8, 9);
      assertConfiguration(ledger, block(4));
    });
  }

  @Test
  @DisplayName("after a gap, first() is the block after the gap and the configuration is kept")
  void ledgerRestartsAfterAGap() {
    try (Ledger ledger = open()) {
      ledger.append(1, block(1), true);
      append(ledger, 2, 3, 7, 8);

      assertHas(ledger, 7, 9);
      assertConfiguration(ledger, block(1));
    }
    afterRestart(ledger -> {
      assertHas(ledger, 7, 9);
      assertConfiguration(ledger, block(1));
    });
  }

  @Test
  @Order(3)
  @DisplayName("configuration() returns the latest block that configures")
  void latestConfigurationIsReturned() {
    try (Ledger ledger = open()) {
      ledger.append(0, block(0), true);
      append(ledger, 1);
      assertConfiguration(ledger, block(0));

      ledger.append(2, block(2), true);
      append(ledger, 3, 4);
      assertConfiguration(ledger, block(2));
    }
    afterRestart(ledger -> {
      append(ledger, 5);
      assertConfiguration(ledger, block(2));
    });
  }

  @Test
  @DisplayName("an invalid configuration is stored but never takes effect")
  void invalidConfigurationIsStoredButNeverTakesEffect() {
    try (Ledger ledger = open()) {
      ledger.append(0, block(0), true);
      ledger.appendInvalidConfiguration(1, block(1));
      assertConfiguration(ledger, block(0));
      append(ledger, 2);
    }
    afterRestart(ledger -> {
      assertHas(ledger, 0, 3);
      assertConfiguration(ledger, block(0));
    });
  }

  @Test
  @DisplayName("appendInvalidConfiguration keeps a configuration from taking effect after a crash")
  void invalidConfigurationDoesNotTakeEffectAfterACrash() {
    Ledger crashing = open();
    crashing.append(0, block(0), true);
    crashing.appendInvalidConfiguration(1, block(1));
    crashing.force();

    simulateCrash(crashing);

    afterRestart(ledger -> {
      assertConfiguration(ledger, block(0));
    });
  }

  @Test
  @Order(8)
  @DisplayName("block numbers are unsigned")
  void numbersAreUnsigned() {
    try (Ledger ledger = open()) {
      append(ledger, Long.MAX_VALUE, Long.MIN_VALUE);

      assertThat(ledger.first()).as("first()").isEqualTo(Long.MAX_VALUE);
      assertThat(ledger.height()).as("height()").isEqualTo(Long.MIN_VALUE + 1);
      assertThat(ledger.read(Long.MIN_VALUE)).contains(block(Long.MIN_VALUE));
    }
  }

  @Test
  @Order(9)
  @DisplayName("append compares block numbers as unsigned values")
  void numberBelowAnUnsignedHeightIsRejected() {
    try (Ledger ledger = open()) {
      append(ledger, Long.MAX_VALUE, Long.MIN_VALUE);
      assertHasBlocks(ledger, Long.MAX_VALUE, Long.MIN_VALUE);

      assertRejects(ledger, (to, number) -> append(to, number), Long.MAX_VALUE, 1);
    }
  }

  @Test
  @DisplayName("a reopened ledger orders its blocks by their unsigned 64-bit numbers")
  void orderOfBlocksSurvivesARestart() {
    // Each pair is out of order as text, as a signed or unsigned int, or as a signed long.
    for (long lower : new long[] {9, Integer.MAX_VALUE, (1L << 32) - 1, Long.MAX_VALUE}) {
      try (Ledger ledger = open()) {
        ledger.append(lower, block(lower), true);
        ledger.append(lower + 1, block(lower + 1), true);
        ledger.force();
        assertHas(ledger, lower, lower + 2);
      }
      afterRestart(ledger -> {
        assertHas(ledger, lower, lower + 2);
        assertConfiguration(ledger, block(lower + 1));
      });
    }
  }

  @Test
  @DisplayName("other threads can read while blocks are appended")
  void blocksCanBeReadWhileOthersAreAppended() {
    try (Ledger ledger = open();
        ExecutorService reader = Executors.newSingleThreadExecutor()) {
      append(ledger, 0);
      AtomicLong appended = new AtomicLong(1);
      CompletableFuture<Void> reading =
          CompletableFuture.runAsync(() -> readUpTo(BLOCKS, ledger, appended), reader);
      for (long number = 1; number < BLOCKS; number++) {
        ledger.append(number, block(number), false);
        appended.set(number + 1);
      }
      Concurrently.join(reading);
    }
  }

  private static void readUpTo(long height, Ledger ledger, AtomicLong appended) {
    long now;
    do {
      now = appended.get();
      assertHasBlocks(ledger, now - 1, now / 2);
    } while (now < height);
  }

  @Test
  @DisplayName("an interrupted thread can use the ledger and stays interrupted")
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
  @DisplayName("closing or reading a closed ledger does not throw")
  void closingOrReadingAClosedLedgerDoesNotThrow() {
    Ledger ledger = open();
    append(ledger, 1);
    ledger.close();

    assertThatCode(ledger::close).as("the second close()").doesNotThrowAnyException();
    assertThatCode(() -> ledger.read(1)).as("read(1)").doesNotThrowAnyException();
    assertThat(ledger.read(1)).isIn(Optional.empty(), Optional.of(block(1)));
  }
}
