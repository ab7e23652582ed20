// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The update in block 2 adds a large MSP. The heap has room for one such MSP, but not for two. */
class LargeConfigurationTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C.C.C");
  private static final ChannelId OTHER = ChannelId.of("other");

  @BeforeEach
  void useSmallHeap() {
    memory = smallHeap();
    format = new LargeUpdates();
  }

  private static ChannelMemory smallHeap() {
    return new ChannelMemory(24 << 20, () -> 21_000_000);
  }

  private static ChannelConfig large(ChannelId channel, long sequence, String content) {
    Bytes msp = Bytes.utf8(content.repeat(200_000));
    var member = new Organization(Chain.ORG, msp, List.of(), List.of());
    return new ChannelConfig(channel, sequence, List.of(member), List.of());
  }

  private Optional<String> openOtherChannel(String content) {
    ChannelConfig config = memory.pool().share(large(OTHER, 0, content));
    return memory.reserve(config, config);
  }

  @Test
  void updateWithTheMspOfAnotherChannelAddsNoCopy() {
    ChannelConfig other = memory.pool().share(large(OTHER, 0, "a"));
    assertThat(memory.reserve(other, other)).isEmpty();
    ChannelLifecycle channel = join(CHAIN, 0);

    deliver(CHAIN, 1, 2, 3, 4);

    assertThat(ledger.height()).isEqualTo(5);
    assertThat(List.of(channel.committer().config(), gossip.config()))
        .allSatisfy(config ->
            assertThat(config.applicationOrgs().getFirst().msp())
                .isSameAs(other.applicationOrgs().getFirst().msp()));
  }

  @Test
  void channelIsLeftAndTheHeapIsNamedIfAnUpdateDoesNotFit() {
    assertThat(openOtherChannel("b")).isEmpty();
    ChannelLifecycle channel = join(CHAIN, 0);

    deliver(CHAIN, 1, 2, 3);

    assertThat(gossip.isInChannel()).isFalse();
    assertThat(ledger.height()).isEqualTo(2);
    assertThat(channel.snapshot().failure().orElseThrow())
        .hasMessageContainingAll("block 2 of channel 'trade'", "a heap of 24 MB", "-Xmx41m");
  }

  @Test
  void storedConfigurationThatDoesNotFitPreventsJoiningButKeepsTheLedger() {
    ChannelLifecycle before = join(CHAIN, 0);
    deliver(CHAIN, 1, 2);
    await(before.detach());
    memory = smallHeap();
    assertThat(openOtherChannel("b")).isEmpty();

    assertThatThrownBy(() -> join(CHAIN, 0))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("channel trade cannot be joined: a heap of 24 MB");
    assertThat(ledger.height()).isEqualTo(3);
  }

  @Test
  void closedChannelMakesRoom() {
    ChannelLifecycle channel = join(CHAIN, 0);
    deliver(CHAIN, 1, 2);
    assertThat(openOtherChannel("b")).isPresent();

    await(channel.leave());
    channel.close();

    assertThat(openOtherChannel("b")).isEmpty();
  }

  @Test
  void refusedUpdateTakesNoRoom() {
    ChannelLifecycle channel = join(CHAIN, 0);
    gossip.joinFailure = new IllegalArgumentException("an invalid MSP");

    deliver(CHAIN, 1, 2);

    assertThat(channel.snapshot().failure().orElseThrow()).hasMessageContaining("an invalid MSP");
    assertThat(openOtherChannel("b")).isEmpty();
  }

  private static final class LargeUpdates implements BlockFormat {
    @Override
    public Optional<ChannelConfig> configuration(Bytes block) {
      return Chain.FORMAT
          .configuration(block)
          .map(small ->
              small.sequence() == 0 ? small : large(small.channel(), small.sequence(), "a"));
    }

    @Override
    public Optional<BlockSummary> summarize(Bytes block) {
      return Chain.FORMAT.summarize(block);
    }

    @Override
    public Optional<OrderingService> orderingService(Bytes block) {
      return Chain.FORMAT.orderingService(block);
    }

    @Override
    public Optional<ConfigTransaction> configTransaction(Bytes block) {
      return Chain.FORMAT.configTransaction(block);
    }

    @Override
    public Optional<Long> numberOf(Bytes header) {
      return summarize(header).map(BlockSummary::number);
    }
  }
}
