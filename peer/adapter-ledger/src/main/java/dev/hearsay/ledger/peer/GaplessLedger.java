// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.WorkMeter;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.UnusableBlockLogException;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.platform.FileNames;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ledger backed by a block log that has no gaps. The log starts with the join block. If it skips
 * to a later join block, the ledger starts a new log that begins with the newest configuration
 * block, and keeps the old log under a different name. If the log is corrupt, the ledger likewise
 * switches to a new log, which continues from the last intact block.
 */
final class GaplessLedger implements Ledger {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** How long a copy may take before its progress is logged. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(5);

  private static final long COPY_STEP_BYTES = 64 << 20;

  private final Path file;

  /** The path of a complete log that is about to replace the current log. */
  private final Path copy;

  /** The path of the replacement log while it is being written. */
  private final Path unfinished;

  private final BiPredicate<Ledger, Bytes> configures;
  private final BlockFormat format;
  private volatile BlockLog log;

  /**
   * Opens a log, creating it if necessary.
   *
   * @param start the join block
   * @param configures the configuration block predicate for {@link BlockLog#openLedger}
   * @throws UncheckedIOException under the same conditions as {@link BlockLog#openLedger}
   */
  GaplessLedger(Path file, Bytes start, BlockFormat format, BiPredicate<Ledger, Bytes> configures) {
    this.file = file;
    this.copy = FileNames.sibling(file, ".new");
    this.unfinished = FileNames.sibling(file, ".part");
    this.configures = configures;
    this.format = format;
    this.log = openLog();
    try {
      BlockLog.delete(copy);
      BlockLog.delete(unfinished);
      start(start);
    } catch (Throwable failure) {
      Closer.closeAfter(failure, log);
      throw failure;
    }
  }

  /**
   * Opens the log. If a crash or an error interrupted the replacement of the log, this method first
   * completes the replacement by renaming the copy.
   */
  private BlockLog openLog() {
    if (Files.notExists(file) && Files.exists(copy)) {
      move(copy, file);
    }
    try {
      return BlockLog.openLedger(file, 0, configures);
    } catch (UncheckedIOException failure) {
      if (failure.getCause() instanceof UnusableBlockLogException damaged
          && damaged.intactBytes() > 0) {
        keepIntact(damaged);
        return BlockLog.openLedger(file, 0, configures);
      }
      throw failure;
    }
  }

  /**
   * Replaces a corrupt log with a new log that contains the blocks that precede the corrupt data.
   */
  private void keepIntact(UnusableBlockLogException damaged) {
    try {
      copyStart(damaged.intactBytes());
    } catch (IOException noSpace) {
      BlockLog.delete(unfinished);
      throw new UncheckedIOException(
          "cannot copy the blocks in " + file + ": " + noSpace.getMessage(), noSpace);
    }
    BlockLog.delete(copy);
    move(unfinished, copy);
    Path aside = putAside(file);
    move(copy, file);
    LOG.warn(
        "the ledger in {} is damaged at byte {}: it resumes after the last intact block and fetches"
            + " the rest again; the damaged file was moved to {}",
        file,
        damaged.intactBytes(),
        aside);
  }

  private void copyStart(long length) throws IOException {
    BlockLog.delete(unfinished);
    FileAccess.GROUP.create(unfinished);
    try (FileChannel from = FileChannel.open(file, StandardOpenOption.READ);
        FileChannel to = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
      WorkMeter meter = new WorkMeter("MiB", QUIET_TIME);
      for (long at = 0; at < length; ) {
        reportCopy(meter, at >> 20, length >> 20);
        long copied = from.transferTo(at, Math.min(length - at, COPY_STEP_BYTES), to);
        if (copied == 0) {
          throw new EOFException("it was truncated");
        }
        at += copied;
      }
    }
    DurableFiles.force(unfinished);
  }

