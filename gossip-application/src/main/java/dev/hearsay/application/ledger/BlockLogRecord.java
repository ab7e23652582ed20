// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.id.Bytes;
import java.io.DataInput;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A block in the format of {@link BlockLog}.
 *
 * @param isInvalid whether the block has a configuration that never comes into force
 */
record BlockLogRecord(long number, Bytes block, boolean isInvalid) {

  /** The length of block number and block length. */
  static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** The length of the checksum. */
  static final int TRAILER_BYTES = Integer.BYTES;

  /** The bit beside the length that marks an invalid configuration. */
  private static final int INVALID = 1 << 31;

  /**
   * A length up to this one costs little memory if it is wrong. A larger one is believed only when
   * the checksum is right, which is found out a part at a time.
   */
  private static final int BELIEVED_BYTES = 1 << 20;

  private static final int PART_BYTES = 1 << 16;

  /** Of the heap, a block may take this part, since there are several copies of it. */
  private static final int PART_OF_HEAP = 4;

  /** Fills a buffer from a position of a file on. */
  @FunctionalInterface
  interface Source {
    void read(long position, ByteBuffer part) throws IOException;
  }

  /** The length of a block, without the mark beside it. */
  static int lengthIn(int field) {
    return field & ~INVALID;
  }

  private ByteBuffer header() {
    int field = isInvalid ? block.length() | INVALID : block.length();
    return ByteBuffer.allocate(HEADER_BYTES).putLong(number).putInt(field).flip();
  }

  /** The checksum over all that is before it. */
  int checksum() {
    CRC32C crc = new CRC32C();
    crc.update(header());
    crc.update(block.asByteBuffer());
    return (int) crc.getValue();
  }

  /** The number of bytes in the file. */
  long length() {
    return (long) HEADER_BYTES + block.length() + TRAILER_BYTES;
  }

  byte[] encode() {
    ByteBuffer record = ByteBuffer.allocate(Math.toIntExact(length()));
    return record.put(header()).put(block.asByteBuffer()).putInt(checksum()).array();
  }

  /**
   * Reads the next record.
   *
   * @return empty if the record is incomplete, or its checksum is wrong
   * @throws IOException if the file cannot be read, or the block is too large for the heap
   */
  static Optional<BlockLogRecord> read(RandomAccessFile file) throws IOException {
    long start = file.getFilePointer();
    long left = file.length() - start - HEADER_BYTES - TRAILER_BYTES;
    if (left < 0) {
      return Optional.empty();
    }
    long number = file.readLong();
    int field = file.readInt();
    Source source =
        (at, part) -> {
          file.seek(at);
          file.readFully(part.array(), part.arrayOffset(), part.limit());
        };
    if (lengthIn(field) > left || !isCredible(field, start, source)) {
      return Optional.empty();
    }
    file.seek(start + HEADER_BYTES);
    return readBlock(file, number, field);
  }

  /** Whether there can be a block of this length, so that it gets memory. */
  static boolean isCredible(int field, long start, Source file) throws IOException {
    int length = lengthIn(field);
    return length <= BELIEVED_BYTES || isIntact(start, length, file, newPart());
  }

  /** A buffer for {@link #isIntact}. */
  static ByteBuffer newPart() {
    return ByteBuffer.allocate(PART_BYTES);
  }

  /** Whether a record has the right checksum. It is read into {@code part} piece by piece. */
  static boolean isIntact(long start, int length, Source file, ByteBuffer part) throws IOException {
    CRC32C crc = new CRC32C();
    long end = start + HEADER_BYTES + length;
    for (long at = start; at < end; at += PART_BYTES) {
      file.read(at, part.clear().limit((int) Math.min(PART_BYTES, end - at)));
      crc.update(part.rewind());
    }
    file.read(end, part.clear().limit(TRAILER_BYTES));
    return part.getInt(0) == (int) crc.getValue();
  }

  /**
   * Reads a block behind its number and a {@link #isCredible credible} length.
   *
   * @return empty if its checksum is wrong
   * @throws IOException if the file cannot be read, or the block is too large for the heap
   */
  static Optional<BlockLogRecord> readBlock(DataInput in, long number, int field)
      throws IOException {
    int length = lengthIn(field);
    requireMemory(number, length, Runtime.getRuntime().maxMemory());
    byte[] block = new byte[length];
    for (int at = 0; at < length; at += PART_BYTES) {
      // Java copies what is read at once, outside of the heap
      in.readFully(block, at, Math.min(PART_BYTES, length - at));
    }
    BlockLogRecord record = new BlockLogRecord(number, Bytes.wrap(block), (field & INVALID) != 0);
    return in.readInt() == record.checksum() ? Optional.of(record) : Optional.empty();
  }

  /** A heap that is smaller than when the block was stored is no damage. */
  static void requireMemory(long number, int length, long heapBytes) throws IOException {
    if (length > BELIEVED_BYTES && length > heapBytes / PART_OF_HEAP) {
      throw new IOException(
          "block %s has %s MB, too much for a heap of %s MB: enlarge it with -Xmx"
              .formatted(Long.toUnsignedString(number), length >> 20, heapBytes >> 20));
    }
  }
}
