// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.participation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.LoadedJoinBlock;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.MemoryParticipationStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChannelParticipationTest {
  private static final Chain CHAIN = Chain.of("C.C");
  private static final JoinBlock GENESIS = CHAIN.joinBlock(0);
  private static final JoinBlock NEWER = CHAIN.joinBlock(2);
  private static final JoinBlock UNUSABLE = new Chain("unusable", "CCC").joinBlock(2);

  private final Host node = new Host();
  private final MemoryParticipationStore store = new MemoryParticipationStore();
  private final List<JoinBlock> directory = new ArrayList<>();
  private final ChannelParticipation channels =
      new ChannelParticipation(
          store, () -> new JoinBlockSource.Contents(directory, List.of()), channel -> {});

  @Test
  void blockWithANewerConfigurationMakesAnActiveChannelStartOver() {
    assertThat(Stream.of(GENESIS, GENESIS, NEWER, GENESIS).map(block -> channels.join(node, block)))
        .containsExactly(
            JoinOutcome.JOINED,
            JoinOutcome.ALREADY_JOINED,
            JoinOutcome.JOINED,
            JoinOutcome.ALREADY_JOINED);

    assertThat(node.attempts).containsExactly(GENESIS, NEWER);
    assertThat(channels.atStartup(List.of(GENESIS))).containsExactly(NEWER);
  }

  @Test
  void channelKeepsItsPreviousBlockIfTheNewerOneIsRefused() {
    channels.join(node, GENESIS);

    assertThatThrownBy(() -> channels.join(node, UNUSABLE)).hasMessage("refused");

    assertThat(node.joined).isEqualTo(GENESIS);
    assertThat(store.blocks).containsExactly(GENESIS);
  }

  @Test
  void inactiveChannelStartsOverWithAnyBlock() {
    channels.join(node, GENESIS);
    node.isActive = false;

    assertThat(channels.join(node, GENESIS)).isEqualTo(JoinOutcome.AWAITING_ADMISSION);
    assertThat(node.attempts).hasSize(2);
  }

  @Test
  void blockOfAnotherChannelWithTheSameNameIsRefused() {
    channels.join(node, GENESIS);

    assertThatThrownBy(() -> channels.join(node, new Chain("other", "C").joinBlock(0)))
        .hasMessageContaining("'hearsay channel leave trade'");
  }

  @Test
  void channelThatWasLeftStaysLeftUntilAnOperatorJoinsIt() {
    assertThatThrownBy(() -> channels.leave(node, Chain.CHANNEL))
        .hasMessageContaining("not joined");
    directory.add(GENESIS);
    channels.joinAvailable(node);

    assertThat(channels.leave(node, Chain.CHANNEL)).isTrue();
    assertThat(channels.leave(node, Chain.CHANNEL)).isFalse();
    channels.joinAvailable(node);
    assertThat(node.joined).isNull();
    assertThat(channels.atStartup(directory)).isEmpty();

    channels.join(node, GENESIS);
    assertThat(channels.atStartup(directory)).containsExactly(GENESIS);
  }

  @Test
  void newestUsableBlockInTheDirectoryIsUsedAndAnUnusableOneIsTriedOnce() {
    directory.addAll(List.of(GENESIS, UNUSABLE, NEWER));

    assertThat(channels.joinAvailable(node)).containsExactly("refused");
    assertThat(channels.joinAvailable(node)).containsExactly("refused");

    assertThat(node.attempts).containsExactly(UNUSABLE, NEWER);
  }

  /** A source returns a new instance after the block's file was touched. */
  @Test
  void unusableBlockIsTriedAgainOnceItsSourceHasReadItAgain() {
    directory.add(UNUSABLE);
    channels.joinAvailable(node);

    directory.set(0, new LoadedJoinBlock(UNUSABLE.config(), UNUSABLE.block(), UNUSABLE.source()));

    assertThat(channels.joinAvailable(node)).containsExactly("refused");
    assertThat(node.attempts).hasSize(2);
  }

  private static final class Host implements ChannelHost {
    final List<JoinBlock> attempts = new ArrayList<>();
    @Nullable JoinBlock joined;
    boolean isActive = true;

    @Override
    public Optional<ChannelManager.ChannelInfo> find(ChannelId channel) {
      return Optional.ofNullable(joined)
          .map(start -> new ChannelManager.ChannelInfo(start, start.config(), isActive));
    }

    @Override
    public void join(JoinBlock start) {
      attempts.add(start);
      if (start.equals(UNUSABLE)) {
        throw new SetupException("refused");
      }
      joined = start;
    }

    @Override
    public void leave(ChannelId channel) {
      joined = null;
    }
  }
}
