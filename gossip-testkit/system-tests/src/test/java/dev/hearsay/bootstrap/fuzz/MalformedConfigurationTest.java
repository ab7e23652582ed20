// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.Protobufs.bytes;
import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.fuzz.ConfigTrees.Leaf;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every entry point answers a malformed configuration in its documented way. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class MalformedConfigurationTest {
  /** A field that announces five bytes and has none. */
  private static final Bytes TRUNCATED = Bytes.hex("0a05");

  private static final List<String> ENDPOINTS = List.of("Orderer", "OrdererMSP", "Endpoints");
  private static final List<String> ANCHORS = List.of("Application", "Org1MSP", "AnchorPeers");

  private ChannelUnderTest channel;
  private ConfigValidator validator;
  private ConfigGroup root;

  @BeforeAll
  void createChannel(@TempDir Path directory) throws IOException {
    channel = new ChannelUnderTest(directory);
    validator = new ConfigValidator(channel.crypto().service());
    root = channel.changed(NewConfigurations::addPolicy).getConfig().getChannelGroup();
  }

  Stream<Leaf> leaves() {
    Stream<Leaf> optional =
        Stream.of(ENDPOINTS, ANCHORS, List.of("OrdererAddresses"), List.of("Orderer", "Orderers"))
            .map(path -> new Leaf(path, false, Bytes.EMPTY));
    return Stream.concat(ConfigTrees.leaves(root).stream(), optional);
  }

  @ParameterizedTest
  @MethodSource("leaves")
  void malformedValueOrPolicyIsRejectedEverywhere(Leaf leaf, @TempDir Path directory)
      throws IOException {
    Bytes block = blockAfterGap(leaf.replaceIn(root, TRUNCATED));
    Path file = Files.write(directory.resolve("config.block"), block.toArray());

    assertThatThrownBy(() -> channel.node().channel(file).start().close())
        .isInstanceOf(SetupException.class)
        .hasMessageContaining(leaf.path().getLast());
    assertThat(validator.validateAfterGap(channel.genesis(), block))
        .containsInstanceOf(ConfigVerdict.Refused.class);
  }

  @Test
  @Tag("smoke")
  void malformedEnvelopeGetsAVerdictWithAndWithoutAGap() {
    Bytes block = channel.configurationBlock(TRUNCATED);

    assertThat(validator.validate(channel.genesis(), block))
        .containsInstanceOf(ConfigVerdict.Refused.class);
    assertThat(validator.validateAfterGap(channel.genesis(), block))
        .containsInstanceOf(ConfigVerdict.Refused.class);
  }

  /** Valid protobuf with content that only a later step examines. */
  Stream<Arguments> oddValues() {
    // the JDK answers this certificate with an ArrayIndexOutOfBoundsException
    byte[] emptyEd25519Key = Bytes.hex("300a300506032b6570030100").toArray();
    Bytes garbage = SampleMsp.pem(new SampleMsp().withField(SampleMsp.PUBLIC_KEY, emptyEd25519Key));
    Stream<Arguments> msps =
        ConfigTrees.leaves(root).stream()
            .filter(leaf -> leaf.path().getLast().equals("MSP"))
            .flatMap(leaf ->
                // roots, intermediates, administrators, CRLs, TLS roots, TLS intermediates
                Stream.of(2, 3, 4, 5, 9, 10)
                    .map(number ->
                        Arguments.of(leaf.path(), withMspField(leaf, field(number, garbage)))));
    Stream<Arguments> addresses =
        Stream.of("", "[", "a b\n:1", "x".repeat(100_000) + ":1", "host:99999999999")
            .map(text -> Arguments.of(ENDPOINTS, field(1, Bytes.utf8(text))));
    return Stream.concat(msps, addresses);
  }

  private static Bytes withMspField(Leaf msp, Bytes addition) {
    try {
      var config = MSPConfig.parseFrom(msp.content().toArray()).getConfig();
      return field(2, concat(Bytes.wrap(config.toByteArray()), addition));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @MethodSource("oddValues")
  void nodeJoinsOrReportsAConfigurationProblem(
      List<String> path, Bytes value, @TempDir Path directory) throws IOException {
    Bytes block = blockAfterGap(ConfigTrees.withValue(root, path, value));
    Path file = Files.write(directory.resolve("config.block"), block.toArray());

    try (var node = channel.node().channel(file).start()) {
      assertThat(node.service().view().channel(ChannelUnderTest.NAME)).isPresent();
    } catch (SetupException rejected) {
      assertThat(rejected).hasMessageContaining("config.block");
    }
  }

  /** No administrator signs these parts, and Fabric ignores the fields. */
  @Test
  void unknownFieldsAroundAValidUpdateDoNotHaltTheLedger() throws IOException {
    Bytes padding = Protobufs.repeat(Bytes.hex("7800"), 300_000);
    ConfigEnvelope valid = channel.changed(NewConfigurations::addPolicy);
    Payload.Builder payload = Payload.parseFrom(valid.getLastUpdate().getPayload()).toBuilder();
    payload.setData(payload.getData().concat(ZeroCopy.toByteString(padding)));
    Bytes update = concat(field(1, concat(bytes(payload.build()), padding)), padding);
    Bytes block =
        channel.configurationBlock(concat(field(1, bytes(valid.getConfig())), field(2, update)));

    assertThat(validator.validate(channel.genesis(), block))
        .containsInstanceOf(ConfigVerdict.Accepted.class);
  }

  @Test
  void unknownFieldsInAValueAndAMapEntryAreIgnored() {
    Bytes padding = Protobufs.unknownFields(300_000);
    ConfigEnvelope.Builder next = ConfigEnvelope.newBuilder();
    next.getConfigBuilder().setChannelGroup(ConfigTrees.withValue(root, ANCHORS, padding));
    Bytes entry =
        concat(field(1, Bytes.utf8("Consortium")), field(2, Bytes.EMPTY), Bytes.hex("7800"));
    Bytes block =
        channel.configurationBlock(concat(bytes(next.build()), Protobufs.nested(entry, 1, 2, 3)));

    assertThat(ConfigBlocks.read(block)).isPresent();
  }

  @Test
  void batchTimeoutOfManyTermsDoesNotOverflowTheStack() {
    Bytes timeout = field(1, Bytes.utf8("1s".repeat(100_000)));

    assertThat(
            ConfigBlocks.read(
                blockAfterGap(
                    ConfigTrees.withValue(root, List.of("Orderer", "BatchTimeout"), timeout))))
        .isPresent();
  }

  @Test
  void channelOfAThousandOrganizationsFitsTheBudget() {
    ConfigGroup.Builder application = root.getGroupsOrThrow("Application").toBuilder();
    ConfigGroup organization = application.getGroupsOrThrow("Org1MSP");
    for (int i = 2; i <= 1000; i++) {
      application.putGroups("Org" + i, organization);
    }
    Bytes block =
        blockAfterGap(root.toBuilder().putGroups("Application", application.build()).build());

    assertThat(ConfigBlocks.read(block).orElseThrow().applicationOrgs()).hasSize(1000);
  }

  /** A signed block with a much later configuration, which is judged without its update. */
  private Bytes blockAfterGap(ConfigGroup group) {
    ConfigEnvelope.Builder later = ConfigEnvelope.newBuilder();
    later.getConfigBuilder().setSequence(7).setChannelGroup(group);
    return channel.orderer().configuring(later.build()).serialized();
  }
}
