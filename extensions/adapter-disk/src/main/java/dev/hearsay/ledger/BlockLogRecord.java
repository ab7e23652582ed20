// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.id.Bytes;
import java.io.DataInput;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A block in the {@link BlockLog} format.
 *
 * @param isInvalid whether the block contains a configuration that never takes effect
 */
record BlockLogRecord(long number, Bytes block, boolean isInvalid) {

  /** The combined size of the block number and length fields. */
  static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** The size of the checksum field. */
  static final int TRAILER_BYTES = Integer.BYTES;

  /** The bit in the length field that marks an invalid configuration. */
  private static final int INVALID = 1 << 31;

  /**
   * The largest block length that is trusted without verification. Up to this size, a corrupt
   * length field wastes little memory. For a larger length, the checksum is verified in chunks
   * before memory is allocated for the block.
   */
  private static final int MAX_UNVERIFIED_BYTES = 1 << 20;

  private static final int CHUNK_BYTES = 1 << 16;

  /**
   * The heap must be at least this many times as large as a block, because several copies of the
   * block are held in memory.
   */
  private static final int HEAP_DIVISOR = 4;

  /** Fills a buffer from a file, starting at the given offset. */
  @FunctionalInterface
  interface Source {
    void read(long position, ByteBuffer part) throws IOException;
  }

  /**
   * Returns the block length from a length field, ignoring the bit that marks an invalid
   * configuration.
   */
  static int lengthIn(int field) {
    return field & ~INVALID;
  }

  private ByteBuffer header() {
    int field = isInvalid ? block.length() | INVALID : block.length();
    return ByteBuffer.allocate(HEADER_BYTES).putLong(number).putInt(field).flip();
  }

  /** Returns the checksum of the header and the block. */
  int checksum() {
    CRC32C crc = new CRC32C();
    crc.update(header());
    crc.update(block.<ByteBuffer>read(ByteBuffer::wrap)); // A read-only buffer would be copied.
    return (int) crc.getValue();
  }

  /** Returns the size of this record in the file, in bytes. */
  long length() {
    return (long) HEADER_BYTES + block.length() + TRAILER_BYTES;
  }

  /**
   * Writes this record and returns its checksum. A large block is written in chunks, because the
   * JDK copies each write through an off-heap buffer of the same size.
   */
  int write(RandomAccessFile file) throws IOException {
    int checksum = checksum();
    int chunkBytes = Math.min(CHUNK_BYTES, block.length());
    ByteBuffer chunk = ByteBuffer.allocate(HEADER_BYTES + chunkBytes + TRAILER_BYTES).put(header());
    int at = 0;
    for (; block.length() - at > chunkBytes; at += chunkBytes) {
      chunk.put(block.slice(at, chunkBytes).asByteBuffer());
      file.write(chunk.array(), 0, chunk.position());
      chunk.clear();
    }
    chunk.put(block.slice(at, block.length() - at).asByteBuffer()).putInt(checksum);
    file.write(chunk.array(), 0, chunk.position());
    return checksum;
  }

  /**
   * Reads the next record.
   *
   * @return the record, or empty if it is incomplete or its checksum is wrong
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

  /**
   * Returns whether a length field is plausible enough to justify allocating memory for the block.
   */
  static boolean isCredible(int field, long start, Source file) throws IOException {
    int length = lengthIn(field);
    return length <= MAX_UNVERIFIED_BYTES || isIntact(start, length, file, newChunkBuffer());
  }

  /** Allocates a buffer for {@link #isIntact}. */
  static ByteBuffer newChunkBuffer() {
    return ByteBuffer.allocate(CHUNK_BYTES);
  }

  /**
   * Returns whether a record's checksum is correct, reading the record into {@code part} in chunks.
   */
  static boolean isIntact(long start, int length, Source file, ByteBuffer part) throws IOException {
    CRC32C crc = new CRC32C();
    long end = start + HEADER_BYTES + length;
    for (long at = start; at < end; at += CHUNK_BYTES) {
      file.read(at, part.clear().limit((int) Math.min(CHUNK_BYTES, end - at)));
      crc.update(part.rewind());
    }
    file.read(end, part.clear().limit(TRAILER_BYTES));
    return part.getInt(0) == (int) crc.getValue();
  }

  /**
   * Reads a block's content, given its number and a {@link #isCredible credible} length field.
   *
   * @return the record, or empty if its checksum is wrong
   * @throws IOException if the file cannot be read, or the block is too large for the heap
   */
  static Optional<BlockLogRecord> readBlock(DataInput in, long number, int field)
      throws IOException {
    int length = lengthIn(field);
    requireMemory(number, length, Runtime.getRuntime().maxMemory());
    byte[] block = new byte[length];
    for (int at = 0; at < length; at += CHUNK_BYTES) {
      // Read in chunks, because the JDK copies each read through an off-heap buffer of the same
      // size.
      in.readFully(block, at, Math.min(CHUNK_BYTES, length - at));
    }
    BlockLogRecord record = new BlockLogRecord(number, Bytes.wrap(block), (field & INVALID) != 0);
    return in.readInt() == record.checksum() ? Optional.of(record) : Optional.empty();
  }

  /**
   * Checks that a block fits in the heap. The heap may be smaller now than it was when the block
   * was stored, and a block that no longer fits must not be reported as corrupt.
   */
  static void requireMemory(long number, int length, long heapBytes) throws IOException {
    if (length > MAX_UNVERIFIED_BYTES && length > heapBytes / HEAP_DIVISOR) {
      throw new IOException(
          "block %s is %s MB, too large for a heap of %s MB: increase the heap with -Xmx"
              .formatted(Long.toUnsignedString(number), length >> 20, heapBytes >> 20));
    }
  }
}
