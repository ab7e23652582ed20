// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.config.ConfigUpdates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelFileTest {
  @TempDir private static Path folder;
  private static Path genesis = Path.of("");
  private static SampleNetwork network;

  @BeforeAll
  static void writeGenesisBlock() {
    network = new SampleNetwork(folder);
    genesis = folder.resolve("genesis.block");
    var _ =
        ChannelFile.create(genesis, network.newChannel("mychannel", network.firstOrgInChannel()));
  }

  @Test
  void nothingButTheFileIsWritten() {
    assertThat(folder).isDirectoryNotContaining("glob:**/.*");
    assertThat(genesis).isRegularFile();
  }

  /** Writes a changed copy of the genesis block. */
  private static Path changed(String name, UnaryOperator<Block.Builder> change) throws IOException {
    Block block = Block.parseFrom(Files.readAllBytes(genesis));
    return Files.write(folder.resolve(name), change.apply(block.toBuilder()).build().toByteArray());
  }

  private static void assertRejected(String channel, Path file, String... parts) {
    assertThatThrownBy(() ->
            ChannelFile.named("--channel", channel + "=" + file, SignatureProvider::hashNamed))
        .isInstanceOf(SetupException.class)
        .hasMessageContainingAll(parts)
        .hasMessageStartingWith(file + ": ")
        .message()
        .doesNotContain("\n");
  }

  @Test
  void readsAGenesisBlock() {
    ChannelFile file =
        ChannelFile.named("--channel", "mychannel=" + genesis, SignatureProvider::hashNamed);

    assertThat(file.channel()).isEqualTo(ChannelId.of("mychannel"));
    assertThat(file.number()).isZero();
    assertThat(BlockHeadline.of(file.block()).orElseThrow().signatures()).isZero();
  }

  @Test
  void blockOfAnotherChannelIsRejected() {
    assertRejected(
        "yours", genesis, "the block belongs to channel 'mychannel', not to 'yours'", "mychannel=");
  }

  @Test
  void truncatedBlockIsRejected() throws IOException {
    byte[] whole = Files.readAllBytes(genesis);
    Path file = folder.resolve("short.block");
    for (int length = 0; length < whole.length; length += 1 + whole.length / 50) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertRejected("mychannel", file, "damaged or truncated", "fetch it again");
    }
    Path cut = changed("cut.block", block -> block.clearMetadata());
    assertRejected("mychannel", cut, "damaged or truncated");
  }

  @Test
  void damagedBlockIsRejected() throws IOException {
    byte[] bytes = Files.readAllBytes(genesis);
    bytes[bytes.length / 2] ^= 1;
    assertRejected(
        "mychannel", Files.write(folder.resolve("damaged.block"), bytes), "damaged or truncated");
  }

  @Test
  void blockOfAnSm3NetworkIsHashedAndCheckedWithSm3() throws IOException {
    HashFunction sm3 = SignatureProvider.hashNamed("SM3").orElseThrow();
    Path file = folder.resolve("sm3.block");
    ChannelFile created =
        ChannelFile.create(
            file,
            network.newChannel("mychannel", network.firstOrgInChannel()),
            sm3,
            SignatureProvider::hashNamed);

    assertThat(created.hash()).isEqualTo(BlockHashes.linkOf(created.block(), sm3).hash());
    assertThat(ChannelFile.read(file, SignatureProvider::hashNamed)).isEqualTo(created);

    Block.Builder damaged = Block.parseFrom(created.block().toArray()).toBuilder();
    damaged.getHeaderBuilder().setDataHash(ZeroCopy.toByteString(sm3.hash(Bytes.EMPTY)));
    Files.write(file, damaged.build().toByteArray());
    assertRejected("mychannel", file, "damaged or truncated");
    assertThatThrownBy(created::block).hasMessageContaining("the file has changed");
  }

  @Test
  void laterBlockWithoutSignatureIsRejected() throws IOException {
    Path unsigned =
        changed(
            "unsigned.block", block -> block.setHeader(block.getHeader().toBuilder().setNumber(7)));

    assertRejected("mychannel", unsigned, "block 7 has no signature", "fetch it again");
  }

  @Test
  void missingFileIsRejected() {
    assertRejected(
        "mychannel", folder.resolve("nowhere"), "no such file", "hearsay channel create");
    assertRejected("mychannel", folder, "is a directory", "specify the file");
  }

  // ---- other files

  /** The transaction in the genesis block. */
  private static Envelope transaction() throws IOException {
    return Envelope.parseFrom(Block.parseFrom(genesis().toArray()).getData().getData(0));
  }

  private static Config configuration() throws IOException {
    return ConfigEnvelope.parseFrom(Payload.parseFrom(transaction().getPayload()).getData())
        .getConfig();
  }

  private static Bytes genesis() throws IOException {
    return Bytes.wrap(Files.readAllBytes(genesis));
  }

  private static BlockMaker blocksOf(String channel) {
    return network.blockMaker(ChannelId.of(channel));
  }

  private static Path written(Bytes content) throws IOException {
    return Files.write(folder.resolve("other"), content.toArray());
  }

  @Test
  void systemChannelOfTheOrderersIsRejectedByItsName() throws IOException {
    ConfigGroup.Builder root = configuration().getChannelGroup().toBuilder();
    root.putGroups("Consortiums", root.getGroupsOrThrow("Application")).removeGroups("Application");
    ConfigEnvelope system =
        ConfigEnvelope.newBuilder().setConfig(Config.newBuilder().setChannelGroup(root)).build();
    Path file = written(blocksOf("system-channel").configuring(system).serialized());

    for (String name : List.of("mychannel", "system-channel")) {
      assertRejected(
          name, file, "belongs to 'system-channel', the orderer system channel", "specify the");
    }
  }

  @Test
  void blockWithoutConfigurationIsRejected() throws IOException {
    assertRejected(
        "mychannel",
        written(blocksOf("mychannel").next("transaction").serialized()),
        "contains no configuration",
        "peer channel fetch config");
    assertRejected(
        "mychannel",
        written(blocksOf("yours").next("transaction").serialized()),
        "the block belongs to channel 'yours', not to 'mychannel'");
  }

  @Test
  void filesThatAreNoBlocksAreRejectedByTheirKind() throws IOException {
    ConfigUpdate update = ConfigUpdates.compute(genesis(), NewConfigurations::addPolicy);
    Map<Bytes, String> kinds =
        Map.of(
            Bytes.utf8("{\"channel_group\": {}}"),
            "contains JSON",
            Bytes.wrap("\ufeff{ }".getBytes(StandardCharsets.UTF_16LE)),
            "contains JSON",
            Bytes.utf8("-----BEGIN CERTIFICATE-----\n"),
            "contains a PEM key or certificate",
            Bytes.utf8("peer:\n  id: Jürgen\n"),
            "contains text",
            Bytes.wrap(transaction().toByteArray()),
            "contains a transaction",
            Bytes.wrap(configuration().toByteArray()),
            "contains a bare configuration",
            Bytes.wrap(update.toByteArray()),
            "or configuration update",
            Bytes.EMPTY,
            "empty");
    for (Map.Entry<Bytes, String> kind : kinds.entrySet()) {
      assertRejected(
          "mychannel", written(kind.getKey()), kind.getValue(), "peer channel fetch config");
    }
  }

  @Test
  void optionNeedsChannelAndFile() {
    for (String text : List.of("mychannel", "mychannel=", "=genesis.block")) {
      assertThatThrownBy(() -> ChannelFile.named("--channel", text, SignatureProvider::hashNamed))
          .hasMessageContaining("specify both, as in --channel mychannel=genesis.block");
    }
  }
}
