// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that joins with a later configuration than its ledger has. */
@Tag("slow")
class LaterConfigurationTest extends NodeFixture {

  private ChannelFile genesis;
  private BlockMaker orderer;
  private BlockMaker successor;
  private UnaryOperator<ConfigGroup.Builder> toSuccessor = root -> root;
  private UnaryOperator<ConfigGroup.Builder> toOrderer = root -> root;
  private List<SigningIdentity> administrators = List.of();

  /** The blocks of the channel from number 1 on. */
  private final List<Bytes> blocks = new ArrayList<>();

  private final List<Long> received = new ArrayList<>();

  @BeforeEach
  void createNetworks() throws IOException {
    NodeFolder other = new NodeFolder(Files.createDirectory(temporary.resolve("two")));
    genesis = genesis("mychannel");
    Path theirs = other.channels(CHANNEL.toString()).getFirst().file();
    orderer = folder.blockMaker(CHANNEL);
    successor = other.blockMaker(CHANNEL);
    toSuccessor = NewConfigurations.groupOf(theirs, "Orderer");
    toOrderer = NewConfigurations.groupOf(genesis.file(), "Orderer");
    administrators =
        Stream.concat(folder.administrators().stream(), other.administrators().stream()).toList();
  }

  /** Makes an orderer continue the chain. */
  private BlockMaker next(BlockMaker by) {
    BlockHeadline last =
        BlockHeadline.of(blocks.isEmpty() ? genesis.block() : blocks.getLast()).orElseThrow();
    return by.after(last.number(), last.hash(), last.lastConfiguration());
  }

  private void order(BlockMaker by) {
    blocks.add(next(by).next(10).serialized());
  }

  /** Adds a block that changes the configuration in the block with this number. */
  private void configure(BlockMaker by, int current, UnaryOperator<ConfigGroup.Builder> change) {
    ConfigEnvelope after = NewConfigurations.after(block(current), change, administrators);
    blocks.add(next(by).configuring(after).serialized());
  }

  private Bytes block(int number) {
    return number == 0 ? genesis.block() : blocks.get(number - 1);
  }

  /** The successor orders block 3 alone. */
  private void changeOrderersForAWhile() {
    order(orderer);
    configure(orderer, 0, toSuccessor);
    order(successor);
    configure(successor, 2, toOrderer);
    order(orderer);
  }

  /** A ledger that begins with the genesis block. */
  private BlockLog ledger() {
    BlockLog ledger = BlockLog.openLedger(temporary.resolve("blocks"), 0, (before, block) -> false);
    ledger.append(0, genesis.block(), true);
    ledger.append(1, blocks.getFirst(), false);
    return ledger;
  }

  /** Starts a node with the configuration in a block. */
  private EmbeddedNode start(BlockLog ledger, int configuration) throws IOException {
    Path file = temporary.resolve("newest.block");
    Files.write(file, block(configuration).toArray());
    return EmbeddedNode.msp("Org1MSP", folder.peer(0).mspFolder())
        .endpoint("127.0.0.1:0")
        .withoutTls()
        .channel(file, ledger, block -> received.add(block.number()))
        .start();
  }

  private void publish(EmbeddedNode node, int... numbers) {
    for (int number : numbers) {
      node.publish(blocks.get(number - 1));
    }
  }

  @Test
  void olderBlocksAreVerifiedByTheConfigurationsOfTheirTime() throws IOException {
    changeOrderersForAWhile();

    try (EmbeddedNode node = start(ledger(), 4)) {
      publish(node, 2, 3, 4, 5);

      assertThat(received).containsExactly(2L, 3L, 4L, 5L);
    }
  }

  @Test
  void configurationWithWhichTheNodeHasJoinedIsNotMissed() throws IOException {
    order(orderer);
    configure(orderer, 0, NewConfigurations::addPolicy);
    order(orderer);

    try (LogCapture log = new LogCapture("hearsay.node");
        EmbeddedNode node = start(ledger(), 2)) {
      publish(node, 2, 3);

      assertThat(received).containsExactly(2L, 3L);
      assertThat(log.contains("which this node has not received", 1)).isFalse();
    }
  }

  @Test
  @Tag("smoke")
  void laterBlocksAreVerifiedByTheNewConfigurationImmediately() throws IOException {
    order(orderer);
    configure(orderer, 0, toSuccessor);
    order(successor);

    try (EmbeddedNode node = start(ledger(), 2)) {
      publish(node, 3, 2);

      assertThat(received).containsExactly(2L, 3L);
    }
  }

  @Test
  void formerOrderersCannotSignLaterBlocks() throws IOException {
    order(orderer);
    configure(orderer, 0, toSuccessor);
    order(orderer);

    try (EmbeddedNode node = start(ledger(), 2)) {
      assertThatThrownBy(() -> publish(node, 3))
          .hasMessageContaining("do not satisfy the channel's policy");
    }
  }

  /** A ledger stores configurations so that did not matter, since the node had a later one. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void configurationsThatWereStoredAsInvalidApplyIfTheyAreValid(int joined) throws IOException {
    order(orderer);
    configure(orderer, 0, NewConfigurations::addPolicy);
    configure(orderer, 2, toSuccessor);
    order(successor);
    configure(successor, 3, toOrderer);
    order(orderer);
    BlockLog ledger = ledger();
    ledger.appendInvalidConfiguration(2, blocks.get(1));
    ledger.appendInvalidConfiguration(3, blocks.get(2));

    try (EmbeddedNode node = start(ledger, joined)) {
      publish(node, 4, 5, 6);

      assertThat(received).containsExactly(4L, 5L, 6L);
    }
  }

  @Test
  void nextConfigurationIsJudgedByTheOneWithWhichTheNodeHasJoined() throws IOException {
    changeOrderersForAWhile();
    configure(orderer, 4, toSuccessor);
    order(successor);

    try (EmbeddedNode node = start(ledger(), 4)) {
      publish(node, 2, 3, 4, 5, 6, 7);

      assertThat(received).endsWith(7L);
      assertThat(node.service().view().channel(CHANNEL).orElseThrow().config().sequence())
          .isEqualTo(3);
    }
  }
}
