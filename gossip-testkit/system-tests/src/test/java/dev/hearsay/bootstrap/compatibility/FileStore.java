// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The store that users copied from the example of release 9c17d7ca9. Do not change it.
 *
 * <p>Keeps a channel in one file, which has a record for each block and each position. A record is
 * a number, a length, the length's complement, the block and a checksum. A last record that a crash
 * has left incomplete is dropped. Any other damage is an error, because a writer that has lost
 * blocks would fork the chain.
 */
final class FileStore implements ChannelStore, Closeable {
  private static final int HEADER = Long.BYTES + 2 * Integer.BYTES;

  /** The length in a record that holds a position instead of a block. */
  private static final int POSITION = -1;

  private final RandomAccessFile file;
  private final Map<Long, Long> offsets = new HashMap<>();
  private long end;
  private long height = 1;
  private long position = 1;

  FileStore(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
    try {
      for (var record = recordAt(end); record.isPresent(); record = recordAt(end)) {
        index(record.get());
      }
      file.setLength(end);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public synchronized long height() {
    return height;
  }

  @Override
  public synchronized long position() {
    return position;
  }

  @Override
  public synchronized Optional<Bytes> read(long number) {
    try {
      return offsets.containsKey(number)
          ? recordAt(offsets.get(number)).map(FileStore::blockIn)
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void append(long number, Bytes block) {
    write(number, block.length(), block.toArray());
  }

  @Override
  public void savePosition(long number) {
    write(number, POSITION, new byte[0]);
  }

  @Override
  public void force() {
    try {
      file.getFD().sync();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private synchronized void write(long number, int length, byte[] block) {
    ByteBuffer record = ByteBuffer.allocate(HEADER + block.length + Integer.BYTES);
    record.putLong(number).putInt(length).putInt(~length).put(block).putInt(checksumOf(record));
    try {
      file.seek(end);
      file.write(record.array());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    index(record);
  }

  private void index(ByteBuffer record) {
    long number = record.getLong(0);
    if (record.getInt(Long.BYTES) == POSITION) {
      position = number;
    } else {
      offsets.put(number, end);
      height = number + 1;
    }
    end += record.capacity();
  }

  /** Returns the record at an offset, or empty if the file ends within it. */
  private Optional<ByteBuffer> recordAt(long offset) throws IOException {
    long room = file.length() - offset - HEADER - Integer.BYTES;
    if (room < 0) {
      return Optional.empty();
    }
    file.seek(offset + Long.BYTES);
    int length = file.readInt();
    requireIntact(file.readInt() == ~length, offset);
    int size = Math.max(0, length);
    if (size > room) {
      return Optional.empty();
    }
    ByteBuffer record = ByteBuffer.allocate(HEADER + size + Integer.BYTES);
    file.seek(offset);
    file.readFully(record.array());
    requireIntact(record.getInt(HEADER + size) == checksumOf(record), offset);
    return Optional.of(record);
  }

  private static void requireIntact(boolean isIntact, long offset) throws IOException {
    if (!isIntact) {
      throw new IOException("the store is damaged at byte " + offset + "; restore it");
    }
  }

  private static Bytes blockIn(ByteBuffer record) {
    return Bytes.wrap(record.array(), record.arrayOffset() + HEADER, record.getInt(Long.BYTES));
  }

  private static int checksumOf(ByteBuffer record) {
    CRC32C checksum = new CRC32C();
    checksum.update(record.array(), record.arrayOffset(), record.capacity() - Integer.BYTES);
    return (int) checksum.getValue();
  }
}
