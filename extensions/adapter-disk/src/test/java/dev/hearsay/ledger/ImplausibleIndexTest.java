// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An index entry with a valid checksum and impossible content is rebuilt from the log. */
final class ImplausibleIndexTest {
  private static final Bytes CONFIGURATION = Bytes.utf8("configuration");
  private static final Bytes BLOCK = Bytes.utf8("block");
  private static final int SECOND_ENTRY = 48;
  private static final int CONTENT_BYTES = 28;

  @TempDir private Path folder;

  private BlockLog open() {
    return BlockLog.openLedger(
        folder.resolve("blocks"), 0, (before, block) -> block.equals(CONFIGURATION));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "negative position, 8, -1",
    "position beyond any file, 8, 9223372036854775807",
    "negative configuration, 16, -2",
    "configuration after the block, 16, 3",
    "configuration beyond the index, 16, 1000"
  })
  void logOpensWhole(String description, int field, long value) throws IOException {
    try (BlockLog log = open()) {
      log.append(0, CONFIGURATION, true);
      log.appendLater(1, BLOCK);
      log.force();
    }
    Path file = BlockIndex.fileOf(folder.resolve("blocks"));
    ByteBuffer index = ByteBuffer.wrap(Files.readAllBytes(file));
    index.putLong(SECOND_ENTRY + field, value);
    CRC32C crc = new CRC32C();
    crc.update(index.slice(SECOND_ENTRY, CONTENT_BYTES));
    Files.write(file, index.putInt(SECOND_ENTRY + CONTENT_BYTES, (int) crc.getValue()).array());

    try (BlockLog log = open()) {
      assertThat(log.read(1)).as(description).contains(BLOCK);
      assertThat(log.configuration()).as(description).contains(CONFIGURATION);
    }
  }
}
