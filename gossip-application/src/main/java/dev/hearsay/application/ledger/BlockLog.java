// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.application.ledger.BlockIndex.Entry;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of blocks.
 *
 * <pre>
 *   "HRSYLOG1", then for each block:
 *   number (8 bytes) | length (4 bytes) | block | CRC-32C over all three (4 bytes)
 * </pre>
 *
 * <p>The highest bit of the length marks a block with a configuration that never comes into force.
 *
 * <p>This class implements both {@link BlockSink} and {@link Ledger}, and <b>their {@code append}
 * methods differ in durability</b>:
 *
 * <ul>
 *   <li>{@link #append(long, Bytes)} forces the block to disk before it returns.
 *   <li>{@link #append(long, Bytes, boolean)} and all other methods that append do not. Call {@link
 *       #force} afterward.
 * </ul>
 *
 * <p>Numbers ascend. A crash can damage any block that was appended after the last force, because
 * the operating system writes them in any order. Opening the file again removes the first damaged
 * one and all behind it, with a warning. A file with damage in blocks that were forced is rejected
 * and stays as it is. Only one process at a time can open it.
 *
 * <p>An index beside the file says where the blocks begin. With it, only those that were appended
 * after the last checkpoint are read when the file is opened. It can be removed while the log is
 * closed.
 *
 * <p>Blocks can be read by number while others are appended, also by several threads.
 */
public final class BlockLog implements BlockSink, Ledger {

  private static final Logger LOG = LoggerFactory.getLogger(BlockLog.class);

  /** After a crash, opening the log reads as much, which takes less than a moment. */
  private static final long CHECKPOINT_BYTES = 16 << 20;

  private final Path file;
  private final SharedFile disk;
  private final BlockIndex index;
  private final long start;

  /** Whether the index tells the configuration in force. Only then later openings rely on it. */
  private final boolean isLedger;

  /** Shared by those who read blocks, so that closing waits for them. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock();

  private boolean closed;

  /** Where the next block is written. */
  private long end;

  /** The place in the index of the last block that is surely on the disk. */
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

  // ---- opening

  /**
   * Opens a log, or creates it.
   *
   * @param first the height of an empty log: the number of its first block
   * @throws UncheckedIOException if the file cannot be read or written, is in use, is not a block
   *     log, or is damaged before its end; the message names the file and the position
   */
  public static BlockLog open(Path file, long first) {
    return open(file, first, block -> {});
  }

  /**
   * Like {@link #open(Path, long)}.
   *
   * @param reader gets each block in the log, in order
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
   * Like {@link #open(Path, long)}, for a log that knows its {@link #configuration}. It reads only
   * the blocks that were appended after the last checkpoint, unless the index is missing or does
   * not fit.
   *
   * @param configures gets each block that is read, in order, with the ledger before it, and tells
   *     whether the next ones were verified by the configuration in this one; not asked about
   *     {@link #appendInvalidConfiguration invalid} ones
   */
  public static BlockLog openLedger(Path file, long first, BiPredicate<Ledger, Bytes> configures) {
    return open(file, first, true, configures);
  }

  private static BlockLog open(
      Path file, long first, boolean isLedger, BiPredicate<Ledger, Bytes> configures) {
    try {
      SharedFile disk = SharedFile.locked(file);
      try {
        BlockLogScan.ensureHeader(disk);
        BlockIndex index = new BlockIndex(file);
        try {
          BlockLog log = new BlockLog(file, disk, index, first, isLedger);
          log.resume(configures);
          return log;
        } catch (IOException | RuntimeException | Error failure) {
          index.close();
          throw failure;
        }
      } catch (IOException | RuntimeException | Error failure) {
        disk.close();
        throw failure;
      }
    } catch (IOException failure) {
      throw failed("open", file, failure);
    }
  }

  private void resume(BiPredicate<Ledger, Bytes> configures) throws IOException {
    Long forced = index.forced();
    long checkpointPosition = index.checkpointPosition();
    continueBehind(isLedger ? lastEntryInLog() : 0);
    checkpoint = end;
    try {
      readOn(forced == null ? Long.MAX_VALUE : forced, configures);
    } catch (UnusableBlockLogException damaged) {
      if (forced != null || end <= checkpointPosition) {
        throw damaged;
      }
      keepRest(damaged);
    }
    long size = disk.length();
    if (end < size) {
      LOG.warn(
          "block log {} has an incomplete last block: removing the {} bytes from byte {} on,"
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
    remember(false);
    index.removeRest();
  }

  private void readOn(long forced, BiPredicate<Ledger, Bytes> configures) throws IOException {
    Entry last = index.last();
    new BlockLogScan(file, disk.channel(), end, last == null ? null : last.number(), forced)
        .run(block -> {
          boolean isKnownAsInvalid = isLedger && block.isInvalid();
          add(block, !isKnownAsInvalid && configures.test(this, block.block()));
        });
  }

  /**
   * Copies everything behind the last intact block to a file of its own. An earlier version does
   * not tell whether it was forced to the disk, nor does an index that a crash has shortened.
   */
  private void keepRest(UnusableBlockLogException damaged) throws IOException {
    Path rest = FileNames.sibling(file, ".from-" + end);
    try {
      Files.copy(
          Channels.newInputStream(disk.channel().position(end)),
          rest,
          StandardCopyOption.REPLACE_EXISTING);
      DurableFiles.force(rest);
    } catch (IOException noCopy) {
      damaged.addSuppressed(noCopy);
      throw damaged;
    }
    LOG.warn("block log {} is damaged at byte {}: what follows is in {} now", file, end, rest);
  }

  /**
   * Finds the last entry that is right. The index may be damaged, older or newer than the log, or
   * belong to another one.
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

  /** Whether the index tells the configuration that was in force after a block. */
  private boolean hasConfiguration(Entry entry) throws IOException {
    return entry.configuration() == 0 || index.get(entry.configuration()).isPresent();
  }

  /** Empty if the log has another block there, or a damaged one. */
  private Optional<BlockLogRecord> read(Entry entry) throws IOException {
    if (entry.position() > disk.length()) {
      return Optional.empty();
    }
    return disk.at(entry.position(), BlockLogRecord::read)
        .filter(block -> block.number() == entry.number());
  }

  /** Forgets all blocks behind a place in the index. */
  private void continueBehind(long place) throws IOException {
    index.truncate(place);
    Entry last = index.last();
    end = last == null ? BlockLogScan.START : last.position() + blockAt(last).length();
  }

  /** Whether a log is open, in this process or another one. Also true if nobody can tell. */
  public static boolean isInUse(Path file) {
    return SharedFile.isInUse(file);
  }

  /** Gives a closed log another name. */
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to);
    if (Files.exists(BlockIndex.fileOf(from))) {
      Files.move(
          BlockIndex.fileOf(from), BlockIndex.fileOf(to), StandardCopyOption.REPLACE_EXISTING);
    }
    DurableFiles.forceName(to);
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

  // ---- blocks

  /** The number of blocks in the file, however many are missing between them. */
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

  /** Appends a block and <b>forces it to disk</b>: {@link #appendLater}, then {@link #force}. */
  @Override
  public void append(long number, Bytes block) {
    appendLater(number, block);
    force();
  }

  @Override
  public void appendLater(long number, Bytes block) {
    appendUnforced(new BlockLogRecord(number, block, false), /* configures= */ false);
  }

  /**
   * Appends a block <b>without forcing it to disk</b>, unlike {@link #append(long, Bytes)}. With
   * {@code configures} set to false, this is {@link #appendLater}.
   */
  @Override
  public void append(long number, Bytes block, boolean configures) {
    appendUnforced(new BlockLogRecord(number, block, false), configures);
  }

  @Override
  public void appendInvalidConfiguration(long number, Bytes block) {
    appendUnforced(new BlockLogRecord(number, block, true), /* configures= */ false);
  }

  /**
   * Appends a block of another log, with what that one knows about its configuration.
   *
   * @param configures as for {@link #append(long, Bytes, boolean)}
   * @throws IllegalArgumentException if the other log does not have it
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
          "block %s is stored already: the next is %s"
              .formatted(Long.toUnsignedString(number), Long.toUnsignedString(height())));
    }
    try {
      disk.write(end, record.encode());
      add(record, configures);
    } catch (IOException failure) {
      removeRest(failure);
      throw failed("append to", file, failure);
    }
  }

  /** A block is in the file, at its end. */
  private void add(BlockLogRecord block, boolean configures) throws IOException {
    Entry last = index.last();
    long before = last == null ? 0 : last.configuration();
    index.add(
        new Entry(block.number(), end, configures ? index.size() + 1 : before, block.checksum()));
    end += block.length();
  }

  @Override
  public void force() {
    try {
      disk.force();
    } catch (IOException failure) {
      removeUnforced(failure);
      throw failed("write", file, failure);
    }
    durable = index.size();
    remember(end - checkpoint > CHECKPOINT_BYTES);
  }

  /** Tells the next opening how much is on the disk. */
  private void remember(boolean isCheckpoint) {
    try {
      index.setForced(end);
      if (isCheckpoint) {
        if (isLedger) {
          index.writeCheckpoint();
        }
        checkpoint = end;
      }
    } catch (IOException failure) {
      LOG.warn("the next start reads more of block log {}: {}", file, failure.getMessage());
    }
  }

  /** Nobody knows which of these blocks are on the disk. */
  private void removeUnforced(IOException reason) {
    try {
      continueBehind(durable);
    } catch (IOException more) {
      reason.addSuppressed(more);
    }
    removeRest(reason);
  }

  private void removeRest(IOException reason) {
    try {
      disk.truncate(end);
    } catch (IOException more) {
      reason.addSuppressed(more);
    }
  }

  /**
   * {@inheritDoc} Empty when the log is closed.
   *
   * @throws UncheckedIOException if the file cannot be read, or is damaged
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

  /** Reads something from the files. */
  @FunctionalInterface
  private interface Reading<T> {
    T run() throws IOException;
  }

  private <T> T reading(Reading<T> action) {
    inUse.readLock().lock();
    try {
      return action.run();
    } catch (IOException failure) {
      distrustIndex(failure);
      throw failed("read", file, failure);
    } finally {
      inUse.readLock().unlock();
    }
  }

  /** Either the log is damaged or its index, so the next opening reads the whole log. */
  private void distrustIndex(IOException reason) {
    try {
      index.distrust();
    } catch (IOException more) {
      reason.addSuppressed(more);
    }
  }

  @Override
  public void close() {
    inUse.writeLock().lock();
    try (disk;
        index) {
      if (!closed && durable == index.size()) {
        remember(true);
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
}