  private void reportCopy(WorkMeter meter, long done, long total) {
    meter
        .update(done, total, new SystemTime().get())
        .ifPresent(due -> LOG.info("copying the ledger in {}: {}", file, due.describe()));
  }

  /** Renames a closed log like {@link BlockLog#move}, but throws an unchecked exception. */
  static void move(Path from, Path to) {
    try {
      BlockLog.move(from, to);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot rename " + from + ": " + e.getMessage(), e);
    }
  }

  /**
   * Renames a closed log, keeping it in the same directory.
   *
   * @return the new path
   * @throws UncheckedIOException if the log cannot be renamed
   */
  static Path putAside(Path log) {
    Path aside = NumberedFile.unused(log, ".old-", 1);
    move(log, aside);
    return aside;
  }

  private void start(Bytes block) {
    if (log.size() == 0) {
      log.append(numberOf(block), block, true);
      log.force();
    } else if (log.size() > log.height() - log.first() + 1) {
      removeGaps();
    }
  }

  /**
   * Switches to a log without gaps. If the disk is full or the index is inconsistent, the ledger
   * keeps using its current log.
   */
  private void removeGaps() {
    long first = log.first();
    try {
      copy(first);
    } catch (UncheckedIOException | IllegalArgumentException failure) {
      LOG.warn(
          "the ledger in {} keeps its gaps until the next start: {}", file, failure.getMessage());
      return;
    }
    useCopy(first);
  }

  private long numberOf(Bytes block) {
    return format
        .summarize(block)
        .orElseThrow(() -> new IllegalArgumentException("it holds data that is not a block"))
        .number();
  }

  /**
   * Copies the newest configuration and the blocks starting at {@code first} to a new log. If this
   * fails, the partial copy is deleted.
   */
  private void copy(long first) {
    try (BlockLog target = BlockLog.openLedger(unfinished, 0, configures)) {
      copyTo(target, first);
    } catch (RuntimeException failure) {
      BlockLog.delete(unfinished);
      throw failure;
    }
    BlockLog.delete(copy);
    move(unfinished, copy);
  }

  private void copyTo(BlockLog target, long first) {
    Optional<Bytes> configuration = log.configuration();
    Optional<Long> newest = configuration.map(this::numberOf);
    configuration
        .filter(block -> BlockNumbers.isBelow(numberOf(block), first))
        .ifPresent(block -> target.append(numberOf(block), block, true));
    WorkMeter meter = new WorkMeter("blocks", QUIET_TIME);
    for (long number = first; BlockNumbers.isBelow(number, log.height()); number++) {
      reportCopy(meter, number - first, log.height() - first);
      target.appendFrom(log, number, newest.isPresent() && newest.get() == number);
    }
    target.force();
  }

  /** Switches to the copy, which contains the blocks starting at {@code first}. */
  private void useCopy(long first) {
    log.force();
    log.close();
    Path aside;
    try {
      aside = putAside(file);
    } finally {
      log = openLog();
    }
    LOG.warn(
        "the ledger in {} restarts at block {} because no peer has the previous block; older blocks"
            + " were moved to {}",
        file,
        Long.toUnsignedString(first),
        aside);
  }

  @Override
  public long first() {
    return log.first();
  }

  @Override
  public long height() {
    return log.height();
  }

  @Override
  public Optional<Bytes> configuration() {
    return log.configuration();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return log.read(number);
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    prepareFor(number);
    log.append(number, block, configures);
  }

  @Override
  public void appendInvalidConfiguration(long number, Bytes block) {
    prepareFor(number);
    log.appendInvalidConfiguration(number, block);
  }

  private void prepareFor(long number) {
    boolean hasMoreThanItsStart = log.size() > 1;
    if (BlockNumbers.isBelow(log.height(), number) && hasMoreThanItsStart) {
      copy(number);
      useCopy(number);
    }
  }

  @Override
  public void force() {
    log.force();
  }

  @Override
  public void close() {
    log.close();
  }
}
