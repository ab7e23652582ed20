// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log finds its blocks, whatever has happened to its index. */
class BlockIndexTest {

  private static final String CONFIGURATION = "configuration";

  @TempDir private Path folder;

  /** The blocks that were read to open the log. */
  private final List<Bytes> read = new ArrayList<>();

  private BlockLog open() {
    read.clear();
    return BlockLog.openLedger(
        file(),
        0,
        (before, block) -> {
          read.add(block);
          return block.toUtf8().startsWith(CONFIGURATION);
        });
  }

  private Path file() {
    return folder.resolve("blocks.log");
  }

  private Path index() {
    return folder.resolve("blocks.log.index");
  }

  private static Bytes block(long number) {
    return Bytes.utf8((number % 10 == 3 ? CONFIGURATION : "block ") + number);
  }

  private static void append(BlockLog log, long from, long to) {
    for (long number = from; number < to; number++) {
      log.append(number, block(number), number % 10 == 3);
    }
    log.force();
  }

  private void write(long from, long to) {
    try (BlockLog log = open()) {
      append(log, from, to);
    }
  }

  private void assertHas(long first, long height, long configuration) {
    try (BlockLog log = open()) {
      assertThat(log.first()).isEqualTo(first);
      assertThat(log.height()).isEqualTo(height);
      assertThat(log.configuration()).contains(block(configuration));
      assertThat(LongStream.range(first, height))
          .allSatisfy(number -> assertThat(log.read(number)).contains(block(number)));
    }
  }

  @Test
  void noBlockIsReadIfTheLogWasClosed() {
    write(0, 50);

    assertHas(0, 50, 43);
    assertThat(read).isEmpty();
  }

  @Test
  void onlyBlocksBehindTheLastCheckpointAreReadAfterACrash() throws IOException {
    write(0, 20);
    Path crashed = Files.createDirectory(folder.resolve("crashed"));
    try (BlockLog log = open()) {
      append(log, 20, 25);
      Files.copy(file(), crashed.resolve("blocks.log"));
      Files.copy(index(), crashed.resolve("blocks.log.index"));
    }
    folder = crashed;

    assertHas(0, 25, 23);
    assertThat(read).hasSize(5);
  }

  @Test
  void logWithoutItsIndexIsReadOnce() throws IOException {
    write(0, 20);
    Files.delete(index());

    assertHas(0, 20, 13);
    assertThat(read).hasSize(20);
    assertHas(0, 20, 13);
    assertThat(read).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void logWithADamagedIndexIsComplete(long seed) throws IOException {
    write(0, 20);
    byte[] bytes = Files.readAllBytes(index());
    Random random = new Random(seed);
    int from = random.nextInt(bytes.length);
    int to = random.nextInt(from, bytes.length) + 1;
    for (int i = from; i < to; i++) {
      bytes[i] = (byte) random.nextInt();
    }
    Files.write(index(), bytes);

    try (BlockLog log = open()) {
      tryToReadAll(log);
    }

    assertHas(0, 20, 13);
  }

  /** What cannot be found is not in the index, which is then made anew. */
  private static void tryToReadAll(BlockLog log) {
    for (long number = 0; number < log.height(); number++) {
      try {
        assertThat(log.read(number)).contains(block(number));
      } catch (UncheckedIOException damaged) {
        assertThat(damaged).hasMessageContaining("damaged");
      }
    }
  }

  @Test
  void invalidConfigurationIsNotInForceWhenTheIndexIsLost() throws IOException {
    try (BlockLog log = open()) {
      append(log, 0, 13);
      log.appendInvalidConfiguration(13, block(13));
      append(log, 14, 20);
    }
    assertHas(0, 20, 3);
    Files.delete(index());

    assertHas(0, 20, 3);
    assertThat(read).hasSize(19).doesNotContain(block(13));
  }

  @Test
  void configurationIsKnownAlthoughItsEntryIsDamaged() throws IOException {
    write(0, 20);
    damageEntry(14);

    assertHas(0, 20, 13);
  }

  @Test
  void configurationIsNotForgottenWhenItsEntryIsDamagedWhileTheLogIsOpen() throws IOException {
    write(0, 20);
    try (BlockLog log = open()) {
      damageEntry(14);

      assertThatThrownBy(log::configuration).hasMessageContaining("its index is damaged");
    }

    assertHas(0, 20, 13);
  }

  private void damageEntry(int place) throws IOException {
    int length = (int) (Files.size(index()) - 16) / 20;
    try (FileChannel channel = FileChannel.open(index(), StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {-1}), 16 + (place - 1L) * length);
    }
  }

  @Test
  void indexOfAnotherLogIsNotUsed() throws IOException {
    write(5, 30);
    Path other = folder.resolve("other");
    Files.move(file(), other);
    write(0, 40);

    Files.move(other, file(), StandardCopyOption.REPLACE_EXISTING);

    assertHas(5, 30, 23);
  }

  @Test
  void indexMayBeAheadOfTheLog() throws IOException {
    write(0, 20);
    byte[] bytes = Files.readAllBytes(file());
    Files.write(file(), Arrays.copyOf(bytes, bytes.length - 30));

    assertHas(0, 18, 13);
    write(18, 30);
    assertHas(0, 30, 23);
  }

  @Test
  void damageInTheMiddleIsFoundWhenTheBlockIsRead() throws IOException {
    write(0, 20);
    byte[] bytes = Files.readAllBytes(file());
    bytes[30] ^= 1;
    Files.write(file(), bytes);

    try (BlockLog log = open()) {
      assertThat(log.read(2)).contains(block(2));
      assertThatThrownBy(() -> log.read(0)).hasMessageContaining("it is damaged at byte 8");
    }

    assertThatThrownBy(this::open).hasMessageContaining("it is damaged at byte 8");
  }

  @Test
  void configurationsAreFoundInALogThatAnotherProgramWrote() {
    write(0, 5);
    try (BlockLog log = BlockLog.open(file(), 0)) {
      for (long number = 5; number < 15; number++) {
        log.appendLater(number, block(number));
        log.force();
      }
    }

    assertHas(0, 15, 13);
  }

  @Test
  void blocksOnBothSidesOfGapsAreFound() {
    write(1, 5);
    write(10, 20);
    write(1000, 1020);

    assertHas(1000, 1020, 1013);
    try (BlockLog log = open()) {
      assertThat(LongStream.range(0, 1100).filter(number -> log.read(number).isPresent()))
          .hasSize(4 + 10 + 20);
    }
  }
}
