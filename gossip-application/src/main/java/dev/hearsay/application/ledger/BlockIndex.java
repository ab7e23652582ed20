// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.id.BlockNumbers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Where the blocks of a {@link BlockLog} begin: a file beside the log, so that opening it does not
 * read all blocks, and none needs memory.
 *
 * <pre>
 *   "HRSYIDX1" | number of entries at the last checkpoint (8 bytes), then for each block:
 *   number (8) | position (8) | configuration (8) | checksum of the record (4)
 *   | CRC-32C over all four (4)
 * </pre>
 *
 * <p>Behind the last entry is another one without a block. Its position is the length that the log
 * had when it was last forced to the disk. Earlier versions neither need nor write it.
 *
 * <p>Everything else follows from the log. Several threads can read while one writes.
 */
final class BlockIndex implements AutoCloseable {

  private static final byte[] MAGIC = "HRSYIDX1".getBytes(StandardCharsets.US_ASCII);
  private static final int HEADER_BYTES = MAGIC.length + Long.BYTES;
  private static final int CONTENT_BYTES = 3 * Long.BYTES + Integer.BYTES;
  private static final int ENTRY_BYTES = CONTENT_BYTES + Integer.BYTES;

  /**
   * A block in the log.
   *
   * @param position of the first byte of its record
   * @param configuration the place of the newest configuration in force after this block, from 1
   *     on; 0 if the log has none
   * @param checksum that of the record
   */
  record Entry(long number, long position, long configuration, int checksum) {}

  /** The configuration of the entry without a block. */
  private static final long FORCED = -1;

  /** The number of entries, and the last one. */
  private record End(long size, @Nullable Entry last) {}

  private final SharedFile file;
  private volatile End end = new End(0, null);
  private volatile boolean distrusted;

  /** How much of the log was forced to the disk; null if that is not known. */
  private @Nullable Long forced;

  /** Opens the index of a log. It is empty before {@link #truncate} tells how much is right. */
  BlockIndex(Path log) throws IOException {
    this.file = new SharedFile(fileOf(log));
    long last = complete();
    Optional<Entry> found = last == 0 ? Optional.empty() : decode(last);
    this.forced =
        found
            .filter(entry -> entry.configuration() == FORCED)
            .map(Entry::position)
            .filter(length -> length >= BlockLogScan.START)
            .orElse(null);
  }

  /** The number of complete entries in the file. */
  private long complete() throws IOException {
    return Math.max(0, (file.length() - HEADER_BYTES) / ENTRY_BYTES);
  }

  /** The file of the index of a log. */
  static Path fileOf(Path log) {
    return FileNames.sibling(log, ".index");
  }

  /** Where the last block began at the last checkpoint; 0 if there is no checkpoint. */
  long checkpointPosition() throws IOException {
    long place = checkpoint();
    return place == 0 ? 0 : get(place).map(Entry::position).orElse(0L);
  }

