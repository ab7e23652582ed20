// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.UnusableBlockLogException;
import dev.hearsay.platform.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backfilled blocks of one ledger, in a file next to the ledger's block log. The history has no
 * gaps, and ends directly below the first block of that log.
 *
 * <p>Blocks are backfilled from newest to oldest, but a {@link BlockLog} requires ascending
 * numbers. The file is therefore a block log that stores block <i>n</i> under the number
 * 2<sup>64</sup> - 2 - <i>n</i>.
 *
 * <p>A second log with the same numbering, the audit log, records the verification of signatures.
 * It has the replacement for each block whose signatures were invalid, and an empty record for each
 * block down to which the history was {@linkplain #markVerified marked} as verified. Blocks are
 * verified from newest to oldest, so the last record tells how far verification has come.
 *
 * <p>The blocks can be fetched again, so a file that is damaged or does not fit the ledger is moved
 * aside, and the history starts over. After any other I/O error, the file is kept, and the next
 * block tries to open it again. Thread-safe.
 */
final class HistoryLog implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final String SUFFIX = ".history";
  private static final String MISFIT = "they do not lead up to the ledger's first block";

  /** The number of bytes between two flushes, and between two checks of the free space. */
  private static final long FLUSH_BYTES = 8 << 20;

  private final Path file;
  private final Path auditFile;
  private final DiskReserve reserve;

  /** The open file, or null if there are no blocks yet. */
  private volatile @Nullable Run run;

  /** Opens the existing file. Null if there is no such file, or it has been examined. */
  private @Nullable Runnable unopened;

  private long unflushedBytes;
  private boolean closed;

  /** The open files of a history whose blocks end at {@code end}, exclusive. */
  private record Run(BlockLog log, BlockLog audit, long end) {

    long first() {
      return end - log.size();
    }
  }

  /**
   * Opens the history of a block log that this process has locked.
   *
   * @param end the number of the first block in the block log
   * @param precedesLog returns whether a block is the predecessor of that first block
   */
  HistoryLog(Path blockLog, long end, Predicate<Bytes> precedesLog, DiskReserve reserve) {
    this.file = fileOf(blockLog);
    this.auditFile = auditFileOf(blockLog);
    this.reserve = reserve;
    if (!Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      unopened = () -> resume(end, precedesLog);
      try {
        unopened.run();
      } catch (UncheckedIOException failure) {
        warnUnusable(failure);
      }
    }
  }

  static Path fileOf(Path blockLog) {
    return FileNames.sibling(blockLog, SUFFIX);
  }

  static Path auditFileOf(Path blockLog) {
    return FileNames.sibling(blockLog, SUFFIX + ".audit");
  }

  private void resume(long end, Predicate<Bytes> precedesLog) {
    try {
      BlockLog log = open(end).log();
      boolean fits =
          log.first() == keyOf(end - 1)
              && (log.size() == 0 || log.read(keyOf(end - 1)).filter(precedesLog).isPresent());
      if (!fits) {
        startOver(MISFIT);
      }
    } catch (UncheckedIOException unreadable) {
      if (!isDamage(unreadable)) {
        closeFile();
        throw unreadable;
      }
      startOver(String.valueOf(unreadable.getMessage()));
    }
    unopened = null;
  }

  private static boolean isDamage(UncheckedIOException failure) {
    return failure.getCause() instanceof UnusableBlockLogException;
  }

  private Run open(long end) {
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      BlockLog.delete(auditFile);
    }
    BlockLog log = openLog(file, end);
    Run opened;
    try {
      opened = new Run(log, openAudit(log, end), end);
    } catch (Throwable failure) {
      Closer.closeAfter(failure, log);
      throw failure;
    }
    run = opened;
    return opened;
  }

  /** Opens the audit log. If it is damaged or ahead of the history, verification starts over. */
  private BlockLog openAudit(BlockLog history, long end) {
    try {
      BlockLog audit = openLog(auditFile, end);
      if (!BlockNumbers.isBelow(history.height(), audit.height())) {
        return audit;
      }
      audit.close();
    } catch (UncheckedIOException failure) {
      if (!isDamage(failure)) {
        throw failure;
      }
      LOG.warn(
          "the backfilled blocks in {} will be verified again: {}", file, failure.getMessage());
    }
    BlockLog.delete(auditFile);
    return openLog(auditFile, end);
  }

  private static BlockLog openLog(Path path, long end) {
    return BlockLog.openLedger(path, keyOf(end - 1), (before, block) -> false);
  }

  /** Converts a block number to its number in the files, or back. */
  private static long keyOf(long number) {
    return BlockNumbers.HIGHEST - 1 - number;
  }

  /** Closes the file and moves it aside. If that fails, the next block tries again. */
  private void startOver(String reason) {
    try {
      closeFile();
      LOG.warn(
          "the backfilled blocks in {} were moved to {} and will be fetched again: {}",
          file,
          moveAside(),
          reason);
    } catch (UncheckedIOException failure) {
      warnUnusable(failure);
    }
  }

  private void warnUnusable(UncheckedIOException failure) {
    LOG.warn("the backfilled blocks in {} cannot be used: {}", file, failure.getMessage());
  }

  private Path moveAside() {
    BlockLog.delete(auditFile);
    return GaplessLedger.putAside(file);
  }

  /** Returns the first block of a ledger whose block log starts at {@code end}. */
  long firstBelow(long end) {
    Run current = run;
    return current != null && current.end() == end ? current.first() : end;
  }

  Optional<Bytes> read(long number) {
    Run current = run;
    if (current == null) {
      return Optional.empty();
    }
    long key = keyOf(number);
    return current
        .audit()
        .read(key)
        .filter(block -> !block.isEmpty())
        .or(() -> current.log().read(key));
  }

  /** Returns the first verified block of a ledger whose block log starts at {@code end}. */
  long firstVerified(long end) {
    Run current = run;
    return current == null || current.end() != end || current.audit().size() == 0
        ? end
        : keyOf(current.audit().height() - 1);
  }

  /** Records that the blocks from the given number up to {@code end} are verified. */
  void markVerified(long end, long first) {
    var _ = audit(end, first, Bytes.EMPTY, /* isDurable= */ false);
  }

  /** Replaces the highest block that is not verified yet, and returns whether that was possible. */
  boolean replace(long end, long number, Bytes block) {
    reserve.require(file);
    return audit(end, number, block, /* isDurable= */ true);
  }

  private synchronized boolean audit(long end, long number, Bytes record, boolean isDurable) {
    Run current = run;
    if (current == null
        || BlockNumbers.isBelow(number, firstBelow(end))
        || !BlockNumbers.isBelow(number, firstVerified(end))) {
      return false;
    }
    current.audit().appendLater(keyOf(number), record);
    if (isDurable || number == 0) {
      current.audit().force();
    }
    return true;
  }

  /**
   * Stores a block as described in {@link dev.hearsay.domain.port.BackfillableLedger#prepend}.
   *
   * @param end the number of the first block in the block log
   */
  synchronized boolean prepend(long end, long number, Bytes block) {
    if (unopened != null && !closed) {
      unopened.run();
    }
    long first = firstBelow(end);
    if (closed || first == 0 || number != first - 1) {
      return false;
    }
    if (unflushedBytes == 0 && number != 0) {
      reserve.require(file);
    }
    BlockLog log = runEndingAt(end).log();
    log.appendLater(keyOf(number), block);
    unflushedBytes += block.length();
    if (number == 0 || unflushedBytes >= FLUSH_BYTES) {
      unflushedBytes = 0;
      log.force();
    }
    return true;
  }

  private Run runEndingAt(long end) {
    Run current = run;
    if (current != null && current.end() == end) {
      return current;
    }
    if (Files.exists(file)) {
      startOver(MISFIT);
    }
    if (Files.exists(file)) {
      throw new UncheckedIOException(new IOException(file + " cannot be moved aside"));
    }
    return open(end);
  }

  private void closeFile() {
    Run current = run;
    run = null;
    unflushedBytes = 0;
    if (current != null) {
      try (BlockLog log = current.log();
          BlockLog audit = current.audit()) {
        log.force();
        audit.force();
      }
    }
  }

  @Override
  public synchronized void close() {
    try {
      closed = true;
      closeFile();
    } catch (UncheckedIOException failure) {
      LOG.warn("some backfilled blocks will be fetched again: {}", failure.getMessage());
    }
  }
}
