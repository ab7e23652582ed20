// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CommitterTest extends ChannelFixture {

  @Test
  void validConfigurationTakesEffectBeforeTheNextBlock() {
    join(Chain.of("C"), 0);

    deliver(Chain.of("C.C."), 3, 2, 1);

    assertThat(gossip.joins).containsExactly(0L, 1L);
    assertThat(gossip.reportedHeight).isEqualTo(4);
  }

  @Test
  void unsignedConfigurationStopsTheChannelWhichStillServesItsBlocks() {
    Chain chain = Chain.of("C.U.");
    ChannelLifecycle channel = join(chain, 0);

    deliver(chain, 1, 2, 3);

    assertThat(channel.snapshot().failure()).containsInstanceOf(RefusedBlockException.class);
    assertThat(gossip.joins).containsExactly(0L);
    assertThat(gossip.served()).containsExactly(0L, 1L);
  }

  /** Blocks 1 and 2 are missing, and block 3 arrives. */
  @ParameterizedTest
  @CsvSource({"C..., 0", "C..C, 1"})
  void nodeWithoutALedgerSkipsAGapAndAdoptsOnlyWhatItCanProve(String kinds, long sequence) {
    ChannelLifecycle channel = skipToBlock3(Chain.of(kinds));
    loop.advance(32);

    assertThat(gossip.reportedHeight).isEqualTo(4);
    assertThat(channel.committer().config().sequence()).isEqualTo(sequence);
    assertThat(channel.snapshot().waiting()).isEmpty();
    assertThat(channel.snapshot().failure()).isEmpty();
  }

  private ChannelLifecycle skipToBlock3(Chain chain) {
    store = LedgerStore.none();
    ChannelLifecycle channel = join(chain, 0);
    gossip.follower().giveUp(1, 3);
    gossip.deliver(chain.signed(3, 0));
    loop.advance(0);
    return channel;
  }

  @ParameterizedTest
  @CsvSource({"C.C., block 2 is a configuration", "C.CC, include a configuration"})
  void nodeWithoutALedgerWaitsForAConfigurationInTheGap(String kinds, String reason) {
    Chain chain = Chain.of(kinds);
    ChannelLifecycle channel = skipToBlock3(chain);
    loop.advance(1_000);

    assertThat(gossip.reportedHeight).isEqualTo(1);
    assertThat(channel.snapshot().waiting()).contains("block 1 ", reason, "NodeBuilder.channel");

    deliver(chain, 1, 2, 3);
    assertThat(gossip.reportedHeight).isEqualTo(4);
    assertThat(channel.snapshot().waiting()).isEmpty();
  }

  @Test
  void nodeWithoutALedgerDoesNotSkipABlockThatItHasDiscarded() {
    store = LedgerStore.none();
    Chain chain = Chain.of("CC..");
    join(chain, 0);

    gossip.deliver(chain.signed(2, 0));
    deliver(chain, 1, 3);
    assertThat(gossip.reportedHeight).isEqualTo(2);

    gossip.peer("peer", 0, 4, chain::block);
    loop.advance(12);
    assertThat(gossip.reportedHeight).isEqualTo(4);
  }

  @Test
  void unsignedConfigurationAfterAGapIsRefused() {
    ChannelLifecycle channel = skipToBlock3(Chain.of("C..U"));

    assertThat(channel.snapshot().failure()).containsInstanceOf(RefusedBlockException.class);
    assertThat(gossip.joins).containsExactly(0L);
  }

  @Test
  void storedLedgerIsNotAbandonedForAFarBlock() {
    Chain chain = Chain.of("C" + ".".repeat(50));
    join(chain, 0);

    gossip.follower().giveUp(1, 50);
    deliver(chain, 50);
    loop.advance(1_000);
    deliver(chain, 1);

    assertThat(ledger.blocks).containsOnlyKeys(0L, 1L);
  }

  static Stream<Bytes> badBlocks() {
    return Stream.of(new Chain("fork", "CC.").block(2), Chain.of("CC.").signed(2, 0));
  }

  @ParameterizedTest
  @MethodSource("badBlocks")
  void blockThatDoesNotLinkOrHasOutdatedSignaturesIsDiscardedAndFetchedAgain(Bytes bad) {
    Chain chain = Chain.of("CC.");
    ChannelLifecycle channel = join(chain, 0);

    gossip.deliver(bad);
    deliver(chain, 1);
    assertThat(ledger.height()).isEqualTo(2);
    assertThat(gossip.rejections).hasSize(1);

    gossip.peer("peer", 0, 3, chain::block);
    loop.advance(12);
    assertThat(ledger.read(2)).contains(chain.block(2));
    assertThat(channel.snapshot().failure()).isEmpty();
  }

  /** The ledger has blocks 2 to 4 of the chain {@code C.C..}. */
  @ParameterizedTest
  @CsvSource({
    "C.C, 2, block 2 does not match",
    "CC, 1, block 2 does not follow",
    "C.C..C, 5, block 4 does not precede",
    "C.......C, 8, block 2 has a configuration that does not fit"
  })
  void joinBlockThatContradictsTheLedgerIsRefusedAndNothingIsDeleted(
      String kinds, long number, String evidence) {
    ledger.store(Chain.of("C.C.."), 2, 3, 4);

    assertThatThrownBy(() -> join(new Chain("other", kinds), number))
        .isInstanceOf(ForeignChainException.class)
        .hasMessageContainingAll(evidence, "use the right join block");

    assertThat(ledger.blocks).containsOnlyKeys(2L, 3L, 4L);
  }

  @Test
  void joinBlockThatTheChainContradictsLaterStopsTheChannel() {
    Chain chain = Chain.of("C..C");
    ledger.store(chain, 0);
    ChannelLifecycle channel = join(new Chain("other", chain.kinds()), 3);

    deliver(chain, 1, 2, 3);

    assertThat(channel.snapshot().failure().orElseThrow())
        .hasMessageContaining("block 3 does not match");
    assertThat(ledger.blocks).containsOnlyKeys(0L, 1L, 2L);
  }

  // ---- Ledgers in which an earlier release has skipped blocks

  @ParameterizedTest
  @CsvSource({"C.C.., 1", "C.C.C, 2"})
  void configurationsInAndAfterAGapAreProvenOnceTheGapIsBackfilled(String kinds, long sequence) {
    Chain chain = Chain.of(kinds);
    ledger.store(chain, 0, 4);
    gossip.peer("peer", 0, 5, chain::block);
    ChannelLifecycle channel = join(chain, 0);

    loop.advance(10);

    assertThat(gossip.joins).hasSize(2).endsWith(sequence);
    assertThat(gossip.served()).hasSize(5);
    assertThat(channel.snapshot().failure()).isEmpty();
  }

  @Test
  void unsignedConfigurationAfterAGapIsRefusedOnceTheGapIsBackfilledAndAfterARestart() {
    Chain chain = Chain.of("C.C.U");
    ledger.store(chain, 0, 4);
    gossip.peer("peer", 0, 5, chain::block);
    ChannelLifecycle channel = join(chain, 0);

    loop.advance(10);

    assertThat(channel.snapshot().failure().orElseThrow()).hasMessageContaining("block 4");
    assertThat(gossip.isInChannel()).isFalse();
    assertThatThrownBy(() -> join(chain, 0)).hasMessageContaining("by valid updates");
  }

  @Test
  void updateAfterASkippedConfigurationNamesTheJoinBlockThatResumesTheChannel() {
    Chain chain = Chain.of("C.C..C.");
    ledger.store(chain, 0, 4);
    ChannelLifecycle channel = join(chain, 0);

    deliver(chain, 5);
    assertThat(channel.snapshot().failure().orElseThrow())
        .hasMessageContainingAll("block 5 ", "configuration in block 2", "'peer channel fetch 2'");

    gossip = newNode();
    join(chain, 2);
    deliver(chain, 5, 6);
    assertThat(ledger.height()).isEqualTo(7);
    assertThat(gossip.joins).containsExactly(1L, 2L);
  }
}