  /** The number of entries at the last checkpoint. Their blocks were on the disk then. */
  long checkpoint() throws IOException {
    long complete = complete();
    if (complete == 0) {
      return 0;
    }
    ByteBuffer header = read(0, HEADER_BYTES);
    boolean isIndex = header.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC));
    return isIndex ? Math.clamp(header.getLong(MAGIC.length), 0, complete) : 0;
  }

  private ByteBuffer read(long position, int length) throws IOException {
    byte[] bytes = new byte[length];
    return file.at(
        position,
        disk -> {
          disk.readFully(bytes);
          return ByteBuffer.wrap(bytes);
        });
  }

  /** Empty if the checksum is wrong. */
  private Optional<Entry> decode(long place) throws IOException {
    ByteBuffer entry = read(positionOf(place), ENTRY_BYTES);
    boolean isIntact = entry.getInt(CONTENT_BYTES) == checksum(entry);
    return isIntact
        ? Optional.of(new Entry(entry.getLong(), entry.getLong(), entry.getLong(), entry.getInt()))
        : Optional.empty();
  }

  /** An entry by its place, from 1 on; empty if it is damaged or cannot describe a block. */
  Optional<Entry> get(long place) throws IOException {
    return decode(place)
        .filter(entry -> entry.position() >= BlockLogScan.START)
        .filter(entry -> entry.configuration() >= 0 && entry.configuration() <= place);
  }

  /**
   * An entry by its place, from 1 on.
   *
   * @throws IOException if it is damaged
   */
  Entry require(long place) throws IOException {
    return get(place).orElseThrow(() -> new IOException("its index is damaged"));
  }

  private static long positionOf(long place) {
    return HEADER_BYTES + (place - 1) * ENTRY_BYTES;
  }

  private static int checksum(ByteBuffer entry) {
    CRC32C crc = new CRC32C();
    crc.update(entry.slice(0, CONTENT_BYTES));
    return (int) crc.getValue();
  }

  /** The last entry; null if there is none. */
  @Nullable Entry last() {
    return end.last();
  }

  /** The place of the last entry; 0 if there is none. */
  long size() {
    return end.size();
  }

  /** Adds the next block in the log. */
  void add(Entry entry) throws IOException {
    long place = end.size() + 1;
    writeForced(place + 1);
    write(place, entry);
    end = new End(place, entry);
  }

  private void write(long place, Entry entry) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES);
    bytes.putLong(entry.number()).putLong(entry.position()).putLong(entry.configuration());
    bytes.putInt(entry.checksum()).putInt(checksum(bytes));
    file.write(positionOf(place), bytes.array());
  }

  private void writeForced(long place) throws IOException {
    if (forced != null) {
      write(place, new Entry(0, forced, FORCED, 0));
    }
  }

  /** How much of the log was forced to the disk; null if that is not known. */
  @Nullable Long forced() {
    return forced;
  }

  /** The log was forced to the disk when it had this length. */
  void setForced(long length) throws IOException {
    forced = length;
    writeForced(end.size() + 1);
  }

  /** Removes all entries behind a place. */
  void truncate(long place) throws IOException {
    if (place < checkpoint()) {
      writeCheckpoint(place);
      file.force();
    }
    end = new End(place, place == 0 ? null : require(place));
    writeForced(place + 1);
  }

  /** Removes from the file what was there before and is not needed any more. */
  void removeRest() throws IOException {
    file.truncate(positionOf(end.size() + 2));
  }

  /** The next opening finds all entries of today. Their blocks must be on the disk. */
  void writeCheckpoint() throws IOException {
    if (!distrusted) {
      file.force();
      writeCheckpoint(end.size());
    }
  }

  /** Has the next opening read the whole log, since something here does not fit. */
  void distrust() throws IOException {
    distrusted = true;
    writeCheckpoint(0);
  }

  private void writeCheckpoint(long place) throws IOException {
    file.write(0, ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).putLong(place).array());
  }

  /** Finds a block by its number: at once if none behind it is missing. */
  Optional<Entry> find(long number) throws IOException {
    End now = end;
    if (now.last() == null || BlockNumbers.isBelow(now.last().number(), number)) {
      return Optional.empty();
    }
    long above = now.last().number() - number;
    long low = BlockNumbers.isBelow(above, now.size()) ? now.size() - above : 1;
    long high = now.size();
    for (long place = low; low <= high; place = (low + high) >>> 1) {
      Entry entry = require(place);
      if (entry.number() == number) {
        return Optional.of(entry);
      } else if (BlockNumbers.isBelow(entry.number(), number)) {
        low = place + 1;
      } else {
        high = place - 1;
      }
    }
    return Optional.empty();
  }

  /** The first block from which on none is missing; empty if there is none. */
  Optional<Entry> firstOfLastRun() throws IOException {
    End now = end;
    if (now.last() == null) {
      return Optional.empty();
    }
    long low = 1;
    long high = now.size();
    while (low < high) {
      long place = (low + high) >>> 1;
      if (now.last().number() - require(place).number() == now.size() - place) {
        high = place;
      } else {
        low = place + 1;
      }
    }
    return Optional.of(require(low));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
