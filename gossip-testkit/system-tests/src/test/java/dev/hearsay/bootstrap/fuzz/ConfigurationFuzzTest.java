// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.Protobufs.bytes;
import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.nested;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.fuzz.ConfigTrees.Leaf;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.config.CollectionConfigs;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigUpdates;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.UnusableConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes channel and collection configurations. The first byte of an input selects what the rest
 * replaces in a valid configuration, so that mutations get past the outer layers and signatures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfigurationFuzzTest {
  private static final int WHOLE = 0;
  private static final int UPDATE = 1;
  private static final int COLLECTION = 2;

  /** This and the following numbers select a value or policy. */
  private static final int FIRST_LEAF = 3;

  private ChannelUnderTest channel;
  private ConfigValidator validator;
  private ConfigEnvelope valid;
  private List<Leaf> leaves;

  @BeforeAll
  void createChannel(@TempDir Path directory) throws IOException {
    channel = new ChannelUnderTest(directory);
    validator = new ConfigValidator(channel.crypto().service());
    valid = channel.changed(NewConfigurations::addPolicy);
    leaves = ConfigTrees.leaves(valid.getConfig().getChannelGroup());
  }

  Stream<byte[]> seeds() {
    Bytes policy =
        leaves.stream()
            .filter(leaf -> leaf.toString().equals("Application/Org1MSP/Readers"))
            .findFirst()
            .orElseThrow()
            .content();
    return Stream.concat(
        Stream.of(
            seed(WHOLE, bytes(valid)),
            seed(
                UPDATE,
                bytes(ConfigUpdates.compute(channel.genesis(), NewConfigurations::addPolicy))),
            seed(
                COLLECTION, nested(concat(field(1, Bytes.utf8("c")), nested(policy, 2, 1)), 1, 1))),
        IntStream.range(0, leaves.size())
            .mapToObj(i -> seed(FIRST_LEAF + i, leaves.get(i).content())));
  }

  private static byte[] seed(int selector, Bytes content) {
    return concat(Bytes.wrap(new byte[] {(byte) selector}), content).toArray();
  }

  @MethodSource("seeds")
  @FuzzTest
  void configurationIsRejectedOrCanBeUsed(byte[] input) {
    if (input.length > 0) {
      int selector = Byte.toUnsignedInt(input[0]) % (FIRST_LEAF + leaves.size());
      Bytes content = Bytes.wrap(input, 1, input.length - 1);
      ProtobufAllocationTest.UPDATES.check(
          "configuration", input.length, () -> run(selector, content));
    }
  }

  private void run(int selector, Bytes content) {
    switch (selector) {
      case WHOLE -> judge(content);
      case UPDATE -> judgeUpdate(content);
      case COLLECTION -> readCollection(content);
      default -> {
        ConfigEnvelope.Builder next = valid.toBuilder();
        next.getConfigBuilder()
            .setChannelGroup(
                leaves
                    .get(selector - FIRST_LEAF)
                    .replaceIn(valid.getConfig().getChannelGroup(), content));
        read(channel.configurationBlock(bytes(next.build())));
      }
    }
  }

  private void judgeUpdate(Bytes content) {
    try {
      var signed = channel.administrator().sign(ConfigUpdate.parseFrom(content.toArray()));
      judge(bytes(valid.toBuilder().setLastUpdate(signed).build()));
    } catch (InvalidProtocolBufferException notAnUpdate) {
      // nothing that an administrator could sign
    }
  }

  /** Any content gets a verdict, not an exception. */
  private void judge(Bytes content) {
    Bytes block = channel.configurationBlock(content);
    assertThat(validator.validateAfterGap(channel.genesis(), block)).isPresent();
    read(block);
  }

  /** Nothing throws for a configuration that was accepted. */
  private static void read(Bytes block) {
    ChannelConfig config;
    try {
      config = ConfigBlocks.read(block).orElseThrow();
    } catch (UnusableConfigException rejected) {
      assertThat(rejected.getMessage()).doesNotContain("\n");
      return;
    }
    assertThat(ConfigBlocks.orderingService(block)).isPresent();
    assertThat(ConfigBlocks.hashingAlgorithm(block)).isPresent();
    for (String policy :
        List.of("Application/Readers", "Application/Admins", "Orderer/BlockValidation")) {
      config.rules().policies().isFulfilled(policy, new Peers(List.of()));
    }
  }

  private static void readCollection(Bytes content) {
    try {
      CollectionConfigs.find(content, "c").ifPresent(found -> found.admits(new Peers(List.of())));
    } catch (UnusableConfigException rejected) {
      assertThat(rejected.getMessage()).doesNotContain("\n");
    }
  }
}
