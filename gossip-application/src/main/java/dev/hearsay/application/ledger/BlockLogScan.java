// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.id.BlockNumbers;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a {@link BlockLog} when it is opened, from a position on. What a crash leaves behind ends
 * the log: an incomplete last block, and everything that is wrong behind what was forced to the
 * disk. Other blocks that are wrong are damage.
 */
final class BlockLogScan {

  /** Gets the blocks of a log. */
  @FunctionalInterface
  interface Visitor {
    void accept(BlockLogRecord block) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(BlockLog.class);

  private static final String FORMAT = "HRSYLOG";
  private static final byte[] HEADER = (FORMAT + "1").getBytes(StandardCharsets.US_ASCII);

  /** Where the first block begins. */
  static final int START = HEADER.length;

  private static final int BUFFER_BYTES = 1 << 16;

  /** Of a part that is as large, this logs how much was read, after each tenth. */
  private static final long LARGE_BYTES = 64 << 20;

  private static final int STEP_PERCENT = 10;

  /** A block is searched only where its number is at most this much higher than the last one. */
  private static final long MAX_GAP = 1L << 32;

  /** How much is read for checksums, at most, to find a block behind an unreadable one. */
  private static final long MAX_CHECKED_BYTES = 1L << 30;

  private final Path file;
  private final FileChannel channel;
  private final DataInputStream in;
  private final long start;
  private final long forced;
  private final long size;
  private long position;
  private @Nullable Long last;
  private long reportedPercent;

  /**
   * Prepares to read a log.
   *
   * @param file its name
   * @param start where a block begins, or the file ends
   * @param last the number of the block before; null if there is none
   * @param forced up to where all was on the disk before a crash
   */
  BlockLogScan(Path file, FileChannel channel, long start, @Nullable Long last, long forced)
      throws IOException {
    this.file = file;
    this.channel = channel.position(start);
    this.in = new DataInputStream(stream());
    this.start = start;
    this.forced = forced;
    this.size = channel.size();
    this.position = start;
    this.last = last;
  }

  /** Closing the stream would close the channel. */
  private InputStream stream() {
    return new BufferedInputStream(Channels.newInputStream(channel), BUFFER_BYTES);
  }

  /**
   * Writes the header into a new file, or one that a crash has left without.
   *
   * @throws UnusableBlockLogException if the file has another one
   */
  static void ensureHeader(SharedFile file) throws IOException {
    byte[] found = new byte[(int) Math.min(file.length(), START)];
    file.at(
        0,
        disk -> {
          disk.readFully(found);
          return found;
        });
    boolean isZeros = file.length() == START && Arrays.equals(found, new byte[START]);
    if (!isZeros && !Arrays.equals(found, Arrays.copyOf(HEADER, found.length))) {
      throw new UnusableBlockLogException(
          new String(found, StandardCharsets.ISO_8859_1).startsWith(FORMAT)
              ? "it was written by a newer version of this program"
              : "it is not a block log");
    }
    if (isZeros || found.length < START) {
      file.write(0, HEADER);
      file.force();
    }
  }

  /**
   * Reads the blocks, to the end of the last complete one.
   *
   * @throws UnusableBlockLogException if the file is damaged before its end
   */
  void run(Visitor visitor) throws IOException {
    for (var next = read(); next.isPresent(); next = read()) {
      visitor.accept(next.get());
      reportProgress();
    }
  }

  private void reportProgress() {
    long all = size - start;
    long percent = all < LARGE_BYTES ? 0 : 100 * (position - start) / all;
    if (percent >= reportedPercent + STEP_PERCENT) {
      reportedPercent = percent - percent % STEP_PERCENT;
      LOG.info(
          "reading block log {}, since its index does not cover it: {} %", file, reportedPercent);
    }
  }

  /** The next block; empty at the end of the file, and before what a crash has left. */
  private Optional<BlockLogRecord> read() throws IOException {
    long left = size - position;
    if (left < BlockLogRecord.HEADER_BYTES) {
      return Optional.empty();
    }
    long number = in.readLong();
    int field = in.readInt();
    int length = BlockLogRecord.lengthIn(field);
    long whole = (long) BlockLogRecord.HEADER_BYTES + length + BlockLogRecord.TRAILER_BYTES;
    if (whole > left) {
      return incomplete();
    }
    Optional<BlockLogRecord> record =
        BlockLogRecord.isCredible(field, position, this::readAt)
            ? BlockLogRecord.readBlock(in, number, field)
            : Optional.empty();
    // After a power failure, zeros can stand where the bytes of the last block did not arrive.
    if (record.isEmpty() && (whole == left || length == 0)) {
      return incomplete();
    }
    if (record.isEmpty() || isOutOfOrder(number)) {
      return orDamaged(position >= forced);
    }
    position += whole;
    last = number;
    return record;
  }

  private boolean isOutOfOrder(long number) {
    return last != null && !BlockNumbers.isBelow(last, number);
  }

  /** Nothing more if a crash can have left this. */
  private Optional<BlockLogRecord> orDamaged(boolean isCrash) throws IOException {
    if (isCrash) {
      return Optional.empty();
    }
    throw new UnusableBlockLogException(
        "it is damaged at byte "
            + position
            + ": move it away, or truncate it there to keep the blocks before",
        position == START ? 0 : position);
  }

  // ---- behind an unreadable block

  /** An incomplete last block, unless others follow: then its length is damaged. */
  private Optional<BlockLogRecord> incomplete() throws IOException {
    return orDamaged(position >= forced || !isFollowedByAnother());
  }

  /**
   * Whether a complete block starts somewhere behind the unreadable one. Its length may be wrong,
   * so this tries every position, and reads the file once. Also true if it takes too long to find
   * out.
   */
  private boolean isFollowedByAnother() throws IOException {
    channel.position(position);
    DataInputStream bytes = new DataInputStream(stream());
    long number = bytes.readLong();
    int field = bytes.readInt();
    long at = position;
    long checkedBytes = 0;
    ByteBuffer part = BlockLogRecord.newPart();
    BlockLogRecord.Source source = this::readAt;
    for (int next = bytes.read(); next >= 0; next = bytes.read()) {
      number = number << Byte.SIZE | field >>> (Integer.SIZE - Byte.SIZE);
      field = field << Byte.SIZE | next;
      at++;
      int length = BlockLogRecord.lengthIn(field);
      if (mayStartBlock(at, number, length)) {
        checkedBytes += length;
        if (checkedBytes > MAX_CHECKED_BYTES || BlockLogRecord.isIntact(at, length, source, part)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean mayStartBlock(long at, long number, int length) {
    long before = last == null ? 0 : last;
    return Long.compareUnsigned(number - before - 1, MAX_GAP) < 0
        && length <= size - at - BlockLogRecord.HEADER_BYTES - BlockLogRecord.TRAILER_BYTES;
  }

  /** Reads without moving the position of the channel. */
  private void readAt(long where, ByteBuffer part) throws IOException {
    while (part.hasRemaining()) {
      if (channel.read(part, where + part.position()) < 0) {
        throw new EOFException("it became shorter while it was read");
      }
    }
  }
}
