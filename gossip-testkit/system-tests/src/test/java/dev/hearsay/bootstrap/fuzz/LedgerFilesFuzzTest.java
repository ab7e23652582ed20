// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.UnusableBlockLogException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Fuzzes a block log together with its index. An input is one byte of flags, the length of the
 * index in one byte, the index, and the log. The flags say which checksums are recomputed.
 */
class LedgerFilesFuzzTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(100, 1 << 20);
  private static final Logger LOG = (Logger) LoggerFactory.getLogger(BlockLog.class);
  private static final int SEAL_LOG = 1;
  private static final int SEAL_INDEX = 2;
  private static final Bytes APPENDED = Bytes.utf8("appended");

  @TempDir(factory = InMemoryTempDir.class)
  private static Path folder;

  @BeforeAll
  static void silenceWarningsAboutRepairs() {
    LOG.setLevel(Level.OFF);
  }

  @AfterAll
  static void restoreWarnings() {
    LOG.setLevel(null);
  }

  static List<byte[]> seeds() throws IOException {
    BlockLog.delete(logFile());
    try (BlockLog log = open()) {
      log.append(0, Bytes.utf8("configuration"), true);
      log.append(1, Bytes.utf8("block"), false);
      log.appendInvalidConfiguration(2, Bytes.utf8("configuration that is invalid"));
      log.append(5, Bytes.EMPTY, false);
      log.force();
    }
    byte[] log = Files.readAllBytes(logFile());
    byte[] index = Files.readAllBytes(indexFile());
    List<byte[]> seeds = new ArrayList<>();
    for (int flags = 0; flags <= (SEAL_LOG | SEAL_INDEX); flags++) {
      seeds.add(input(flags, index, log));
      seeds.add(input(flags, new byte[0], log));
      seeds.add(input(flags, index, Arrays.copyOf(log, log.length - 20)));
    }
    return seeds;
  }

  private static byte[] input(int flags, byte[] index, byte[] log) {
    ByteBuffer input = ByteBuffer.allocate(2 + index.length + log.length);
    return input.put((byte) flags).put((byte) index.length).put(index).put(log).array();
  }

  @MethodSource("seeds")
  @FuzzTest
  void logIsRejectedAsDamagedOrCanBeContinued(byte[] input) {
    if (input.length < 2) {
      return;
    }
    int split = Math.min(input.length, 2 + Byte.toUnsignedInt(input[1]));
    byte[] index = Arrays.copyOfRange(input, 2, split);
    byte[] log = Arrays.copyOfRange(input, split, input.length);
    if ((input[0] & SEAL_LOG) != 0) {
      sealRecords(ByteBuffer.wrap(log));
    }
    if ((input[0] & SEAL_INDEX) != 0) {
      sealEntries(ByteBuffer.wrap(index));
    }
    LIMIT.check("ledger files", input.length, () -> use(log, index));
  }

  private static void use(byte[] content, byte[] index) throws IOException {
    Files.write(logFile(), content);
    Files.write(indexFile(), index);
    long next;
    try (BlockLog log = open()) {
      next = log.height();
      boolean hasHighestNumber = next == 0 && log.size() > 0;
      if (!isReadable(log) || hasHighestNumber) {
        return;
      }
      log.appendLater(next, APPENDED);
      log.force();
    } catch (UncheckedIOException rejected) {
      assertThat(rejected).hasCauseInstanceOf(UnusableBlockLogException.class);
      assertThat(Files.readAllBytes(logFile())).isEqualTo(content);
      return;
    } finally {
      deleteCopiesOfDamage();
    }
    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(next + 1);
    }
  }

  /** Damage in blocks that the index covers is found only when they are read. */
  private static boolean isReadable(BlockLog log) {
    try {
      var unusedConfiguration = log.configuration();
      var _ = log.read(log.first());
      for (long back = 1; back <= 8; back++) {
        var _ = log.read(log.height() - back);
      }
      return true;
    } catch (UncheckedIOException damaged) {
      assertThat(damaged).hasMessageContaining("is damaged");
      return false;
    }
  }

  private static void deleteCopiesOfDamage() throws IOException {
    try (var copies = Files.newDirectoryStream(folder)) {
      for (Path file : copies) {
        if (!file.equals(logFile()) && !file.equals(indexFile())) {
          Files.delete(file);
        }
      }
    }
  }

  private static BlockLog open() {
    return BlockLog.openLedger(logFile(), 0, (before, block) -> block.length() > 8);
  }

  private static Path logFile() {
    return folder.resolve("blocks");
  }

  private static Path indexFile() {
    return folder.resolve("blocks.index");
  }

  private static void sealRecords(ByteBuffer log) {
    for (int at = 8; at + 16 <= log.limit(); ) {
      int length = log.getInt(at + 8) & Integer.MAX_VALUE;
      if (length > log.limit() - at - 16) {
        return;
      }
      at = seal(log, at, 12 + length);
    }
  }

  private static void sealEntries(ByteBuffer index) {
    for (int at = 16; at + 32 <= index.limit(); ) {
      at = seal(index, at, 28);
    }
  }

  /** Writes the checksum of some bytes after them, and returns the position that follows it. */
  static int seal(ByteBuffer file, int start, int length) {
    CRC32C crc = new CRC32C();
    crc.update(file.slice(start, length));
    file.putInt(start + length, (int) crc.getValue());
    return start + length + Integer.BYTES;
  }
}
