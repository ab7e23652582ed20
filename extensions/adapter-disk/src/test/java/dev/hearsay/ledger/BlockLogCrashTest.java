// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a power failure leaves of a log: of what was not forced, any part may be missing. */
class BlockLogCrashTest {

  private static final int FORCED = 4;
  private static final int LAST = 7;

  /** Like a page of the file, but smaller, as the blocks are. */
  private static final int LOST_BYTES = 50;

  @TempDir private Path folder;

  private Path file;

  /** Where each block ends, by its number. */
  private final int[] ends = new int[LAST + 1];

  @BeforeEach
  void nameTheLog() {
    file = folder.resolve("blocks.log");
    ends[0] = 8;
    for (int number = 1; number <= LAST; number++) {
      ends[number] = ends[number - 1] + record(number).length;
    }
  }

  private static Bytes block(int number) {
    return Bytes.utf8(("block " + number + " ").repeat(20));
  }

  /** A block as it has stood in the file since the first version. */
  private static byte[] record(int number) {
    byte[] block = block(number).toArray();
    ByteBuffer record = ByteBuffer.allocate(12 + block.length);
    record.putLong(number).putInt(block.length).put(block);
    return withChecksum(record.array());
  }

  private static byte[] withChecksum(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    ByteBuffer both = ByteBuffer.allocate(content.length + 4);
    return both.put(content).putInt((int) crc.getValue()).array();
  }

  /**
   * Leaves the files as they are after blocks 1, 2, 3 and 4 together, and 5 to 7 without a wait.
   */
  private void crash() throws IOException {
    Path running = Files.createDirectory(folder.resolve("running"));
    try (BlockLog log = BlockLog.open(running.resolve("blocks.log"), 1)) {
      for (int number = 1; number <= LAST; number++) {
        log.appendLater(number, block(number));
        if (number != 3 && number <= FORCED) {
          log.force();
        }
      }
      for (String name : new String[] {"blocks.log", "blocks.log.index"}) {
        Files.copy(running.resolve(name), folder.resolve(name));
      }
    }
  }

  /** Replaces a part of the log by zeros, and returns what it has then. */
  private byte[] lose(int position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, position, Math.min(position + LOST_BYTES, bytes.length), (byte) 0);
    Files.write(file, bytes);
    return bytes;
  }

  private void assertGoesOnBehind(int number) {
    try (BlockLog log = BlockLog.open(file, 1)) {
      assertThat(log.height()).isEqualTo(number + 1);
      for (int next = number + 1; next <= LAST; next++) {
        log.appendLater(next, block(next));
        log.force();
      }
      for (int each = 1; each <= LAST; each++) {
        assertThat(log.read(each)).contains(block(each));
      }
    }
  }

  @Test
  void logGoesOnBehindTheLastBlockBeforeWhatIsMissing() throws IOException {
    crash();
    byte[] log = Files.readAllBytes(file);
    byte[] index = Files.readAllBytes(folder.resolve("blocks.log.index"));
    for (int position = ends[FORCED]; position < ends[LAST]; position += LOST_BYTES) {
      Files.write(file, log);
      Files.write(folder.resolve("blocks.log.index"), index);
      lose(position);
      int intact = FORCED;
      while (ends[intact + 1] <= position) {
        intact++;
      }

      assertGoesOnBehind(intact);
    }
  }

  @Test
  void damageInBlocksThatWereForcedTogetherIsNoCrash() throws IOException {
    crash();
    byte[] before = lose(ends[2] + 20);

    assertThatThrownBy(() -> BlockLog.open(file, 1))
        .hasMessageContaining("damaged at byte " + ends[2]);
    assertThat(file).hasBinaryContent(before);
  }

  @Test
  void restIsKeptIfTheIndexDoesNotTellWhatWasForced() throws IOException {
    crash();
    Files.delete(folder.resolve("blocks.log.index"));
    byte[] before = lose(ends[5] + 20);

    assertGoesOnBehind(5);
    assertThat(folder.resolve("blocks.log.from-" + ends[5]))
        .hasBinaryContent(Arrays.copyOfRange(before, ends[5], before.length));
  }

  /** The index of the first version, with a checkpoint behind some of the blocks. */
  private void writeAsTheFirstVersion(int checkpoint) throws IOException {
    ByteBuffer log = ByteBuffer.allocate(ends[LAST]);
    ByteBuffer index = ByteBuffer.allocate(16 + 32 * LAST);
    log.put("HRSYLOG1".getBytes(StandardCharsets.US_ASCII));
    if (checkpoint > 0) {
      index.put("HRSYIDX1".getBytes(StandardCharsets.US_ASCII)).putLong(checkpoint);
    }
    index.position(16);
    for (int number = 1; number <= LAST; number++) {
      byte[] record = record(number);
      log.put(record);
      index.put(entry(number, ByteBuffer.wrap(record).getInt(record.length - 4)));
    }
    Files.write(file, log.array());
    Files.write(folder.resolve("blocks.log.index"), index.array());
  }

  private byte[] entry(int number, int checksum) {
    ByteBuffer entry = ByteBuffer.allocate(28);
    entry.putLong(number).putLong(ends[number - 1]).putLong(0).putInt(checksum);
    return withChecksum(entry.array());
  }

  @Test
  void logOfTheFirstVersionGoesOnAfterACrash() throws IOException {
    for (int checkpoint : new int[] {0, FORCED}) {
      writeAsTheFirstVersion(checkpoint);
      byte[] before = lose(ends[5] + 20);

      try (BlockLog log = BlockLog.openLedger(file, 1, (ledger, block) -> false)) {
        assertThat(log.height()).isEqualTo(6);
        assertThat(log.read(5)).contains(block(5));
      }
      assertThat(folder.resolve("blocks.log.from-" + ends[5]))
          .hasBinaryContent(Arrays.copyOfRange(before, ends[5], before.length));
    }
  }

  @Test
  void damageBeforeACheckpointOfTheFirstVersionIsNoCrash() throws IOException {
    writeAsTheFirstVersion(FORCED);
    byte[] before = lose(ends[3] + 20);

    assertThatThrownBy(() -> BlockLog.openLedger(file, 1, (ledger, block) -> false))
        .hasMessageContaining("damaged at byte " + ends[3]);
    assertThat(file).hasBinaryContent(before);
  }

  /** It uses as many entries of the index as the second number says, and ignores what follows. */
  @Test
  void firstVersionCanReadTheIndex() throws IOException {
    writeAsTheFirstVersion(LAST);
    byte[] expected = Files.readAllBytes(folder.resolve("blocks.log.index"));
    Files.delete(file);
    Files.delete(folder.resolve("blocks.log.index"));

    try (BlockLog log = BlockLog.openLedger(file, 1, (ledger, block) -> false)) {
      for (int number = 1; number <= LAST; number++) {
        log.appendLater(number, block(number));
        log.force();
      }
    }

    assertThat(Files.readAllBytes(folder.resolve("blocks.log.index"))).startsWith(expected);
  }
}
