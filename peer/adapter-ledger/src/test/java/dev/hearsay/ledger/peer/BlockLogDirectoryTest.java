// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.BlockLogReadException;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger that a node has stored, and what happens to it at the next start. */
class BlockLogDirectoryTest {
  @TempDir private Path temporary;
  private SampleNetwork network;
  private CryptoAdapter crypto;
  private ChannelFile genesis;
  private Path folder;
  private Path log;

  /** The newest block with a configuration. */
  private Bytes configuration;

  @BeforeEach
  void storeBlocks() {
    network = new SampleNetwork(temporary);
    crypto = network.crypto();
    genesis = network.channels("mychannel").getFirst();
    folder = temporary.resolve("ledgers");
    log = folder.resolve("mychannel.blocks");
    BlockMaker orderer = network.blockMaker(ChannelId.of("mychannel")).after(0, genesis.hash(), 0);
    Bytes first = orderer.next(10).serialized();
    configuration = orderer.next(10).serialized();
    open().close();
    try (GaplessLedger ledger =
        new GaplessLedger(
            log, genesis.block(), new FabricBlockFormat(), (before, block) -> false)) {
      ledger.append(1, first, false);
      ledger.append(2, configuration, true);
      ledger.append(3, orderer.next(10).serialized(), false);
      ledger.force();
    }
  }

  private Committer open() {
    BlockFormat format = new FabricBlockFormat();
    return Committer.open(
        genesis,
        new CommitPorts(crypto.service(), format, new BlockLogDirectory(folder, crypto, format)),
        _ -> {});
  }

  @Test
  void genesisBlockOfARecreatedChannelIsRefusedAndNothingIsMoved() throws IOException {
    BlockLog.delete(log);
    open().close();
    byte[] before = Files.readAllBytes(log);
    Files.delete(genesis.file());
    genesis =
        ChannelFile.named(
            "--channel",
            network.channel("mychannel", network.firstOrgInChannel()),
            SignatureProvider::hashNamed);

    assertThatThrownBy(this::open)
        .isInstanceOf(SetupException.class)
        .hasMessageContainingAll(log.toString(), "re-created", "move the log aside");
    assertThat(log).hasBinaryContent(before);
    assertThat(aside()).doesNotExist();
  }

  private Path aside() {
    return log.resolveSibling("mychannel.blocks.old-1");
  }

  @Test
  void ledgerWithADamagedConfigurationIsPutAside() throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    int start = text(bytes).indexOf(text(configuration.toArray()));
    bytes[start + 5] ^= 1;
    Files.write(log, bytes);

    try (Committer ledger = open()) {
      assertThat(ledger.position()).isEqualTo(new Committer.Position(1, genesis.hash(), 0));
    }
    assertThat(aside()).hasBinaryContent(bytes);
  }

  @Test
  void damagedOldBlockAdvisesARestartWhichResumesBeforeThatBlock() throws IOException {
    damage(storeOrdinaryBlocks().get(2));

    try (Committer ledger = open()) {
      assertThatThrownBy(() -> ledger.verified().read(3))
          .isInstanceOfSatisfying(
              BlockLogReadException.class,
              failure -> assertThat(failure.repair()).contains("restart", "otherwise", "copy"))
          .hasMessageContainingAll(log.toString(), "damaged at byte");
    }

    try (Committer restarted = open()) {
      assertThat(restarted.position().height()).isEqualTo(3);
    }
  }

  @Test
  void damagedOldBlockInASpecifiedLogAdvisesACopyBecauseARestartFails() throws IOException {
    Bytes block = storeOrdinaryBlocks().get(2);
    byte[] copy = Files.readAllBytes(log);
    damage(block);
    BlockLogFile store = new BlockLogFile(log, "--block-log", crypto, new FabricBlockFormat());

    try (Ledger ledger = store.open(genesis)) {
      assertThatThrownBy(() -> ledger.read(3))
          .isInstanceOfSatisfying(
              BlockLogReadException.class,
              failure -> assertThat(failure.repair()).contains("copy").doesNotContain("restart"));
    }
    assertThatThrownBy(() -> store.open(genesis)).hasMessageContaining("damaged at byte");

    Files.write(log, copy);
    try (Ledger repaired = store.open(genesis)) {
      assertThat(repaired.read(3)).contains(block);
    }
  }

  /** Replaces the log with one that has blocks 0 to 5, and returns blocks 1 to 5. */
  private List<Bytes> storeOrdinaryBlocks() {
    BlockLog.delete(log);
    BlockMaker orderer = network.blockMaker(ChannelId.of("mychannel")).after(0, genesis.hash(), 0);
    List<Bytes> blocks = Stream.generate(() -> orderer.next(10).serialized()).limit(5).toList();
    try (Ledger ledger =
        new BlockLogDirectory(folder, crypto, new FabricBlockFormat()).open(genesis)) {
      blocks.forEach(block -> ledger.append(ledger.height(), block, false));
      ledger.force();
    }
    return blocks;
  }

  private void damage(Bytes block) throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    bytes[text(bytes).indexOf(text(block.toArray())) + 5] ^= 1;
    Files.write(log, bytes);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Test
  void ledgerStaysInPlaceIfTheFileOfTheChannelHasChanged() throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    Files.writeString(genesis.file(), "something else");

    assertThatThrownBy(this::open)
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("the file has changed");
    assertThat(log).hasBinaryContent(bytes);
    assertThat(aside()).doesNotExist();
  }

  @Test
  void ledgerThatCannotBeOpenedIsKeptAndReported() throws IOException {
    Path index = log.resolveSibling("mychannel.blocks.index");
    Files.delete(index);
    Files.createDirectory(index);

    try (Committer ledger = open()) {
      assertThat(ledger.storageProblem()).contains("cannot open");
    }
    assertThat(aside()).doesNotExist();
  }

  @Test
  void directoryThatCannotBeCreatedIsReported() {
    folder = log.resolve("ledgers");

    try (Committer ledger = open()) {
      assertThat(ledger.storageProblem()).contains("cannot write to");
    }
  }
}
