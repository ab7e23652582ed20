// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    BlockMaker orderer =
        network.blockMaker(ChannelId.of("mychannel")).after(0, genesis.headline().hash(), 0);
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
        ignored -> {});
  }

  @Test
  void genesisBlockOfARecreatedChannelIsRefusedAndNothingIsMoved() throws IOException {
    BlockLog.delete(log);
    open().close();
    byte[] before = Files.readAllBytes(log);
    Files.delete(genesis.file());
    genesis =
        ChannelFile.named("--channel", network.channel("mychannel", network.firstOrgInChannel()));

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
      assertThat(ledger.position())
          .isEqualTo(new Committer.Position(1, genesis.headline().hash(), 0));
    }
    assertThat(aside()).hasBinaryContent(bytes);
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
