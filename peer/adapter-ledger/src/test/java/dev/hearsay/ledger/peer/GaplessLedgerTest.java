// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GaplessLedgerTest {
  private static final int BLOCKS = 20;

  @TempDir private Path temporary;

  /** The blocks of the channel by their numbers. */
  private final List<Bytes> blocks = new ArrayList<>();

  private Path folder;

  @BeforeEach
  void makeBlocks() throws IOException {
    folder = Files.createDirectory(temporary.resolve("ledgers"));
    SampleNetwork network = new SampleNetwork(temporary);
    ChannelFile genesis = network.channels("mychannel").getFirst();
    BlockMaker orderer = network.blockMaker(ChannelId.of("mychannel"));
    orderer.after(0, genesis.hash(), 0);
    blocks.add(genesis.block());
    for (int i = 1; i < BLOCKS; i++) {
      blocks.add(orderer.next(10).serialized());
    }
  }

  private Path file() {
    return folder.resolve("mychannel.blocks");
  }

  private GaplessLedger open() {
    return open((before, block) -> false);
  }

  private GaplessLedger open(BiPredicate<Ledger, Bytes> configures) {
    return new GaplessLedger(file(), blocks.getFirst(), new FabricBlockFormat(), configures);
  }

  /** Writes the log of an earlier version, which has no join block and may have gaps. */
  private void writeOldLog(int... numbers) {
    try (BlockLog old = BlockLog.open(file(), 1)) {
      IntStream.of(numbers).forEach(number -> old.appendLater(number, blocks.get(number)));
      old.force();
    }
  }

  /** Appends blocks; that with the number {@code configuration} has one. */
  private void append(GaplessLedger ledger, int from, int to, int configuration) {
    for (int number = from; number < to; number++) {
      ledger.append(number, blocks.get(number), number == configuration);
    }
    ledger.force();
  }

  private void assertHas(GaplessLedger ledger, int first, int height, int configuration) {
    assertThat(ledger.first()).isEqualTo(first);
    assertThat(ledger.height()).isEqualTo(height);
    assertThat(ledger.configuration()).contains(blocks.get(configuration));
    assertThat(IntStream.range(first, height))
        .allSatisfy(number -> assertThat(ledger.read(number)).contains(blocks.get(number)));
  }

  private void write(int from, int to, int configuration) {
    try (GaplessLedger ledger = open()) {
      append(ledger, from, to, configuration);
    }
  }

  private void assertOpensWith(int first, int height, int configuration) {
    try (GaplessLedger ledger = open()) {
      assertHas(ledger, first, height, configuration);
    }
  }

  private List<String> logs() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(".index"))
          .sorted()
          .toList();
    }
  }

  @Test
  void ledgerStartsWithTheConfigurationOfTheChannel() {
    try (GaplessLedger ledger = open()) {
      assertHas(ledger, 0, 1, 0);
      append(ledger, 1, 5, -1);
    }
    assertOpensWith(0, 5, 0);
  }

  @Test
  void blocksBeforeTheFirstOneMayBeMissing() throws IOException {
    try (GaplessLedger ledger = open()) {
      append(ledger, 7, 10, -1);

      assertHas(ledger, 7, 10, 0);
      assertThat(logs()).containsExactly("mychannel.blocks");
    }
  }

  @Test
  void ledgerRestartsAfterMissingBlocksAndKeepsTheOldOnes() throws IOException {
    try (LogCapture log = new LogCapture("hearsay.node");
        GaplessLedger ledger = open()) {
      append(ledger, 1, 5, 3);
      append(ledger, 10, 15, -1);

      assertHas(ledger, 10, 15, 3);
      assertThat(ledger.read(4)).isEmpty();
      assertThat(log.contains("restarts at block 10 because no peer has", 1)).isTrue();
    }
    assertOpensWith(10, 15, 3);
    assertThat(logs()).containsExactly("mychannel.blocks", "mychannel.blocks.old-1");
    try (BlockLog old = BlockLog.open(folder.resolve("mychannel.blocks.old-1"), 0)) {
      assertThat(old.height()).isEqualTo(5);
    }
  }

  @Test
  void logWithGapsIsTakenOverFromTheLastGapOn() throws IOException {
    writeOldLog(1, 2, 3, 6, 7, 12, 13, 14);

    try (GaplessLedger ledger = open((before, block) -> block.equals(blocks.get(6)))) {
      assertHas(ledger, 12, 15, 6);
      append(ledger, 15, 17, -1);
    }

    assertOpensWith(12, 17, 6);
    assertThat(logs()).containsExactly("mychannel.blocks", "mychannel.blocks.old-1");
  }

  @Test
  void logWithGapsIsContinuedIfItsBlocksCannotBeCopied() throws IOException {
    try (BlockLog old = BlockLog.openLedger(file(), 1, (before, block) -> false)) {
      for (int number : new int[] {1, 2, 6, 7, 8, 9}) {
        old.append(number, blocks.get(number), number == 2);
      }
      old.force();
    }
    damage(blocks.get(7));

    try (LogCapture log = new LogCapture("hearsay.node");
        GaplessLedger ledger = open()) {
      assertThat(log.contains("keeps its gaps", 1)).isTrue();
      append(ledger, 10, 12, -1);

      assertThat(ledger.height()).isEqualTo(12);
      assertThat(ledger.read(11)).contains(blocks.get(11));
      assertThat(ledger.configuration()).contains(blocks.get(2));
    }
    assertThat(logs()).containsExactly("mychannel.blocks");
  }

  /** Changes a byte of a block in the file. */
  private void damage(Bytes block) throws IOException {
    byte[] bytes = Files.readAllBytes(file());
    String all = new String(bytes, StandardCharsets.ISO_8859_1);
    int start = all.indexOf(new String(block.toArray(), StandardCharsets.ISO_8859_1));
    bytes[start + 5] ^= 1;
    Files.write(file(), bytes);
  }

  @Test
  void damagedLedgerResumesAfterTheLastBlockBeforeTheDamage() throws IOException {
    write(1, 9, 3);
    damage(blocks.get(6));
    byte[] damaged = Files.readAllBytes(file());
    BiPredicate<Ledger, Bytes> configures = (before, block) -> block.equals(blocks.get(3));
    try (GaplessLedger ledger = open(configures)) {
      assertThatThrownBy(() -> ledger.read(6)).hasMessageContaining("damaged");
    }

    try (LogCapture log = new LogCapture("hearsay.node");
        GaplessLedger ledger = open(configures)) {
      assertThat(log.contains("it resumes after the last intact block", 1)).isTrue();
      assertHas(ledger, 0, 6, 3);
      append(ledger, 6, 9, -1);
    }

    assertThat(logs()).containsExactly("mychannel.blocks", "mychannel.blocks.old-1");
    assertThat(folder.resolve("mychannel.blocks.old-1")).hasBinaryContent(damaged);
  }

  @Test
  void invalidConfigurationStaysInvalidInTheNewLog() throws IOException {
    BiPredicate<Ledger, Bytes> hasConfiguration =
        (before, block) -> block.equals(blocks.get(2)) || block.equals(blocks.get(7));
    try (BlockLog old = BlockLog.openLedger(file(), 1, hasConfiguration)) {
      old.append(2, blocks.get(2), true);
      old.append(6, blocks.get(6), false);
      old.appendInvalidConfiguration(7, blocks.get(7));
      old.force();
    }

    for (int run = 0; run < 2; run++) {
      try (GaplessLedger ledger = open(hasConfiguration)) {
        assertHas(ledger, 6, 8, 2);
      }
      Files.delete(folder.resolve("mychannel.blocks.index"));
    }
  }

  @Test
  void newLogIsUsedAfterACrashBeforeItGotItsName() throws IOException {
    write(1, 5, 3);
    BlockLog.move(file(), folder.resolve("mychannel.blocks.new"));

    assertOpensWith(0, 5, 3);
    assertThat(logs()).containsExactly("mychannel.blocks");
  }

  @Test
  void unfinishedAndUnneededCopiesAreRemoved() throws IOException {
    for (String suffix : List.of(".part", ".new")) {
      write(1, 5, 3);
      BlockLog.move(file(), folder.resolve("mychannel.blocks" + suffix));
      if (suffix.equals(".new")) {
        BlockLog.open(file(), 0).close();
      }

      assertOpensWith(0, 1, 0);
      assertThat(logs()).containsExactly("mychannel.blocks");
      BlockLog.delete(file());
    }
  }

  @Test
  void logWithoutGapsIsTakenOverAsItIs() throws IOException {
    writeOldLog(1, 2, 3, 4);

    try (GaplessLedger ledger = open()) {
      append(ledger, 5, 7, -1);
      assertThat(ledger.first()).isEqualTo(1);
      assertThat(ledger.height()).isEqualTo(7);
    }
    assertThat(logs()).containsExactly("mychannel.blocks");
  }

  @Test
  void progressIsLoggedWhileALargeLogIsRead() throws IOException {
    try (BlockLog log = BlockLog.open(file(), 0)) {
      for (int number = 0; number < 10; number++) {
        log.appendLater(number, Bytes.wrap(new byte[7 << 20]));
      }
    }

    try (LogCapture lines = new LogCapture("dev.hearsay.ledger");
        BlockLog log = BlockLog.openLedger(file(), 0, (before, block) -> false)) {
      assertThat(log.size()).isEqualTo(10);
      assertThat(lines.contains("because its index is incomplete", 10)).isTrue();
      assertThat(lines.contains(": 50% (35 of 70 MiB)", 1)).isTrue();
    }
  }

  @Test
  void interruptedScanResumesNearWhereItStopped() {
    try (BlockLog log = BlockLog.open(file(), 0)) {
      for (int number = 0; number < 12; number++) {
        log.appendLater(number, Bytes.wrap(new byte[number < 10 ? 7 << 20 : 1]));
      }
    }
    BiPredicate<Ledger, Bytes> crash =
        (before, block) -> {
          if (before.height() == 11) {
            throw new IllegalStateException("killed");
          }
          return false;
        };
    assertThatThrownBy(() -> BlockLog.openLedger(file(), 0, crash)).hasMessage("killed");

    List<Long> scanned = new ArrayList<>();
    try (BlockLog log =
        BlockLog.openLedger(file(), 0, (before, block) -> !scanned.add(before.height()))) {
      assertThat(log.size()).isEqualTo(12);
    }

    assertThat(scanned).containsExactly(10L, 11L);
  }
}
