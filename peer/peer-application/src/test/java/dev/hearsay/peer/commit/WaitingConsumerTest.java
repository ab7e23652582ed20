// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a channel without a ledger whose application publishes above a missing block. */
class WaitingConsumerTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C" + ".".repeat(20));

  private ChannelLifecycle join(GapPolicy gaps) {
    store = LedgerStore.none();
    gossip.maxWaitingBytes = 3_000;
    ChannelLifecycle channel = join(CHAIN, 0);
    channel.committer().requireFrom(gaps.requiredFrom());
    LongStream.of(2, 3, 4).forEach(number -> await(channel.publish(number, CHAIN.block(number))));
    return channel;
  }

  @Test
  void publishingWaitsForRoomUntilTheGapCloses() {
    CompletionStage<Void> publishing =
        join(GapPolicy.waitForEveryBlock()).publish(5, CHAIN.block(5));
    loop.advance(5);
    assertThat(publishing).isNotDone();

    deliver(CHAIN, 1);
    await(publishing);
    assertThat(gossip.reportedHeight).isEqualTo(6);
  }

  @Test
  void publishingFailsAndNamesTheBlockOnceTheChannelIsWaiting() {
    ChannelLifecycle channel = join(GapPolicy.waitForEveryBlock());
    CompletionStage<Void> publishing = channel.publish(5, CHAIN.block(5));
    loop.advance(40);

    assertThatThrownBy(() -> await(publishing))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("no room for block 5", "block 1 ", "GapPolicy");
    assertThat(gossip.published).doesNotContain(5L);

    await(channel.publish(1, CHAIN.block(1)));
    await(channel.publish(5, CHAIN.block(5)));
    assertThat(gossip.reportedHeight).isEqualTo(6);
  }

  @Test
  void channelThatMaySkipMakesRoomInstead() {
    CompletionStage<Void> publishing =
        join(GapPolicy.skip(skipped -> {})).publish(5, CHAIN.block(5));
    loop.advance(40);

    await(publishing);
    assertThat(gossip.reportedHeight).isEqualTo(6);
  }

  @ParameterizedTest
  @CsvSource({"C...., false, false, true", "C...., true, true, true", "C..C., false, true, false"})
  void adviceNamesOnlyTheStepsThatHelp(
      String kinds, boolean hasLedger, boolean needsJoinBlock, boolean needsPolicy) {
    store = hasLedger ? store : LedgerStore.none();
    Chain chain = Chain.of(kinds);
    ChannelLifecycle channel = join(chain, 0);
    channel.committer().requireFrom(0);
    deliver(chain, 1);
    gossip.deliver(chain.signed(4, 0));
    loop.advance(40);

    assertThat(channel.snapshot().waiting()).startsWith("block 2 ");
    assertThat(channel.snapshot().waiting().contains("newer configuration block"))
        .isEqualTo(needsJoinBlock);
    assertThat(channel.snapshot().waiting().contains("GapPolicy")).isEqualTo(needsPolicy);
  }
}
