// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockLogTest {

  private static final int RECORD = 12 + 7 + 4;

  @TempDir private Path folder;

  @Test
  void emptyLogStartsWithTheFirstWantedBlock() {
    open().close();

    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(1);
    }
  }

  @Test
  void reopenedLogContinuesAtItsHeight() throws IOException {
    write(1, 2, 3);

    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(4);
      append(log, 4);
    }

    assertThat(numbers()).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void otherUsersCannotReadTheLogOrItsCompanions() throws IOException {
    write(1);
    assertThat(modeOf("blocks.log")).endsWith("---");
    assertThat(modeOf("blocks.log.index")).endsWith("---");

    List<String> companions =
        List.of("blocks.log.old-1", "blocks.log.history.index", "blocks.log.from-7");
    for (String name : Stream.concat(companions.stream(), Stream.of("blocks.log.txt")).toList()) {
      Files.setPosixFilePermissions(
          Files.createFile(folder.resolve(name)), PosixFilePermissions.fromString("r--r--r--"));
    }
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-rw-r--"));
    open().close();

    assertThat(modeOf("blocks.log")).isEqualTo("rw-rw----");
    assertThat(companions).allSatisfy(name -> assertThat(modeOf(name)).isEqualTo("r--r-----"));
    assertThat(modeOf("blocks.log.txt")).isEqualTo("r--r--r--");
  }

  private String modeOf(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
  }

  @Test
  void interruptedThreadCanAppend() throws IOException {
    try (BlockLog log = open()) {
      Thread.currentThread().interrupt();
      append(log, 1);
      assertThat(Thread.interrupted()).isTrue();
      append(log, 2);
    }

    assertThat(numbers()).containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 65_535, 65_536, 65_537, 131_072, 200_000})
  void blockThatIsWrittenInChunksIsReadWhole(int length) throws IOException {
    byte[] block = new byte[length];
    new Random(length).nextBytes(block);
    try (BlockLog log = open()) {
      log.appendLater(1, Bytes.wrap(block));
      log.force();
    }

    assertThat(records()).containsExactly(new BlockLogRecord(1, Bytes.wrap(block), false));
  }

  @Test
  void formatOfTheFileStaysTheSame() throws IOException {
    write(1);

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(file())))
        .isEqualTo(
            "485253594c4f4731" + "0000000000000001" + "00000007" + "626c6f636b2031" + "a646b582");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 5, 11, 12, 15, 22})
  void incompleteLastRecordIsTruncated(int bytesLost) throws IOException {
    write(1, 2, 3);
    truncate(Files.size(file()) - bytesLost);

    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(3);
      append(log, 3);
    }

    assertThat(numbers()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void lastRecordWithAWrongChecksumIsTruncated() throws IOException {
    write(1, 2);
    damage(Files.size(file()) - 6);

    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(2);
    }
    assertThat(numbers()).containsExactly(1L);
  }

  /** A power failure after the file got its new length, but not all pages of the block. */
  @ParameterizedTest
  @CsvSource({"0, 5016", "0, 4096", "8, 5016", "12, 5016", "4096, 5016"})
  void lastRecordWithZerosInsteadOfItsBytesIsTruncated(int from, int to) throws IOException {
    write(1, 2);
    int position = (int) Files.size(file());
    try (BlockLog log = open()) {
      log.appendLater(3, Bytes.wrap("x".repeat(5000).getBytes(StandardCharsets.US_ASCII)));
      log.force();
    }
    byte[] bytes = Files.readAllBytes(file());
    Arrays.fill(bytes, position + from, position + to, (byte) 0);
    Files.write(file(), bytes);

    write(3, 4);

    assertThat(numbers()).containsExactly(1L, 2L, 3L, 4L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 11, 12, 15, 16, 17, 5000, 200_000})
  void zerosBehindTheLastRecordAreTruncated(int count) throws IOException {
    write(1, 2);
    Files.write(file(), new byte[count], StandardOpenOption.APPEND);

    write(3);

    assertThat(numbers()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void zerosBeforeARecordAreDamage() throws IOException {
    write(1, 2, 3);
    byte[] bytes = Files.readAllBytes(file());
    Arrays.fill(bytes, 8 + RECORD, 8 + 2 * RECORD, (byte) 0);
    Files.write(file(), bytes);

    assertThatThrownBy(this::open).hasMessageContaining("damaged at byte " + (8 + RECORD));
    assertThat(Files.readAllBytes(file())).isEqualTo(bytes);
  }

  @Test
  void logWhoseHeaderIsZerosIsStartedAgain() throws IOException {
    Files.write(file(), new byte[8]);

    write(1);

    assertThat(numbers()).containsExactly(1L);
  }

  @Test
  void damageBeforeTheEndIsNotRepaired() throws IOException {
    write(1, 2, 3);
    byte[] before = damage(Files.size(file()) - RECORD - 6);

    assertThatThrownBy(this::open)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining(file().toString())
        .hasMessageContaining("damaged at byte " + (8 + RECORD));
    assertThat(Files.readAllBytes(file())).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x7fff_ffff, 0x0100_0007, 2 * RECORD - 16, 2 * RECORD + 7, 0, -1})
  void damagedLengthDoesNotRemoveTheBlocksBehindIt(int length) throws IOException {
    write(1, 2, 3, 7);
    byte[] before = overwrite(8 + RECORD + Long.BYTES, length);

    assertThatThrownBy(this::open).hasMessageContaining("damaged at byte " + (8 + RECORD));
    assertThat(Files.readAllBytes(file())).isEqualTo(before);
  }

  @Test
  void wrongLengthCostsNoMemory() throws IOException {
    write(1, 2, 3);
    int wrong = 50 << 20;
    overwrite(8 + 2 * RECORD + Long.BYTES, wrong);
    try (RandomAccessFile disk = new RandomAccessFile(file().toFile(), "rw")) {
      disk.setLength(2L * wrong);
    }

    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThatThrownBy(this::open).hasMessageContaining("damaged at byte " + (8 + 2 * RECORD));
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(wrong / 10);
  }

  @Test
  void blockThatIsTooLargeForTheHeapIsNoDamage() throws IOException {
    BlockLogRecord.requireMemory(7, 20 << 20, 100L << 20);

    assertThatThrownBy(() -> BlockLogRecord.requireMemory(7, 20 << 20, 64L << 20))
        .isNotInstanceOf(UnusableBlockLogException.class)
        .hasMessage("block 7 is 20 MB, too large for a heap of 64 MB: increase the heap with -Xmx");
  }

  @Test
  void damagedLengthOfTheFirstBlockDoesNotRemoveTheNextOne() throws IOException {
    write(1, 2);
    overwrite(8 + Long.BYTES, 1_000_000);

    assertThatThrownBy(this::open).hasMessageContaining("damaged at byte 8");
  }

  @Test
  void blocksBehindADamagedLengthAreFoundInALargeFile() throws IOException {
    try (BlockLog log = open()) {
      append(log, 1);
      log.appendLater(2, Bytes.wrap(new byte[300_000]));
      log.force();
      log.appendLater(3, Bytes.wrap(new byte[200_000]));
      log.force();
    }
    overwrite(8 + RECORD + Long.BYTES, 1_000_000);

    assertThatThrownBy(this::open).hasMessageContaining("damaged at byte " + (8 + RECORD));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 7})
  void logWithAnIncompleteHeaderIsStartedAgain(int bytesLeft) throws IOException {
    write(1);
    truncate(bytesLeft);

    write(1);

    assertThat(numbers()).containsExactly(1L);
  }

  @Test
  void fileOfAnotherFormatIsNotChanged() throws IOException {
    Files.writeString(file(), "peer:\n  id: someone\n");

    assertThatThrownBy(this::open).hasMessageContaining("not a block log");
    assertThat(Files.readString(file())).startsWith("peer:");
  }

  @Test
  void logOfANewerVersionIsNotChanged() throws IOException {
    Files.writeString(file(), "HRSYLOG2 something else");

    assertThatThrownBy(this::open).hasMessageContaining("written by a newer version of Hearsay");
    assertThat(Files.readString(file())).isEqualTo("HRSYLOG2 something else");
  }

  @Test
  void logCannotBeOpenedTwice() {
    try (BlockLog log = open()) {
      assertThatThrownBy(this::open).hasMessageContaining("already open in this process");
      append(log, 1);
    }
  }

  @Test
  void skippedBlocksMayBeMissing() throws IOException {
    write(1, 5);

    try (BlockLog log = open()) {
      assertThat(log.height()).isEqualTo(6);
    }
  }

  @Test
  void blockCannotBeAppendedTwice() {
    try (BlockLog log = open()) {
      append(log, 1);

      assertThatThrownBy(() -> append(log, 1))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("the next block is 2");
    }
  }

  @Test
  void closedLogRejectsBlocksAndHasNoneToRead() {
    BlockLog log = open();
    append(log, 1);
    log.close();

    assertThatThrownBy(() -> append(log, 2)).isInstanceOf(UncheckedIOException.class);
    assertThat(log.height()).isEqualTo(2);
    assertThat(log.read(1)).isEmpty();
  }

  @Test
  void blocksAreFoundByNumberBeforeAndAfterReopening() {
    write(1, 2, 5, 6);

    try (BlockLog log = open()) {
      append(log, 7);
      append(log, 10);

      assertThat(LongStream.rangeClosed(0, 11).filter(number -> log.read(number).isPresent()))
          .containsExactly(1L, 2L, 5L, 6L, 7L, 10L);
      assertThat(log.read(6)).contains(Bytes.utf8("block 6"));
      assertThat(log.read(10)).contains(Bytes.utf8("block 10"));
    }
  }

  @Test
  void blockThatWasDamagedMeanwhileIsAnError() throws IOException {
    try (BlockLog log = open()) {
      append(log, 1);
      append(log, 2);
      damage(Files.size(file()) - 6);

      assertThatThrownBy(() -> log.read(2)).hasMessageContaining("damaged at byte " + (8 + RECORD));
      assertThat(log.read(1)).isPresent();
    }
  }

  @Test
  void missingDirectoryIsNamedInTheError() {
    assertThatThrownBy(() -> BlockLog.open(folder.resolve("none/blocks.log"), 1))
        .hasMessageContaining("none");
  }

  private Path file() {
    return folder.resolve("blocks.log");
  }

  private BlockLog open() {
    return BlockLog.open(file(), 1);
  }

  private void write(long... numbers) {
    try (BlockLog log = open()) {
      for (long number : numbers) {
        append(log, number);
      }
    }
  }

  private static void append(BlockLog log, long number) {
    log.appendLater(number, Bytes.utf8("block " + number));
    log.force();
  }

  private void truncate(long size) throws IOException {
    try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE)) {
      channel.truncate(size);
    }
  }

  private byte[] damage(long position) throws IOException {
    byte[] bytes = Files.readAllBytes(file());
    bytes[(int) position] ^= 1;
    Files.write(file(), bytes);
    return bytes;
  }

  private byte[] overwrite(int position, int value) throws IOException {
    byte[] bytes = Files.readAllBytes(file());
    ByteBuffer.wrap(bytes).putInt(position, value);
    Files.write(file(), bytes);
    return bytes;
  }

  private List<Long> numbers() throws IOException {
    return records().stream().map(BlockLogRecord::number).toList();
  }

  private List<BlockLogRecord> records() throws IOException {
    List<BlockLogRecord> found = new ArrayList<>();
    try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.READ)) {
      BlockLogScan scan =
          new BlockLogScan(file(), channel, BlockLogScan.START, null, Long.MAX_VALUE);
      for (var next = scan.next(); next.isPresent(); next = scan.next()) {
        found.add(next.get());
      }
    }
    return found;
  }

  @Test
  void firstBlockIsKnownWithoutReadingTheDiskAgain(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("first.log");
    try (BlockLog log = BlockLog.openLedger(path, 1, (ledger, block) -> false)) {
      List.of(1L, 5L, 6L).forEach(number -> log.appendLater(number, Bytes.utf8("block")));
      log.force();
    }
    try (BlockLog log = BlockLog.openLedger(path, 1, (ledger, block) -> false)) {
      assertThat(log.first()).isEqualTo(5);
      log.appendLater(7, Bytes.utf8("block"));
      log.force();

      Files.write(BlockIndex.fileOf(path), new byte[0]);

      assertThat(log.first()).isEqualTo(5);
    }
  }
}
