// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.BlockLogReadException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.testkit.contracts.BackfillableLedgerContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the backfilled blocks of a block log, and what happens to them at the next start. */
final class LedgerWithHistoryTest extends BackfillableLedgerContract {

  private static final Bytes BLOCK = Bytes.utf8("an old block ".repeat(20));

  @TempDir private Path directory;

  /** After a crash, a block log has its caller recognize the configuration blocks. */
  private Optional<Bytes> configuration = Optional.empty();

  private boolean isDiskLow;
  private boolean precedesLog = true;

  private Path log() {
    return directory.resolve("blocks");
  }

  private Path history() {
    return directory.resolve("blocks.history");
  }

  /** Continues with a copy of the files as they were before the ledger was closed. */
  @Override
  protected void simulateCrash(Ledger ledger) {
    configuration = ledger.configuration();
    try (ledger;
        Stream<Path> files = Files.list(directory)) {
      List<Path> written = files.toList();
      directory = Files.createDirectory(directory.resolve("after the crash"));
      for (Path file : written) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected BackfillableLedger open() {
    BlockLog recent =
        BlockLog.openLedger(log(), 0, (ledger, block) -> configuration.equals(Optional.of(block)));
    DiskReserve reserve = _ -> DiskReserve.require(isDiskLow ? 1 : 100, 100);
    return new LedgerWithHistory(
        "blocks",
        "use a copy",
        recent,
        new HistoryLog(log(), recent.first(), _ -> precedesLog, reserve));
  }

  /** Stores block 10, and backfills blocks 9 to 5. */
  private void backfillHalfway() {
    try (BackfillableLedger ledger = open()) {
      ledger.append(10, BLOCK, true);
      ledger.force();
      for (long number = 9; number >= 5; number--) {
        ledger.prepend(number, BLOCK);
      }
    }
  }

  private long firstAfterRestart() {
    try (BackfillableLedger ledger = open()) {
      return ledger.first();
    }
  }

  @Test
  void earlierVersionsCanStillOpenTheBlockLog() {
    backfillHalfway();

    try (BlockLog alone = BlockLog.open(log(), 0)) {
      assertThat(alone.first()).isEqualTo(10);
      assertThat(alone.height()).isEqualTo(11);
    }
  }

  @Test
  void blockThatACrashCutShortIsFetchedAgain() throws IOException {
    backfillHalfway();
    byte[] bytes = Files.readAllBytes(history());
    Files.write(history(), Arrays.copyOf(bytes, bytes.length - 30));

    assertThat(firstAfterRestart()).isEqualTo(6);
  }

  @Test
  void historyOpensWithoutItsIndex() throws IOException {
    backfillHalfway();
    Files.delete(directory.resolve("blocks.history.index"));

    assertThat(firstAfterRestart()).isEqualTo(5);
  }

  @Test
  void unreadableHistoryIsMovedAside() throws IOException {
    backfillHalfway();
    Files.writeString(history(), "something else");

    assertStartsOver();
    assertThat(directory.resolve("blocks.history.old-1")).hasContent("something else");
  }

  @Test
  void damagedBackfilledBlockAdvisesARestartWhichBackfillsAgain() throws IOException {
    backfillHalfway();
    byte[] bytes = Files.readAllBytes(history());
    bytes[bytes.length / 2] ^= 1;
    Files.write(history(), bytes);

    try (BackfillableLedger ledger = open()) {
      assertThatThrownBy(() -> ledger.read(7))
          .isInstanceOfSatisfying(
              BlockLogReadException.class,
              failure -> assertThat(failure.repair()).contains("restart", "backfills"));
    }

    assertStartsOver();
  }

  @Test
  void historyOfAnotherChainIsMovedAside() {
    backfillHalfway();
    precedesLog = false;

    assertStartsOver();
    assertThat(directory.resolve("blocks.history.old-1")).exists();
  }

  @Test
  void secondDiscardedHistoryDoesNotOverwriteTheFirst() {
    backfillHalfway();
    precedesLog = false;

    assertStartsOver();
    assertStartsOver();

    assertThat(directory.resolve("blocks.history.old-1")).exists();
    assertThat(directory.resolve("blocks.history.old-2")).exists();
  }

  @Test
  void verificationAndReplacementsSurviveARestart() {
    Bytes repaired = Bytes.utf8("repaired");
    backfillHalfway();
    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.firstVerified()).isEqualTo(10);
      ledger.markVerified(9);
      assertThat(ledger.replace(9, repaired)).isFalse();
      assertThat(ledger.replace(7, repaired)).isTrue();
      ledger.markVerified(6);
      ledger.markVerified(4);
    }

    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.firstVerified()).isEqualTo(6);
      assertThat(ledger.read(7)).contains(repaired);
      assertThat(ledger.read(6)).contains(BLOCK);
      assertThat(ledger.read(9)).contains(BLOCK);
    }
  }

  @Test
  void verificationStartsOverIfACrashLostVerifiedBlocks() throws IOException {
    backfillHalfway();
    try (BackfillableLedger ledger = open()) {
      ledger.markVerified(5);
    }
    byte[] bytes = Files.readAllBytes(history());
    Files.write(history(), Arrays.copyOf(bytes, bytes.length - 30));

    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.firstVerified()).isEqualTo(10);
    }
  }

  private void assertStartsOver() {
    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.first()).isEqualTo(10);
      assertThat(ledger.read(5)).isEmpty();
      assertThat(ledger.prepend(9, BLOCK)).isTrue();
    }
  }

  @Test
  void oldBlocksLeaveTheReserveToNewBlocks() {
    backfillHalfway();
    isDiskLow = true;

    try (BackfillableLedger ledger = open()) {
      assertThatThrownBy(() -> ledger.prepend(4, BLOCK))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("reserved for new blocks");
      ledger.append(11, BLOCK, false);
      isDiskLow = false;
      assertThat(ledger.prepend(4, BLOCK)).isTrue();
    }
  }

  @Test
  void closedHistoryStoresNothing() {
    HistoryLog history = new HistoryLog(log(), 1, _ -> true, _ -> {});
    history.close();

    assertThat(history.prepend(1, 0, BLOCK)).isFalse();
    assertThat(history()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks.history.index", "blocks.history.audit.index"})
  void historyThatCannotBeOpenedIsKeptAndUsedLater(String index) throws IOException {
    backfillHalfway();
    try (BackfillableLedger ledger = open()) {
      ledger.markVerified(6);
    }
    Files.delete(directory.resolve(index));
    Path obstacle = Files.createDirectory(directory.resolve(index));

    try (BackfillableLedger ledger = open()) {
      assertThatThrownBy(() -> ledger.prepend(9, BLOCK)).isInstanceOf(UncheckedIOException.class);
      Files.delete(obstacle);

      assertThat(ledger.prepend(9, BLOCK)).isFalse();
      assertThat(ledger.first()).isEqualTo(5);
      assertThat(ledger.firstVerified()).isEqualTo(6);
    }
  }
}
