// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.ForwardingService;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLogDirectory;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A channel whose blocks do not fit on the disk, and what happens until they do. */
@Timeout(300)
class StalledChannelTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  @TempDir private Path temporary;

  /** Attempts to go on, which a node would make after two seconds. */
  private final Queue<Runnable> attempts = new ArrayDeque<>();

  /** The nodes that have joined the channel, each as often as it has. */
  private final List<String> joined = new ArrayList<>();

  private boolean diskIsFull;
  private @Nullable RuntimeException joinFailure;
  private @Nullable RuntimeException readyFailure;
  private Runnable whenLeft = () -> {};

  private EmbeddedNode node;
  private CryptoAdapter crypto;
  private ChannelManager channels;
  private MadeBlock block;

  @BeforeEach
  void joinAChannel() {
    SampleNetwork network = new SampleNetwork(temporary);
    ChannelFile genesis = network.channels(CHANNEL.toString()).getFirst();
    block = network.blockMaker(CHANNEL).after(0, genesis.headline().hash(), 0).next(10);
    Path msp = network.peer(0).mspFolder();
    crypto = network.crypto();
    node = EmbeddedNode.msp("Org1MSP", msp).endpoint("127.0.0.1:0").withoutTls().start();
    channels = new ChannelManager(List.of(genesis), attempts::add);
    join("first node");
  }

  private void failToAppend() {
    diskIsFull = true;
    assertThatThrownBy(this::append).hasMessage("no space");
    diskIsFull = false;
  }

  @AfterEach
  void close() {
    channels.close();
    node.close();
  }

  private void join(String name) {
    BlockFormat format = new FabricBlockFormat();
    channels.join(
        service(),
        new CommitPorts(
            crypto.service(),
            format,
            new BlockLogDirectory(temporary.resolve("ledgers"), crypto, format)),
        List.of(new FullDisk()),
        now -> {
          if (readyFailure != null) {
            throw readyFailure;
          }
          joined.add(name);
        });
  }

  /** Fails like a ledger that cannot store a block. */
  private final class FullDisk implements CommitListener {
    @Override
    public void committing(ChannelId channel, long number, Bytes received) {
      if (diskIsFull) {
        throw new LedgerWriteException(
            new UncheckedIOException("no space", new IOException("no space")));
      }
    }
  }

  /** The service of the node, with planted failures. */
  private GossipService service() {
    return new ForwardingService(node.service()) {
      @Override
      public CompletionStage<Void> joinChan(ChannelConfig config) {
        if (joinFailure != null) {
          throw joinFailure;
        }
        return super.joinChan(config);
      }

      @Override
      public CompletionStage<Void> leaveChan(ChannelId channel) {
        whenLeft.run();
        return super.leaveChan(channel);
      }
    };
  }

  private void append() {
    JoinedChannel channel = channels.find(CHANNEL).orElseThrow();
    channel.follower().add(block.number(), block.serialized());
  }

  private void tryToGoOn() {
    attempts.remove().run();
  }

  /** A node with a channel directory checks the state of each channel every second. */
  @Test
  void checkingAChannelRetainsNothing() throws ReflectiveOperationException {
    Field field = LedgerFollower.class.getDeclaredField("ended");
    field.setAccessible(true);
    var ended = (CompletableFuture<?>) field.get(channels.find(CHANNEL).orElseThrow().follower());
    int before = ended.getNumberOfDependents();

    assertThat(channels.info(CHANNEL).orElseThrow().isActive()).isTrue();

    assertThat(ended.getNumberOfDependents()).isEqualTo(before);
  }

  private void assertGoesOn() {
    append();
    assertThat(channels.find(CHANNEL).orElseThrow().committer().read(1))
        .contains(block.serialized());
    assertThat(attempts).isEmpty();
  }

  @Test
  void channelIsTriedAgainWhateverFails() {
    failToAppend();
    joinFailure = new IllegalStateException("planted");
    try (LogCapture log = new LogCapture("hearsay.node")) {
      tryToGoOn();
      tryToGoOn();
      assertThat(log.lines())
          .filteredOn(line -> line.startsWith("WARN"))
          .containsExactly("WARN channel 'mychannel' cannot be rejoined yet");

      joinFailure = null;
      tryToGoOn();
      assertThat(log.lines())
          .endsWith("INFO channel 'mychannel' has resumed: its blocks are being stored again");
    }
    assertThat(joined).containsExactly("first node", "first node");
    assertGoesOn();
  }

  @Test
  void channelThatIsRemovedWhileStalledStaysRemoved() {
    failToAppend();
    channels.remove(CHANNEL, () -> {});

    tryToGoOn();

    assertThat(joined).containsExactly("first node");
    assertThat(attempts).isEmpty();
    assertThat(node.service().view().channel(CHANNEL)).isEmpty();
  }

  @Test
  void nextNodeJoinsAChannelThatStandsStillOnce() {
    failToAppend();
    joinFailure = new IllegalArgumentException("planted");
    tryToGoOn();
    channels.detach();
    tryToGoOn();
    joinFailure = null;
    join("next node");
    tryToGoOn();

    assertThat(joined).containsExactly("first node", "next node");
    assertGoesOn();
  }

  @Test
  void nodeThatIsReplacedWhenTheDiskIsFullLeavesTheChannelToOneAttempt() {
    whenLeft =
        () -> {
          channels.detach();
          join("next node");
        };
    failToAppend();
    tryToGoOn();

    assertThat(joined).containsExactly("first node", "next node");
    assertGoesOn();
  }

  /** As when the blocks of the channel cannot be fetched yet. */
  @Test
  void nodeThatWasNotReadyForTheChannelGetsItsBlocksOnce() {
    failToAppend();
    readyFailure = new IllegalStateException("planted");
    tryToGoOn();
    readyFailure = null;
    tryToGoOn();

    assertThat(joined).containsExactly("first node", "first node");
    assertGoesOn();
  }
}
