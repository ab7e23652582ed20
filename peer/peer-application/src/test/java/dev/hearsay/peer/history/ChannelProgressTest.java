// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.history.ChannelProgress.Task;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests what a channel reports about its long work. */
class ChannelProgressTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C" + ".".repeat(1_000));

  private void receive(int seconds, int blocksPerSecond) {
    for (int second = 0; second < seconds; second++) {
      for (int i = 0; i < blocksPerSecond; i++) {
        deliver(CHAIN, ledger.height());
      }
      loop.advance(1);
    }
  }

  private static Reading reading(ChannelLifecycle channel, Task task) {
    return Objects.requireNonNull(channel.progress().get(task), task.name());
  }

  @Test
  void catchUpFromPeersIsReportedUntilTheLedgerIsLevel() {
    gossip.peer("peer", 601, 601, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 0);

    receive(20, 10);
    assertThat(ChannelProgress.describe(reading(channel, Task.CATCH_UP)))
        .isEqualTo("400 to go, 33% (201 of 601 blocks), 10 blocks/s, about 40 s left");
    receive(40, 10);

    assertThat(channel.progress()).isEmpty();
  }

  @Test
  void catchUpWithoutPeersCountsUpToTheOrderersHeight() {
    leadership = Leadership.STATIC;
    newest.heights = host -> 601L;
    ChannelLifecycle channel = join(CHAIN, 0);

    receive(20, 10);

    assertThat(reading(channel, Task.CATCH_UP).total()).isEqualTo(601);
  }

  @Test
  void estimateIncludesTheBlocksThatAreStillToBeOrdered() {
    gossip.provenHeight = 401;
    ChannelLifecycle channel = join(CHAIN, 0);

    for (int second = 0; second < 20; second++) {
      gossip.provenHeight += 5;
      receive(1, 10);
    }

    assertThat(ChannelProgress.describe(reading(channel, Task.CATCH_UP)))
        .isEqualTo("300 to go, 201 of 501 blocks, 10 blocks/s, about 60 s left");
  }

  @Test
  void steadyTrafficIsNoCatchUp() {
    ChannelLifecycle channel = join(CHAIN, 0);

    for (int second = 0; second < 20; second++) {
      gossip.provenHeight = ledger.height() + 70;
      receive(1, 40);
      assertThat(channel.progress()).isEmpty();
    }
  }

  @Test
  void falseClaimOnAnIdleChannelIsNoCatchUp() {
    gossip.peer("liar", 601, 601, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 0);

    loop.advance(60);

    assertThat(channel.progress()).isEmpty();
  }

  @Test
  void fetchingAndVerifyingAreCountedSeparatelyAndContinueAfterARestart() {
    Chain chain = Chain.of("C..C.....C");
    gossip.peer("peer", 2, 10, chain::block);
    ChannelLifecycle first = join(chain, 9);
    loop.advance(10);
    assertThat(reading(first, Task.BACKFILL).describe()).startsWith("80% (8 of 10 blocks)");
    assertThat(reading(first, Task.SIGNATURE_AUDIT).describe()).startsWith("60% (6 of 10 blocks)");

    await(first.detach());
    assertThat(first.progress()).isEmpty();
    gossip = newNode();
    ChannelLifecycle second = join(chain, 9);
    loop.advance(10);
    assertThat(reading(second, Task.BACKFILL).describe()).startsWith("80% (8 of 10 blocks)");

    gossip.peer("peer", 0, 10, chain::block);
    loop.advance(120);
    assertThat(second.progress()).isEmpty();
  }
}
