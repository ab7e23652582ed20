// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.blockOf;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.channelHeader;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.endorsed;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.envelope;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.payload;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.results;
import static dev.hearsay.bootstrap.fuzz.Protobufs.bytes;
import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.forEachExpensive;
import static dev.hearsay.bootstrap.fuzz.Protobufs.nested;
import static dev.hearsay.bootstrap.fuzz.Protobufs.padded;
import static dev.hearsay.bootstrap.fuzz.Protobufs.repeat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.FabricWriteSets;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.TransactionIds;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.CombinedPrincipal;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigUpdateEnvelope;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.OrdererAddresses;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.common.SignatureHeader;
import dev.hearsay.wire.common.SignaturePolicyEnvelope;
import dev.hearsay.wire.config.CollectionConfigs;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.FileKind;
import dev.hearsay.wire.config.UnusableConfigException;
import dev.hearsay.wire.gossip.GossipMessage;
import dev.hearsay.wire.gossip.Secret;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.orderer.BatchTimeout;
import dev.hearsay.wire.peer.AnchorPeers;
import dev.hearsay.wire.peer.CollectionConfigPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The protobuf parsers stay within their allocation limits for the most expensive inputs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ProtobufAllocationTest {
  private static final int MIB = 1 << 20;

  /** The budget of the parser. */
  static final AllocationLimit MESSAGES = new AllocationLimit(5, 5 * MIB);

  /** Each transaction is also examined, and each signature verified. */
  static final AllocationLimit BLOCKS = new AllocationLimit(12, 7 * MIB);

  /** The parsed values are also converted and checked. */
  static final AllocationLimit CONFIGURATIONS = new AllocationLimit(8, 8 * MIB);

  /** The configuration is parsed up to three times, and compared with the result of the update. */
  static final AllocationLimit UPDATES = new AllocationLimit(16, 16 * MIB);

  private static final Bytes SIGNATURE = Bytes.utf8("s");

  private final ProtobufCodec codec = new ProtobufCodec();
  private final FabricWriteSets writeSets = new FabricWriteSets();
  private ChannelUnderTest channel;

  @BeforeAll
  void createChannel(@TempDir Path directory) throws IOException {
    channel = new ChannelUnderTest(directory);
  }

  /** Checks the allocation of a parser for each input that it is given. */
  private static BiConsumer<String, Bytes> limited(
      String parser, AllocationLimit limit, Consumer<Bytes> parse) {
    return (shape, input) ->
        limit.check(
            parser + ", " + shape,
            input.length(),
            () -> {
              try {
                parse.accept(input);
              } catch (UnusableConfigException rejected) {
                // the documented way to reject a configuration
              }
            });
  }

  /** Embeds each input in a larger one before it passes it on. */
  private static BiConsumer<String, Bytes> within(
      UnaryOperator<Bytes> embed, BiConsumer<String, Bytes> check) {
    return (shape, input) -> check.accept(shape, embed.apply(input));
  }

  // ---- gossip

  @Test
  void gossipMessages() {
    forEachExpensive(
        GossipMessage.getDefaultInstance(),
        limited(
            "gossip message",
            MESSAGES,
            input -> codec.decode(dev.hearsay.domain.message.Envelope.unsigned(input))));
    forEachExpensive(
        dev.hearsay.wire.gossip.Envelope.getDefaultInstance(),
        limited("gossip message", MESSAGES, codec::decodeEnvelope));
    forEachExpensive(
        Secret.getDefaultInstance(), limited("gossip message", MESSAGES, codec::decodeSecret));
  }

  @Test
  void responsesOfOrderers() {
    for (Bytes input : List.of(repeat(field(2, SIGNATURE), MIB), Protobufs.unknownFields(MIB))) {
      byte[] response = input.toArray();
      new AllocationLimit(0, 4096)
          .check(
              "deliver response, many fields",
              response.length,
              () -> DeliverCodec.decode(response));
    }
  }

  // ---- blocks

  private BiConsumer<String, Bytes> blockVerification() {
    return limited("block verification", BLOCKS, channel::verify)
        .andThen(limited("block verification", BLOCKS, channel.crypto().service()::linkOf));
  }

  private BiConsumer<String, Bytes> blockReaders() {
    return blockVerification()
        .andThen(
            limited("block contents", BLOCKS, block -> BlockHeadline.of(block, BlockLink.UNKNOWN)))
        .andThen(limited("block contents", BLOCKS, TransactionIds::in))
        .andThen(limited("block contents", BLOCKS, TransactionPayloads::in))
        .andThen(limited("block contents", BLOCKS, writeSets::purges));
  }

  @Test
  void blocks() {
    Bytes valid = channel.orderer().next("valid").serialized();
    forEachExpensive(
        Block.getDefaultInstance(), within(more -> concat(valid, more), blockReaders()));
  }

  @Test
  void blocksOfTinyTransactions() {
    Bytes first = envelope(payload(channelHeader(0), Bytes.EMPTY), SIGNATURE);
    for (int count : List.of(4_800, 9_500, 200_000)) {
      for (Bytes tiny : List.of(first, envelope(Bytes.hex("0800"), SIGNATURE))) {
        List<Bytes> transactions = new ArrayList<>(Collections.nCopies(count, tiny));
        transactions.set(0, first);
        Bytes block = blockOf(transactions);
        blockReaders().accept(count + " transactions", block);
        blockReaders().accept(count + " transactions, padded", padded(block));
      }
    }
  }

  @Test
  void blockOfFiftyThousandTransactionsOfRealisticSizeIsRead() {
    Bytes real = channel.orderer().transaction(Bytes.utf8("data"));

    assertThat(TransactionIds.in(blockOf(Collections.nCopies(50_000, real)))).hasSize(50_000);
  }

  @Test
  void transactions() {
    Bytes header = channelHeader(Transaction.ENDORSER_TRANSACTION);
    Bytes payload = payload(header, Bytes.EMPTY);
    var inBlock = within(transaction -> blockOf(List.of(transaction)), blockReaders());
    var inEnvelope = within(content -> envelope(content, SIGNATURE), inBlock);

    forEachExpensive(
        Envelope.getDefaultInstance(),
        within(more -> concat(envelope(payload, SIGNATURE), more), inBlock));
    forEachExpensive(
        Payload.getDefaultInstance(), within(more -> concat(more, payload), inEnvelope));
    forEachExpensive(
        ChannelHeader.getDefaultInstance(),
        within(more -> payload(concat(header, more), Bytes.EMPTY), inEnvelope));
  }

  @Test
  void signaturesOfBlocks() throws InvalidProtocolBufferException {
    Block valid = Block.parseFrom(channel.orderer().next("valid").serialized().toArray());
    Bytes signed = ZeroCopy.toBytes(valid.getMetadata().getMetadata(0));
    Bytes unsigned = bytes(valid.toBuilder().clearMetadata().build());
    var inMetadata =
        within(metadata -> concat(unsigned, nested(metadata, 3, 1)), blockVerification());

    forEachExpensive(Metadata.getDefaultInstance(), inMetadata);
    forEachExpensive(
        SignatureHeader.getDefaultInstance(), within(header -> nested(header, 2, 1), inMetadata));
    forEachExpensive(
        OrdererBlockMetadata.getDefaultInstance(), within(value -> field(1, value), inMetadata));
    // a valid orderer's identity makes the node hash the value once for each signature
    for (int size : List.of(16_000, MIB)) {
      inMetadata.accept(
          "256 signatures over " + size + " bytes",
          concat(repeat(signed, 256), field(1, Bytes.wrap(new byte[size]))));
    }
  }

  @Test
  void transactionWithAMillionUnknownFieldsDoesNotMakeASignedBlockInvalid() {
    Bytes unknown = Protobufs.unknownFields(1_000_000);
    Bytes header = concat(channelHeader(Transaction.ENDORSER_TRANSACTION), unknown);
    Bytes transaction =
        concat(envelope(concat(payload(header, SIGNATURE), unknown), SIGNATURE), unknown);
    Bytes block = channel.orderer().configuring(transaction).serialized();

    assertThat(channel.verify(block)).isEqualTo(new BlockVerdict.Valid());
    assertThat(TransactionIds.in(block)).containsExactly("tx");
    assertThat(ConfigBlocks.read(block)).isEmpty();
  }

  // ---- private data

  @Test
  void purgesInTransactions() {
    var inResults = within(results -> blockOf(List.of(endorsed(results))), blockReaders());
    Bytes[] purges =
        IntStream.range(0, 25_000).mapToObj(ChannelUnderTest::purge).toArray(Bytes[]::new);

    inResults.accept("25,000 purges", results(concat(purges)));
    inResults.accept("25,000 collections", repeat(results(ChannelUnderTest.purge(1)), 25_000));
    for (Bytes element : List.of(Bytes.EMPTY, Bytes.hex("ff"), Bytes.wrap(new byte[33]))) {
      Bytes many = repeat(field(2, element), MIB / (element.length() + 2));
      inResults.accept("namespaces of " + element.length() + " bytes", many);
      inResults.accept("writes of " + element.length() + " bytes", results(many));
    }
  }

  @Test
  void collectionConfigurations() {
    var find =
        limited("collection configuration", MESSAGES, input -> CollectionConfigs.find(input, ""));
    var inPolicy = within(policy -> nested(policy, 1, 1, 2, 1), find);

    forEachExpensive(CollectionConfigPackage.getDefaultInstance(), find);
    forEachExpensivePolicy(inPolicy);
  }

  private static void forEachExpensivePolicy(BiConsumer<String, Bytes> action) {
    Bytes rule = nested(Bytes.EMPTY, 2, 2);
    UnaryOperator<Bytes> combined = parts -> concat(Bytes.hex("0804"), field(2, parts));
    var withRule = within(more -> concat(rule, more), action);

    forEachExpensive(SignaturePolicyEnvelope.getDefaultInstance(), withRule);
    forEachExpensive(
        CombinedPrincipal.getDefaultInstance(),
        within(parts -> field(3, combined.apply(parts)), withRule));
    withRule.accept(
        "malformed principals", padded(repeat(nested(Bytes.hex("0a01ff"), 3, 2), 15_000)));
    Bytes thousand = combined.apply(repeat(field(1, Bytes.EMPTY), 1000));
    withRule.accept("500 principals of 1,000 parts", repeat(field(3, thousand), 500));
  }

  // ---- channel configurations

  private BiConsumer<String, Bytes> configurationReaders() {
    ConfigValidator validator = new ConfigValidator(channel.crypto().service());
    return within(
        channel::configurationBlock,
        limited("channel configuration", CONFIGURATIONS, ConfigBlocks::read)
            .andThen(
                limited(
                    "configuration update",
                    UPDATES,
                    block -> validator.validateAfterGap(channel.genesis(), block))));
  }

  /** Puts each input into a valid configuration as the value at a path. */
  private BiConsumer<String, Bytes> asValue(String... path) {
    return within(
        value -> changed(root -> ConfigTrees.withValue(root, List.of(path), value)),
        configurationReaders());
  }

  /** The next configuration, with a valid update and then another change that it does not cover. */
  private Bytes changed(UnaryOperator<ConfigGroup> change) {
    ConfigEnvelope.Builder next = channel.changed(NewConfigurations::addPolicy).toBuilder();
    next.getConfigBuilder().setChannelGroup(change.apply(next.getConfig().getChannelGroup()));
    return bytes(next.build());
  }

  @Test
  void configurationTrees() {
    Bytes valid = changed(root -> root);
    forEachExpensive(
        ConfigEnvelope.getDefaultInstance(),
        within(more -> concat(valid, more), configurationReaders())
            .andThen(limited("file that is not a block", UPDATES, FileKind::of)));
  }

  @Test
  void groupWithALongNameAndManyMembers() {
    ConfigGroup.Builder members = ConfigGroup.newBuilder();
    IntStream.range(0, 2000)
        .forEach(i -> members.putGroups("g" + i, ConfigGroup.getDefaultInstance()));
    ConfigGroup consortiums =
        ConfigGroup.newBuilder().putGroups("x".repeat(200_000), members.build()).build();

    configurationReaders()
        .accept(
            "long paths",
            changed(root -> root.toBuilder().putGroups("Consortiums", consortiums).build()));
  }

  @Test
  void mapEntryThatRepeatsItsValue() {
    ConfigGroup.Builder members = ConfigGroup.newBuilder();
    IntStream.range(0, 2000)
        .forEach(i -> members.putGroups("g" + i, ConfigGroup.getDefaultInstance()));
    Bytes entry =
        concat(field(2, bytes(members.build())), repeat(nested(field(1, SIGNATURE), 2, 2), 2000));

    configurationReaders().accept("repeated map value", nested(entry, 1, 2, 2));
  }

  @Test
  void configurationValues() {
    forEachExpensive(BatchTimeout.getDefaultInstance(), asValue("Orderer", "BatchTimeout"));
    forEachExpensive(
        OrdererAddresses.getDefaultInstance(), asValue("Orderer", "OrdererMSP", "Endpoints"));
    forEachExpensive(
        AnchorPeers.getDefaultInstance(), asValue("Application", "Org1MSP", "AnchorPeers"));
    forEachExpensive(
        FabricMSPConfig.getDefaultInstance(),
        within(
            more -> field(2, concat(field(1, Bytes.utf8("Org1MSP")), more)),
            asValue("Application", "Org1MSP", "MSP")));
  }

  @Test
  void configurationPolicies() {
    forEachExpensivePolicy(
        within(
            policy ->
                changed(root ->
                    ConfigTrees.withPolicy(
                        root, List.of("Application", "Org1MSP", "Readers"), policy)),
            configurationReaders()));
  }

  @Test
  void configurationUpdates() {
    Bytes valid = changed(root -> root);
    Bytes channelName = field(1, Bytes.utf8("mychannel"));
    var asLastUpdate =
        within(
            data ->
                concat(
                    valid,
                    field(
                        2,
                        envelope(
                            payload(channelHeader(Transaction.CONFIG_UPDATE), data), SIGNATURE))),
            configurationReaders());

    forEachExpensive(ConfigUpdateEnvelope.getDefaultInstance(), asLastUpdate);
    forEachExpensive(
        ConfigUpdate.getDefaultInstance(),
        within(more -> field(1, concat(channelName, more)), asLastUpdate));
    asLastUpdate.accept(
        "1,000 signatures",
        concat(field(1, channelName), repeat(nested(SIGNATURE, 2, 1, 1), 1000)));
  }
}
