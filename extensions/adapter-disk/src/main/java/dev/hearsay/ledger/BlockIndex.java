// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.platform.FileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The index of a {@link BlockLog}: a file next to the log that records where each block starts.
 * Because of the index, the log can be opened without reading every block, and no per-block state
 * is kept in memory.
 *
 * <pre>
 * "HRSYIDX1" | number of entries at the last checkpoint (8 bytes), then for each block:
 *     number (8) | position (8) | configuration (8) | checksum of the record (4)
 *     | CRC-32C over all four (4)
 * </pre>
 *
 * <p>The last block's entry is followed by a marker entry, whose position field holds the length
 * that the log had when it was last forced to disk. Earlier versions of Hearsay neither need nor
 * write the marker.
 *
 * <p>Everything except the marker can be rebuilt from the log. Multiple threads may read while one
 * thread writes.
 */
final class BlockIndex implements AutoCloseable {

  private static final byte[] MAGIC = "HRSYIDX1".getBytes(StandardCharsets.US_ASCII);
  private static final int HEADER_BYTES = MAGIC.length + Long.BYTES;
  private static final int CONTENT_BYTES = 3 * Long.BYTES + Integer.BYTES;
  private static final int ENTRY_BYTES = CONTENT_BYTES + Integer.BYTES;

  /**
   * The index entry for one block in the log.
   *
   * @param position the offset of the first byte of the block's record
   * @param configuration the 1-based index of the entry whose configuration is in effect after this
   *     block, or 0 if the log contains no configuration
   * @param checksum the checksum of the block's record
   */
  record Entry(long number, long position, long configuration, int checksum) {}

  /** The value of the configuration field that identifies the marker entry. */
  private static final long FORCED = -1;

  /**
   * The number of entries and the last entry.
   *
   * @param firstOfRun the cached result of {@link BlockIndex#firstOfLastRun}, so that status
   *     requests do not wait for the disk
   */
  private record End(long size, @Nullable Entry last, AtomicReference<@Nullable Entry> firstOfRun) {
    End(long size, @Nullable Entry last) {
      this(size, last, new AtomicReference<>());
    }

    End followedBy(Entry next) {
      if (last != null && last.number() + 1 == next.number()) {
        return new End(size + 1, next, firstOfRun);
      }
      End afterGap = new End(size + 1, next);
      afterGap.firstOfRun.set(next);
      return afterGap;
    }
  }

  private final SharedFile file;
  private volatile End end = new End(0, null);
  private volatile boolean distrusted;

  /** The number of log bytes that have been forced to disk, or null if unknown. */
  private @Nullable Long forced;

  /**
   * Opens the index of a log. The index is empty until {@link #truncate} sets how many entries are
   * valid.
   */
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

  /** Returns the number of complete entries in the file. */
  private long complete() throws IOException {
    return Math.max(0, (file.length() - HEADER_BYTES) / ENTRY_BYTES);
  }

  /** Returns the path of a log's index file. */
  static Path fileOf(Path log) {
    return FileNames.sibling(log, ".index");
  }

  /**
   * Returns the offset of the last block covered by the checkpoint, or 0 if there is no checkpoint.
   */
  long checkpointPosition() throws IOException {
    long place = checkpoint();
    return place == 0 ? 0 : get(place).map(Entry::position).orElse(0L);
  }

  /**
   * Returns the number of entries at the last checkpoint. The blocks that those entries describe
   * were on disk at that time.
   */
  long checkpoint() throws IOException {
    long complete = complete();
    if (complete == 0) {
      return 0;
    }
    ByteBuffer header = ByteBuffer.wrap(file.read(0, HEADER_BYTES));
    boolean isIndex = header.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC));
    return isIndex ? Math.clamp(header.getLong(MAGIC.length), 0, complete) : 0;
  }

  /** Decodes an entry. Returns empty if its checksum is wrong. */
  private Optional<Entry> decode(long place) throws IOException {
    ByteBuffer entry = ByteBuffer.wrap(file.read(positionOf(place), ENTRY_BYTES));
    boolean isIntact = entry.getInt(CONTENT_BYTES) == checksum(entry);
    return isIntact
        ? Optional.of(new Entry(entry.getLong(), entry.getLong(), entry.getLong(), entry.getInt()))
        : Optional.empty();
  }

  /**
   * Returns the entry at a 1-based index, or empty if it is corrupt or does not describe a block.
   */
  Optional<Entry> get(long place) throws IOException {
    return decode(place)
        .filter(entry -> entry.position() >= BlockLogScan.START)
        .filter(entry -> entry.configuration() >= 0 && entry.configuration() <= place);
  }

  /**
   * Returns the entry at a 1-based index.
   *
   * @throws IOException if the entry is corrupt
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

  /** Returns the last entry, or null if the index is empty. */
  @Nullable Entry last() {
    return end.last();
  }

  /** Returns the number of entries, which is also the 1-based index of the last entry. */
  long size() {
    return end.size();
  }

  /** Adds the entry for the next block in the log. */
  void add(Entry entry) throws IOException {
    long place = end.size() + 1;
    writeForced(place + 1);
    write(place, entry);
    end = end.followedBy(entry);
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

  /** Returns the number of log bytes that have been forced to disk, or null if unknown. */
  @Nullable Long forced() {
    return forced;
  }

  /** Records that the log has been forced to disk up to this length. */
  void setForced(long length) throws IOException {
    forced = length;
    writeForced(end.size() + 1);
  }

  /** Removes all entries after the given index. */
  void truncate(long place) throws IOException {
    if (place < checkpoint()) {
      writeCheckpoint(place);
      file.force();
    }
    end = new End(place, place == 0 ? null : require(place));
    writeForced(place + 1);
  }

  /** Truncates the file to remove leftover entries that are no longer needed. */
  void removeStaleEntries() throws IOException {
    file.truncate(positionOf(end.size() + 2));
  }

  /**
   * Writes a checkpoint so that all current entries are found when the log is next opened. The
   * blocks that those entries describe must already be on disk.
   */
  void writeCheckpoint() throws IOException {
    if (!distrusted) {
      file.force();
      writeCheckpoint(end.size());
    }
  }

  /** Marks the index as inconsistent, so that the whole log is read when it is next opened. */
  void distrust() throws IOException {
    distrusted = true;
    writeCheckpoint(0);
  }

  private void writeCheckpoint(long place) throws IOException {
    file.write(0, ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).putLong(place).array());
  }

  /**
   * Finds a block by its number. A single read is enough if there is no gap in the block numbers
   * after that block.
   */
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

  /**
   * Returns the first entry after the last gap in block numbers, or empty if the index is empty.
   */
  Optional<Entry> firstOfLastRun() throws IOException {
    End now = end;
    Entry known = now.firstOfRun().get();
    if (known != null || now.last() == null) {
      return Optional.ofNullable(known);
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
    Entry first = require(low);
    now.firstOfRun().set(first);
    return Optional.of(first);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
