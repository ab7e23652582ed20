// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a ledger that holds only its join block starts at a later block. */
class LateStartTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C......");

  private ChannelLifecycle receiveBlocks4And5(Chain chain, long joinNumber) {
    gossip.peer("recent", 4, 6, chain::block);
    ChannelLifecycle channel = join(chain, joinNumber);
    deliver(chain, 4, 5);
    return channel;
  }

  @ParameterizedTest
  @CsvSource({"C......, false", "C......, true", "C...C.., false", "C...C.., true"})
  void ledgerStartsLateAndIsBackfilled(String kinds, boolean restarts) {
    Chain chain = Chain.of(kinds);
    ChannelLifecycle channel = receiveBlocks4And5(chain, 0);
    loop.advance(16);
    assertThat(ledger.blocks).containsOnlyKeys(0L, 4L, 5L);

    if (restarts) {
      await(channel.detach());
      gossip = newNode();
      join(chain, 0);
    }
    deliver(chain, 6);
    gossip.peer("complete", 0, 7, chain::block);
    loop.advance(60);

    assertThat(gossip.served()).hasSize(7);
  }

  @Test
  void emptyLedgerOfAnApplicationStartsLate() {
    store = start -> ledger;
    store = store.withoutBackfill();
    receiveBlocks4And5(Chain.of("CC...."), 1);

    loop.advance(16);

    assertThat(ledger.blocks).containsOnlyKeys(4L, 5L);
  }

  @Test
  void ledgerStartsAtTheConsumersFirstBlockWithoutWaitingForAnother() {
    gossip.peer("recent", 4, 5, CHAIN::block);
    join(CHAIN, 0).committer().requireFrom(4);
    deliver(CHAIN, 4);
    loop.advance(16);

    assertThat(ledger.blocks).containsOnlyKeys(0L, 4L);
  }

  @Test
  void signaturesInTheGapAreVerifiedEvenIfTheFirstAppendWasDelayed() {
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            loop.advance(4);
          }
        });
    receiveBlocks4And5(CHAIN, 0);
    loop.advance(30);

    gossip.peer("liar", 0, 6, number -> CHAIN.signed(number, 99));
    loop.advance(60);

    assertThat(gossip.served()).containsExactly(4L, 5L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"C.C...", "C.C.C."})
  void gapWithAConfigurationIsNotSkipped(String kinds) {
    ChannelLifecycle channel = receiveBlocks4And5(Chain.of(kinds), 0);

    loop.advance(1_000);

    assertThat(ledger.blocks).containsOnlyKeys(0L);
    assertThat(channel.snapshot().waiting()).contains("newer configuration block");
  }

  @ParameterizedTest
  @CsvSource({"C....., 0", "CC...., 1"})
  void ledgerWithAnotherBlockWaits(String kinds, long joinNumber) {
    ledger.store(Chain.of(kinds), 0, 1);
    receiveBlocks4And5(Chain.of(kinds), joinNumber);

    loop.advance(1_000);

    assertThat(ledger.blocks).containsOnlyKeys(0L, 1L);
  }

  @Test
  void sourceThatHasNotAnsweredIsAwaited() {
    gossip.peer("complete", 0, 6, CHAIN::block);
    ChannelLifecycle channel = receiveBlocks4And5(CHAIN, 0);
    loop.advance(4);

    gossip.removePeer("complete");
    loop.advance(1_000);

    assertThat(ledger.blocks).containsOnlyKeys(0L);
    assertThat(channel.snapshot().waiting()).contains("an answer from peer complete");
  }

  @Test
  void farBlockDoesNotStrandANewLedgerEvenIfAPeerHasSkippedToIt() {
    gossip.peer("stranded", 4, 6, CHAIN::block);
    join(CHAIN, 0);
    gossip.deliver(CHAIN.block(4), new Chain("fork", CHAIN.kinds()).block(5));

    loop.advance(1_000);
    deliver(CHAIN, 1);

    assertThat(ledger.blocks).containsOnlyKeys(0L, 1L);
  }

  @Test
  void blocksThatNoPeerHasCommittedAreNoStart() {
    gossip.peer("recent", 2, 3, CHAIN::block);
    join(CHAIN, 0);
    deliver(CHAIN, 4, 5);

    loop.advance(1_000);

    assertThat(ledger.blocks).containsOnlyKeys(0L);
  }
}
