// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ledgers of channels whose names leave little or no room for a suffix in a file name. */
class LongChannelNameTest {
  @TempDir private static Path keys;
  private static SampleNetwork network;
  private static CryptoAdapter crypto;

  @TempDir private Path ledgers;

  @BeforeAll
  static void generateKeys() {
    network = new SampleNetwork(keys);
    crypto = network.crypto();
  }

  private static ChannelFile channel(String name) {
    return network.channels(name).getFirst();
  }

  private static Bytes firstBlock(ChannelFile channel) {
    return network.blockMaker(channel.channel()).after(0, channel.hash(), 0).next(100).serialized();
  }

  private LedgerStore store() {
    return new BlockLogDirectory(ledgers, crypto, new FabricBlockFormat());
  }

  private Ledger open(ChannelFile channel) {
    return store().open(channel);
  }

  private Bytes storeFirstBlock(ChannelFile channel) {
    Bytes block = firstBlock(channel);
    try (Ledger ledger = open(channel)) {
      ledger.append(1, block, false);
      ledger.force();
    }
    return block;
  }

  @Test
  void longestNamesWithACommonPrefixKeepTheirOwnBlocksAcrossARestart() {
    ChannelFile one = channel("a".repeat(249));
    ChannelFile other = channel("a".repeat(248) + "b");
    Bytes ofOne = storeFirstBlock(one);
    Bytes ofOther = storeFirstBlock(other);

    try (Ledger first = open(one);
        Ledger second = open(other)) {
      assertThat(first.read(1)).contains(ofOne);
      assertThat(second.read(1)).contains(ofOther);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {237, 238, 242, 243, 248})
  void ledgerNamedAfterItsChannelIsFoundWheneverThatNameFits(int length) throws IOException {
    ChannelFile channel = channel("a".repeat(length));
    Bytes block = firstBlock(channel);
    Path written = ledgers.resolve("written");
    try (BlockLog log = BlockLog.open(written, 0)) {
      log.appendLater(0, channel.block());
      log.force();
      log.appendLater(1, block);
      log.force();
    }
    Files.move(written, ledgers.resolve(channel.channel() + ".blocks"));

    try (Ledger ledger = open(channel)) {
      assertThat(ledger.read(1)).contains(block);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {237, 242, 248, 249})
  void unusableLedgersArePutAsideUnderDistinctNames(int length) throws IOException {
    ChannelFile channel = channel("a".repeat(length));
    for (int i = 0; i < 2; i++) {
      storeFirstBlock(channel);
      store().replace(channel, new SetupException("unusable")).close();
    }

    try (Stream<Path> files = Files.list(ledgers)) {
      assertThat(files.filter(file -> file.toString().matches(".*[.]old-[12]"))).hasSize(2);
    }
  }

  @Test
  void configurationBlockCanBeWrittenToAFileNamedAfterTheChannel() {
    String name = "a".repeat(249);
    Path file = ledgers.resolve(name + ".block");

    var _ = ChannelFile.create(file, network.newChannel(name, network.firstOrgInChannel()));

    assertThat(ChannelFile.read(file, HashFunctions.NONE).channel()).hasToString(name);
  }
}
