// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.application.base.WorkMeter;
import dev.hearsay.application.loop.SystemTime;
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
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a {@link BlockLog} from a given offset when the log is opened. Anything that a crash could
 * have left behind is treated as the end of the log: an incomplete last block, or any invalid data
 * after the part that was forced to disk. Any other invalid block is reported as corruption.
 */
final class BlockLogScan {

  private static final Logger LOG = LoggerFactory.getLogger(BlockLog.class);

  private static final String FORMAT = "HRSYLOG";
  private static final byte[] HEADER = (FORMAT + "1").getBytes(StandardCharsets.US_ASCII);

  /** The offset of the first block. */
  static final int START = HEADER.length;

  private static final int BUFFER_BYTES = 1 << 16;

  /** A scan of at least this many bytes logs its progress, at least every 10%. */
  private static final long LARGE_BYTES = 64 << 20;

  private static final int STEP_PERCENT = 10;

  /**
   * When the scan searches past an unreadable block, it considers only block numbers that exceed
   * the last valid number by at most this amount.
   */
  private static final long MAX_GAP = 1L << 32;

  /** The maximum number of bytes to checksum when searching past an unreadable block. */
  private static final long MAX_CHECKED_BYTES = 1L << 30;

  private final Path file;
  private final FileChannel channel;
  private final DataInputStream in;
  private final long start;
  private final long forced;
  private final long size;
  private final WorkMeter meter = new WorkMeter("MiB", Duration.ZERO);
  private final SystemTime time = new SystemTime();
  private long position;
  private @Nullable Long last;
  private long reportedPercent;

  /**
   * Prepares to read a log.
   *
   * @param file the path of the log
   * @param start the offset of a block or of the end of the file
   * @param last the number of the previous block, or null if there is none
   * @param forced the offset up to which the log is known to have been on disk before any crash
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

  /**
   * Opens a stream on the file channel. Do not close the stream, because that would close the file
   * channel.
   */
  private InputStream stream() {
    return new BufferedInputStream(Channels.newInputStream(channel), BUFFER_BYTES);
  }

  /**
   * Writes the header if the file is new or a crash has left it without one.
   *
   * @throws UnusableBlockLogException if the file has a different header
   */
  static void ensureHeader(SharedFile file) throws IOException {
    byte[] found = file.read(0, (int) Math.min(file.length(), START));
    boolean isZeros = file.length() == START && Arrays.equals(found, new byte[START]);
    if (!isZeros && !Arrays.equals(found, Arrays.copyOf(HEADER, found.length))) {
      throw new UnusableBlockLogException(
          new String(found, StandardCharsets.ISO_8859_1).startsWith(FORMAT)
              ? "it was written by a newer version of Hearsay"
              : "it is not a block log");
    }
    if (isZeros || found.length < START) {
      file.write(0, HEADER);
      file.force();
    }
  }

  private void reportProgress() {
    if (size - start < LARGE_BYTES) {
      return;
    }
    boolean isDue = meter.update(position >> 20, size >> 20, time.get()).isPresent();
    long percent = 100 * position / size;
    if (isDue || percent >= reportedPercent + STEP_PERCENT) {
      reportedPercent = percent - percent % STEP_PERCENT;
      LOG.info(
          "scanning block log {} because its index is incomplete: {}",
          file,
          meter.reading().orElseThrow().describe());
    }
  }

  /**
   * Returns the next block, or empty at the end of the file or at data left behind by a crash.
   *
   * @throws UnusableBlockLogException if the file is corrupt before its end
   */
  Optional<BlockLogRecord> next() throws IOException {
    reportProgress();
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
    // After a power failure, the unwritten part of the last block may read as zeros.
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

  /** Ends the scan if a crash could explain the invalid data, and reports corruption otherwise. */
  private Optional<BlockLogRecord> orDamaged(boolean isCrash) throws IOException {
    if (isCrash) {
      return Optional.empty();
    }
    throw new UnusableBlockLogException(
        "it is damaged at byte "
            + position
            + ": move it aside, or truncate it at that byte to keep the earlier blocks",
        position == START ? 0 : position);
  }

  // ---- Searching past an unreadable block

  /**
   * Handles a block that appears to be incomplete. If other blocks follow it, it was not cut short
   * by a crash; instead, its length field is corrupt.
   */
  private Optional<BlockLogRecord> incomplete() throws IOException {
    return orDamaged(position >= forced || !isFollowedByAnother());
  }

  /**
   * Returns whether a complete block starts anywhere after the unreadable one. The unreadable
   * block's length may be wrong, so this tries every offset in a single pass over the file. Also
   * returns true if the search takes too long.
   */
  private boolean isFollowedByAnother() throws IOException {
    channel.position(position);
    DataInputStream bytes = new DataInputStream(stream());
    long number = bytes.readLong();
    int field = bytes.readInt();
    long at = position;
    long checkedBytes = 0;
    ByteBuffer part = BlockLogRecord.newChunkBuffer();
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

  /** Reads without changing the file channel's position. */
  private void readAt(long where, ByteBuffer part) throws IOException {
    while (part.hasRemaining()) {
      if (channel.read(part, where + part.position()) < 0) {
        throw new EOFException("it was truncated while it was being read");
      }
    }
  }
}
