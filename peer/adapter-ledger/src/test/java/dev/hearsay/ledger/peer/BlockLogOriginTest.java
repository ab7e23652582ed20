// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.SealCrypto;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockLogOriginTest {
  private static final Path LOG = Path.of("data", "blocks.log");

  @TempDir private Path temporary;
  private SampleNetwork network;
  private ChannelFile genesis;
  private BlockLogOrigin origin;

  @BeforeEach
  void createAChannel() throws IOException {
    network = new SampleNetwork(Files.createDirectory(temporary.resolve("network")));
    genesis = network.channels("mychannel").getFirst();
    origin =
        new BlockLogOrigin("--block-log", LOG, genesis, network.crypto(), new FabricBlockFormat());
  }

  private static BlockMaker orderer(SampleNetwork network) {
    return network.blockMaker(ChannelId.of("mychannel"));
  }

  private static BlockMaker after(ChannelFile start, BlockMaker maker) {
    return maker.after(start.number(), start.hash(), 0);
  }

  private SampleNetwork otherNetwork() throws IOException {
    return new SampleNetwork(Files.createDirectory(temporary.resolve("other")));
  }

  private void assertAccepted(MadeBlock block) {
    try (LogCapture log = new LogCapture("hearsay.node")) {
      assertThat(origin.check(block.serialized()).number()).isEqualTo(block.number());
      assertThat(log.contains("", 1)).isFalse();
    }
  }

  private void assertOfAnotherNetwork(MadeBlock block) {
    assertThatThrownBy(() -> origin.check(block.serialized()))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("--block-log: " + LOG + " holds blocks from another network")
        .hasMessageContaining("block 1 does not follow " + genesis.file())
        .hasMessageContaining("move the log aside");
  }

  @Test
  void blockWithoutAPreviousHashIsRejectedIfOtherKeysSignedIt() throws IOException {
    assertOfAnotherNetwork(orderer(otherNetwork()).next(10));
  }

  @Test
  void logThatContinuesTheChannelIsAccepted() {
    BlockMaker orderer = after(genesis, orderer(network));

    assertAccepted(orderer.next(10));
    assertAccepted(orderer.next(10));
  }

  @Test
  void firstBlockMayNameNoHash() {
    assertAccepted(orderer(network).next(10));
  }

  @Test
  void storedFirstBlockMayHaveContentThatIsRefusedInANewBlock() {
    Bytes configuration = SerializedBlocks.transactionsOrNone(genesis.block()).getFirst();
    BlockMaker orderer = orderer(network);

    assertAccepted(orderer.containing(orderer.transaction(Bytes.utf8("hidden")), configuration));
  }

  @Test
  void hashDecidesBeforeTheSignature() throws IOException {
    assertAccepted(after(genesis, orderer(otherNetwork())).next(10));
  }

  @Test
  void laterBlocksMayHaveOtherOrderers() throws IOException {
    BlockMaker successor = orderer(otherNetwork()).after(1, Bytes.wrap(new byte[32]), 1);

    assertAccepted(successor.next(10));
  }

  @Test
  void cryptoOfTheNodeDecidesInAnyNetwork() throws IOException {
    SealCrypto crypto = new SealCrypto(network.peer(0).mspFolder(), "SHA3-256");
    ChannelFile theirs = otherNetwork().channels("mychannel").getFirst();
    Bytes block = orderer(network).next(10).serialized();
    Bytes own = crypto.seal(block, SealCrypto.ZEROS, genesis.config());
    Bytes other = crypto.seal(block, SealCrypto.ZEROS, theirs.config());

    for (CryptoAdapter ports : List.of(crypto.adapter(), crypto.withoutHashes())) {
      origin = new BlockLogOrigin("--block-log", LOG, genesis, ports, new FabricBlockFormat());
      assertAccepted(new MadeBlock(1, own));
      assertOfAnotherNetwork(new MadeBlock(1, other));
    }
  }

  @Test
  void otherDataThanBlocksAreRejected() {
    assertThatThrownBy(() -> origin.check(Bytes.utf8("text")))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining(LOG.toString());
  }

  /** The index of a log can keep blocks from being checked when the log is opened. */
  private void assertLogIsRejected(long number, Bytes block, boolean configures, String problem) {
    try (BlockLog log = BlockLog.openLedger(temporary.resolve("log"), 0, (before, next) -> false)) {
      log.append(0, genesis.block(), true);
      log.append(1, after(genesis, orderer(network)).next(10).serialized(), false);
      log.append(number, block, configures);

      assertThatThrownBy(() -> origin.check(log))
          .isInstanceOf(SetupException.class)
          .hasMessageContaining(problem);
    }
  }

  private Bytes secondBlock() {
    BlockMaker maker = after(genesis, orderer(network));
    var _ = maker.next(10);
    return maker.next(10).serialized();
  }

  @Test
  void logWhoseLastRecordIsNotABlockIsRejected() {
    assertLogIsRejected(2, Bytes.utf8("text"), false, "contains data other than Fabric blocks");
  }

  @Test
  void logWhoseLastBlockHasAnotherNumberIsRejected() {
    assertLogIsRejected(3, secondBlock(), false, "another block is stored as block 3");
  }

  @Test
  void logWhoseIndexListsAnOrdinaryBlockAsItsConfigurationIsRejected() {
    assertLogIsRejected(2, secondBlock(), true, "lists block 2 as a configuration");
  }
}
