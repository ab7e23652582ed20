// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.platform.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A store that keeps one channel's blocks and the consumer's position in a directory. Close it
 * after the node or the channel's log. Thread-safe, and an interrupt does not affect an open store.
 *
 * <p>A forced block survives a crash of the process, a power failure and a full disk. The blocks
 * are in a {@link BlockLog}, which has the rules for recovery. A method that cannot use the disk
 * throws {@link UncheckedIOException}, and later calls try the disk again. Only one store can use
 * the directory at a time, and other users cannot read the files.
 *
 * <p>The position's file has two slots of 4,096 bytes. Each slot begins with a record in the log's
 * format, whose number is a generation, and whose block is the position (8 bytes). The intact
 * record with the higher generation is valid. The slot that was forced last is not written until
 * the other slot has been forced, so a crash leaves the last forced position or a later one. So
 * that a block costs only one force, {@link #force} skips this file if a block was appended after
 * the position was saved.
 *
 * <p>Not promised: that old blocks are ever deleted.
 */
public final class DiskStore implements ChannelStore, AutoCloseable {

  /** The size of a page, so that writing one slot does not rewrite the other slot's sector. */
  private static final int SLOT_BYTES = 4096;

  private final Path directory;
  private final BlockLog blocks;
  private final SharedFile slots;
  private long position = 1;

  /** The generation in the slot that was forced last. */
  private long forcedGeneration;

  private boolean isPositionLastChange;
  private volatile boolean isClosed;

  private DiskStore(Path directory, Closer opened) throws IOException {
    this.directory = directory;
    FileAccess.GROUP.createDirectory(directory);
    // The log's lock also protects the position.
    blocks = opened.register(BlockLog.openLedger(directory.resolve("blocks"), 1, (_, _) -> false));
    slots = opened.register(new SharedFile(directory.resolve("position")));
    if (slots.length() == 0) {
      slots.write(0, new byte[2 * SLOT_BYTES]); // A disk that fills up later has room for both.
    }
    slots.at(0, BlockLogRecord::read).ifPresent(this::loadIfNewer);
    slots.at(SLOT_BYTES, BlockLogRecord::read).ifPresent(this::loadIfNewer);
    slots.force(); // The last process may have been killed before it forced the newer slot.
  }

  private void loadIfNewer(BlockLogRecord slot) {
    if (slot.number() > forcedGeneration && slot.block().length() == Long.BYTES) {
      forcedGeneration = slot.number();
      position = slot.block().asByteBuffer().getLong();
    }
  }

  /**
   * Opens the store in a directory, and creates both if necessary. After a clean close, the time
   * does not depend on the number of blocks.
   *
   * @throws UncheckedIOException if the store is already open in this or another process, is
   *     damaged before its last block, or cannot be read or written
   */
  public static DiskStore open(Path directory) {
    Closer opened = new Closer();
    try {
      return new DiskStore(directory, opened);
    } catch (IOException failure) {
      Closer.closeAfter(failure, opened);
      throw failed("open", directory, failure);
    } catch (RuntimeException | Error failure) {
      Closer.closeAfter(failure, opened);
      throw failure;
    }
  }

  @Override
  public long height() {
    return blocks.height();
  }

  @Override
  public Optional<Bytes> read(long number) {
    Optional<Bytes> block = blocks.read(number);
    requireOpen(); // A closed log has no blocks, which a channel would take for a gap.
    return block;
  }

  @Override
  public synchronized void append(long number, Bytes block) {
    requireOpen();
    if (number != height()) {
      writePosition(position, /* forces= */ true); // No crash may leave the position in the gap.
    }
    blocks.appendLater(number, block);
    isPositionLastChange = false;
  }

  @Override
  public synchronized long position() {
    return position;
  }

  @Override
  public synchronized void savePosition(long number) {
    requireOpen();
    writePosition(number, /* forces= */ false);
  }

  @Override
  public synchronized void force() {
    requireOpen();
    blocks.force();
    if (isPositionLastChange) {
      writePosition(position, /* forces= */ true);
    }
  }

  /** A force writes the slot again, because a failed force may have dropped the earlier write. */
  private void writePosition(long number, boolean forces) {
    long generation = forcedGeneration + 1;
    Bytes content = Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    try {
      slots.at(generation % 2 * SLOT_BYTES, new BlockLogRecord(generation, content, false)::write);
      if (forces) {
        slots.force();
        forcedGeneration = generation;
      }
    } catch (IOException failure) {
      throw failed("save the position in", directory, failure);
    }
    position = number;
    isPositionLastChange = !forces;
  }

  /**
   * Makes all changes durable, and releases the directory. Later calls have no effect. Afterward,
   * reading a block or making a change throws {@link IllegalStateException}.
   *
   * @throws UncheckedIOException if a change may not be durable; the store is closed anyway
   */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try (blocks;
        slots) {
      blocks.force();
      writePosition(position, /* forces= */ true);
    } catch (IOException failure) {
      throw failed("close", directory, failure);
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("store " + directory + " is closed; close it after the node");
    }
  }

  private static UncheckedIOException failed(String what, Path directory, IOException cause) {
    return new UncheckedIOException("cannot " + what + " store " + directory + ": " + cause, cause);
  }
}
