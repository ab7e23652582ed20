// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.ledger.BlockIndex.Entry;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.platform.FileNames;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of blocks.
 *
 * <pre>
 * "HRSYLOG1", then for each block:
 *     number (8 bytes) | length (4 bytes) | block | CRC-32C over all three (4 bytes)
 * </pre>
 *
 * <p>The highest bit of the length marks a block whose configuration never takes effect.
 *
 * <p>An appended block is not durable until {@link #force} returns.
 *
 * <p>Blocks are stored in ascending order. A crash can corrupt any block that was appended after
 * the last force, because the operating system may write them in any order. Reopening the file
 * removes the first corrupt block and all blocks after it, and logs a warning. If a block that had
 * been forced is corrupt, the file is rejected and left unchanged. Only one process can open the
 * file at a time.
 *
 * <p>An index next to the file records where each block starts. With the index, opening the file
 * reads only the blocks that were appended after the last checkpoint. The index can be deleted
 * while the log is closed.
 *
 * <p>Multiple threads can read blocks by number while other blocks are being appended.
 */
public final class BlockLog implements Ledger {

  private static final Logger LOG = LoggerFactory.getLogger(BlockLog.class);
  private static final Pattern COMPANION =
      Pattern.compile("(?:\\.(?:index|history|audit|old-\\d++|from-\\d++))++");

  /**
   * The number of bytes between checkpoints. When the log is opened after a crash, about this many
   * bytes have to be read, which takes little time.
   */
  private static final long CHECKPOINT_BYTES = 16 << 20;

  /** The number of bytes between the checkpoints of a scan, from which the next scan resumes. */
  private static final long SCAN_CHECKPOINT_BYTES = 4 * CHECKPOINT_BYTES;

  private final Path file;
  private final SharedFile disk;
  private final BlockIndex index;
  private final long start;

  /**
   * Whether the index tracks which configuration is in effect. When the log is reopened, the index
   * is trusted only if it does.
   */
  private final boolean isLedger;

  /** Readers hold the read lock, so the log cannot be closed until they have finished. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock();

  private boolean closed;

  /** The offset at which the next block is written. */
  private long end;

  /** The 1-based index of the last block that is known to be on disk. */
  private long durable;

  /** The length of the file at the last checkpoint. */
  private long checkpoint;

  private BlockLog(Path file, SharedFile disk, BlockIndex index, long start, boolean isLedger) {
    this.file = file;
    this.disk = disk;
    this.index = index;
    this.start = start;
    this.isLedger = isLedger;
  }

  // ---- Opening

  /**
   * Opens a log, creating it if necessary.
   *
   * @param first the height of an empty log, which is the number of its first block
   * @throws UncheckedIOException if the file cannot be read or written, is in use, is not a block
   *     log, or is corrupt before its end; the message includes the file and the offset
   */
  public static BlockLog open(Path file, long first) {
    return open(file, first, block -> {});
  }

  /**
   * Opens a log like {@link #open(Path, long)}, and reads all of its blocks.
   *
   * @param reader receives each block in the log, in order
   */
  public static BlockLog open(Path file, long first, Consumer<Bytes> reader) {
    return open(
        file,
        first,
        false,
        (before, block) -> {
          reader.accept(block);
          return false;
        });
  }

  /**
   * Opens a log like {@link #open(Path, long)}, and tracks its {@link #configuration}. Only the
   * blocks appended after the last checkpoint are read, unless the index is missing or does not
   * match the log.
   *
   * @param configures called in order for each block that is read, along with the ledger up to that
   *     block; returns whether the block's configuration was used to verify the following blocks.
   *     It is not called for {@link #appendInvalidConfiguration invalid} blocks.
   */
  public static BlockLog openLedger(Path file, long first, BiPredicate<Ledger, Bytes> configures) {
    return open(file, first, true, configures);
  }

  private static BlockLog open(
      Path file, long first, boolean isLedger, BiPredicate<Ledger, Bytes> configures) {
    try {
      SharedFile disk = SharedFile.locked(file);
      restrictCompanions(file);
      try {
        BlockLogScan.ensureHeader(disk);
        BlockIndex index = new BlockIndex(file);
        try {
          BlockLog log = new BlockLog(file, disk, index, first, isLedger);
          log.resume(configures);
          return log;
        } catch (Throwable failure) {
          Closer.closeAfter(failure, index);
          throw failure;
        }
      } catch (Throwable failure) {
        Closer.closeAfter(failure, disk);
        throw failure;
      }
    } catch (IOException failure) {
      throw failed("open", file, failure);
    }
  }

  private void resume(BiPredicate<Ledger, Bytes> configures) throws IOException {
    Long forced = index.forced();
    long checkpointPosition = index.checkpointPosition();
    truncateAfter(isLedger ? lastEntryInLog() : 0);
    checkpoint = end;
    try {
      scanRemainder(forced == null ? Long.MAX_VALUE : forced, configures);
    } catch (UnusableBlockLogException damaged) {
      if (forced != null || end <= checkpointPosition) {
        throw damaged;
      }
      saveCorruptTail(damaged);
    }
    long size = disk.length();
    if (end < size) {
      LOG.warn(
          "block log {} has an incomplete last block: removing {} bytes starting at byte {},"
              + " continuing with block {}",
          file,
          size - end,
          end,
          Long.toUnsignedString(height()));
      disk.truncate(end);
    }
    if (checkpoint < size) {
      disk.force();
    }
    durable = index.size();
    recordForcedLength(false);
    index.removeStaleEntries();
  }

  private void scanRemainder(long forced, BiPredicate<Ledger, Bytes> configures)
      throws IOException {
    Entry last = index.last();
    BlockLogScan scan =
        new BlockLogScan(file, disk.channel(), end, last == null ? null : last.number(), forced);
    for (var next = scan.next(); next.isPresent(); next = scan.next()) {
      BlockLogRecord block = next.get();
      boolean isKnownAsInvalid = isLedger && block.isInvalid();
      add(block, block.checksum(), !isKnownAsInvalid && configures.test(this, block.block()));
      if (isLedger && end - checkpoint > SCAN_CHECKPOINT_BYTES) {
        disk.force();
        index.writeCheckpoint();
        checkpoint = end;
      }
    }
  }

  /**
   * Copies everything after the last intact block to a separate file, because that data may have
   * been forced to disk. Whether it was forced is unknown in two cases: an earlier version of
   * Hearsay wrote the log, or a crash has truncated the index.
   */
  private void saveCorruptTail(UnusableBlockLogException damaged) throws IOException {
    Path rest = FileNames.sibling(file, ".from-" + end);
    try {
      FileAccess.GROUP.create(rest);
      try (OutputStream copy = Files.newOutputStream(rest)) {
        Channels.newInputStream(disk.channel().position(end)).transferTo(copy);
      }
      DurableFiles.force(rest);
    } catch (IOException noCopy) {
      damaged.addSuppressed(noCopy);
      throw damaged;
    }
    LOG.warn(
        "block log {} is damaged at byte {}: the rest of the file was moved to {}",
        file,
        end,
        rest);
  }

  /**
   * Finds the last index entry that matches the log. The index may be corrupt, be older or newer
   * than the log, or belong to a different log.
   */
  private long lastEntryInLog() throws IOException {
    long right = 0;
    long place = index.checkpoint();
    for (long last = place; right < last; place = (right + last + 1) >>> 1) {
      if (isInLog(index.get(place))) {
        right = place;
      } else {
        last = place - 1;
      }
    }
    return right;
  }

  private boolean isInLog(Optional<Entry> entry) throws IOException {
    return entry.isPresent()
        && read(entry.get()).filter(b -> b.checksum() == entry.get().checksum()).isPresent()
        && hasConfiguration(entry.get());
  }

  /** Returns whether the index can identify the configuration that was in effect after a block. */
  private boolean hasConfiguration(Entry entry) throws IOException {
    return entry.configuration() == 0 || index.get(entry.configuration()).isPresent();
  }

  /**
   * Reads an entry's block. Returns empty if the log has a different or corrupt block at that
   * offset.
   */
  private Optional<BlockLogRecord> read(Entry entry) throws IOException {
    if (entry.position() > disk.length()) {
      return Optional.empty();
    }
    return disk.at(entry.position(), BlockLogRecord::read)
        .filter(block -> block.number() == entry.number());
  }

  /** Discards all blocks after the given index entry. */
  private void truncateAfter(long place) throws IOException {
    index.truncate(place);
    Entry last = index.last();
    end = last == null ? BlockLogScan.START : last.position() + blockAt(last).length();
  }

  /**
   * Returns whether a log is open in this or another process. Also returns true if that cannot be
   * determined.
   */
  public static boolean isInUse(Path file) {
    return SharedFile.isInUse(file);
  }

  /** Renames a closed log. */
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to);
    if (Files.exists(BlockIndex.fileOf(from))) {
      Files.move(
          BlockIndex.fileOf(from), BlockIndex.fileOf(to), StandardCopyOption.REPLACE_EXISTING);
    }
    DurableFiles.forceDirectoryEntry(to);
  }

  /**
   * Deletes a closed log, if it exists.
   *
   * @throws UncheckedIOException if it cannot be deleted
   */
  public static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
      Files.deleteIfExists(BlockIndex.fileOf(file));
    } catch (IOException failure) {
      throw failed("delete", file, failure);
    }
  }

  // ---- Blocks

  /** Returns the number of blocks in the file, not counting gaps. */
  public long size() {
    return index.size();
  }

  @Override
  public long height() {
    Entry last = index.last();
    return last == null ? start : last.number() + 1;
  }

  @Override
  public long first() {
    return reading(() -> index.firstOfLastRun().map(Entry::number).orElse(start));
  }

  @Override
  public Optional<Bytes> configuration() {
    Entry last = index.last();
    return last == null || last.configuration() == 0
        ? Optional.empty()
        : read(reading(() -> index.require(last.configuration())).number());
  }

  /** Appends a block that does not configure the channel. */
  public void appendLater(long number, Bytes block) {
    appendUnforced(new BlockLogRecord(number, block, false), /* configures= */ false);
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    appendUnforced(new BlockLogRecord(number, block, false), configures);
  }

  @Override
  public void appendInvalidConfiguration(long number, Bytes block) {
    appendUnforced(new BlockLogRecord(number, block, true), /* configures= */ false);
  }

  /**
   * Appends a block from another log, preserving whether its configuration is marked as invalid.
   *
   * @param configures as for {@link #append(long, Bytes, boolean)}
   * @throws IllegalArgumentException if the other log does not contain the block
   */
  public void appendFrom(BlockLog other, long number, boolean configures) {
    appendUnforced(
        other
            .record(number)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "block log %s has no block %s"
                        .formatted(other.file, Long.toUnsignedString(number)))),
        configures);
  }

  private void appendUnforced(BlockLogRecord record, boolean configures) {
    long number = record.number();
    if (BlockNumbers.isBelow(number, height())) {
      throw new IllegalArgumentException(
          "block %s is already stored: the next block is %s"
              .formatted(Long.toUnsignedString(number), Long.toUnsignedString(height())));
    }
    try {
      add(record, disk.at(end, record::write), configures);
    } catch (IOException failure) {
      cleanUp(failure, () -> disk.truncate(end));
      throw failed("append to", file, failure);
    }
  }

  /** Indexes a block that is already at the end of the file. */
  private void add(BlockLogRecord block, int checksum, boolean configures) throws IOException {
    Entry last = index.last();
    long before = last == null ? 0 : last.configuration();
    index.add(new Entry(block.number(), end, configures ? index.size() + 1 : before, checksum));
    end += block.length();
  }

  @Override
  public void force() {
    try {
      disk.force();
    } catch (IOException failure) {
      // Discard the blocks appended since the last force, because there is no way to know which of
      // them reached the disk.
      cleanUp(failure, () -> truncateAfter(durable));
      cleanUp(failure, () -> disk.truncate(end));
      throw failed("write", file, failure);
    }
    durable = index.size();
    recordForcedLength(end - checkpoint > CHECKPOINT_BYTES);
  }

  /** Records in the index how much of the log is on disk, for use when the log is next opened. */
  private void recordForcedLength(boolean isCheckpoint) {
    try {
      index.setForced(end);
      if (isCheckpoint) {
        if (isLedger) {
          index.writeCheckpoint();
        }
        checkpoint = end;
      }
    } catch (IOException failure) {
      LOG.warn(
          "the next startup will have to scan more of block log {}: {}",
          file,
          failure.getMessage());
    }
  }

  /** Cleans up after a failure, without letting a second failure hide the first. */
  private static void cleanUp(IOException reason, Closeable step) {
    try {
      step.close();
    } catch (IOException more) {
      reason.addSuppressed(more);
    }
  }

  /**
   * {@inheritDoc} Returns empty once the log is closed.
   *
   * @throws UncheckedIOException if the file cannot be read or is corrupt
   */
  @Override
  public Optional<Bytes> read(long number) {
    return record(number).map(BlockLogRecord::block);
  }

  private Optional<BlockLogRecord> record(long number) {
    return reading(() -> {
      Optional<Entry> entry = closed ? Optional.empty() : index.find(number);
      return entry.isPresent() ? Optional.of(blockAt(entry.get())) : Optional.empty();
    });
  }

  private BlockLogRecord blockAt(Entry entry) throws IOException {
    return read(entry)
        .orElseThrow(
            () -> new UnusableBlockLogException("it is damaged at byte " + entry.position()));
  }

  /** A read operation on the log or its index. */
  @FunctionalInterface
  private interface Reading<T> {
    T run() throws IOException;
  }

  private <T> T reading(Reading<T> action) {
    inUse.readLock().lock();
    try {
      return action.run();
    } catch (IOException failure) {
      // Either the log or its index is corrupt, so read the whole log when it is next opened.
      cleanUp(failure, index::distrust);
      throw failed("read", file, failure);
    } finally {
      inUse.readLock().unlock();
    }
  }

  @Override
  public void close() {
    inUse.writeLock().lock();
    try (disk;
        index) {
      if (!closed && durable == index.size()) {
        recordForcedLength(true);
      }
      closed = true;
    } catch (IOException failure) {
      throw failed("close", file, failure);
    } finally {
      inUse.writeLock().unlock();
    }
  }

  private static UncheckedIOException failed(String what, Path file, IOException cause) {
    return new UncheckedIOException(
        "cannot " + what + " block log " + file + ": " + cause.getMessage(), cause);
  }

  /** Removes other users' access to the files of a log that are rarely or never opened. */
  private static void restrictCompanions(Path log) {
    String prefix = String.valueOf(log.getFileName());
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(log.toAbsolutePath().resolveSibling(""))) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        if (name.startsWith(prefix)
            && COMPANION.matcher(name.substring(prefix.length())).matches()) {
          FileAccess.GROUP.restrict(file);
        }
      }
    } catch (IOException | DirectoryIteratorException unlisted) {
      // The log is usable even if its directory cannot be listed.
    }
  }
}
