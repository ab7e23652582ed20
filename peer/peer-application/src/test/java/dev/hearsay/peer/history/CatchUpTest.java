// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C.C..C.");

  @Test
  void storedLedgerSkipsToTheJoinBlockOnceItsPeersDenyHavingTheNextBlock() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 5, 7, CHAIN::block);
    join(CHAIN, 5);

    loop.advance(15);
    assertThat(ledger.height()).isEqualTo(2);

    loop.advance(1);
    deliver(CHAIN, 6);
    assertThat(ledger.blocks).containsOnlyKeys(0L, 1L, 5L, 6L);
    assertThat(ledger.configuration()).contains(CHAIN.block(5));
  }

  @ParameterizedTest
  @CsvSource({"no peer, 0, false", "silent peer, 7, true", "peer that is equally behind, 2, false"})
  @Tag("slow")
  void storedLedgerWaitsAsLongAsNoSourceDenies(String peer, long height, boolean isSilent) {
    ledger.store(CHAIN, 0, 1);
    gossip.isSilent = isSilent;
    if (height > 0) {
      gossip.peer("peer", 0, height, CHAIN::block);
    }
    ChannelLifecycle channel = join(CHAIN, 5);

    loop.advance(1_000);

    assertThat(ledger.height()).as(peer).isEqualTo(2);
    assertThat(channel.snapshot().waiting()).contains("block 2 ", "move the block log aside");
  }

  @Test
  @Tag("slow")
  void leaderSkipsOnlyAfterItsOrdererHasDeniedToo() {
    leadership = Leadership.STATIC;
    orderer.isUnreachable = true;
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 5, 7, CHAIN::block);
    store = store.withoutBackfill();
    ChannelLifecycle channel = join(CHAIN, 5);

    loop.advance(1_000);
    assertThat(ledger.height()).isEqualTo(2);
    assertThat(channel.snapshot().waiting()).contains("orderer orderer:7050");

    orderer.isUnreachable = false;
    orderer.lacksBlocks = true;
    loop.advance(4_000);
    assertThat(ledger.blocks).containsKey(5L).doesNotContainKey(2L);
  }

  @Test
  void peerThatDisappearsWithoutAnsweringMayStillHaveTheBlock() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("complete", 0, 7, CHAIN::block);
    gossip.peer("partial", 5, 7, CHAIN::block);
    join(CHAIN, 5);
    loop.advance(4);

    gossip.removePeer("complete");
    loop.advance(1_000);

    assertThat(ledger.height()).isEqualTo(2);
  }

  @Test
  void invalidBlockDoesNotProveThatTheBlockIsUnavailable() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("liar", 0, 7, number -> CHAIN.signed(number, 99));
    join(CHAIN, 5);

    loop.advance(100);

    assertThat(ledger.height()).isEqualTo(2);
  }

  @Test
  void gapThatTheNodeForgotWhenItRejoinedIsClosed() {
    join(CHAIN, 2);
    deliver(CHAIN, 4);
    gossip.provenHeight = 3;
    gossip.peer("peer", 0, 4, CHAIN::block);

    loop.advance(10);

    assertThat(ledger.read(3)).contains(CHAIN.block(3));
  }

  @Test
  void blocksThatGossipGivesUpDoNotMoveAStoredLedgerToTheJoinBlock() {
    ledger.store(CHAIN, 0, 1);
    join(CHAIN, 5);

    gossip.follower().giveUp(2, 5);
    deliver(CHAIN, 5);

    assertThat(ledger.height()).isEqualTo(2);
  }

  @Test
  void blocksBeforeTheJoinBlockAreFetchedIfAPeerHasThem() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 0, 6, CHAIN::block);
    join(CHAIN, 5);

    loop.advance(14);

    assertThat(gossip.served()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    assertThat(gossip.joins).containsExactly(2L);
  }

  @Test
  void stalledChannelSaysWhatToDoUntilTheBlockArrives() {
    ChannelLifecycle channel = join(CHAIN, 0);
    deliver(CHAIN, 2);

    loop.advance(29);
    assertThat(channel.snapshot().waiting()).isEmpty();
    loop.advance(1);
    assertThat(channel.snapshot().waiting())
        .contains("block 1 ", "'hearsay channel join'")
        .doesNotContain("first check");

    deliver(CHAIN, 1);
    loop.advance(2);
    assertThat(channel.snapshot().waiting()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void revokedNodeBlamesItsCertificateInsteadOfABlock(boolean hasGap) {
    crypto.isRevoked = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    if (hasGap) {
      deliver(CHAIN, 2);
    }

    loop.advance(40);

    assertThat(channel.snapshot().waiting()).contains("has revoked this node's certificate");
  }

  @Test
  void stalledChannelFirstPointsToThePeersThatReportTheBlock() {
    gossip.peer("behind", 0, 1, CHAIN::block);
    gossip.peer("damaged", 2, 4, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 0);

    loop.advance(40);
    assertThat(channel.snapshot().waiting())
        .containsSubsequence("block 1 ", "first check the log of peer damaged", "channel join")
        .doesNotContain("behind");

    for (String name : List.of("e", "f", "g", "h")) {
      gossip.peer(name, 2, 4, CHAIN::block);
    }
    loop.advance(2);
    assertThat(channel.snapshot().waiting())
        .contains("peer f", "and 2 more")
        .doesNotContain("peer g");
  }

  @Test
  void fetchedBlockOfAnotherChainIsReportedOnlyWhileTheLedgerLacksThatNumber() {
    ChannelLifecycle channel = join(CHAIN, 2);
    deliver(CHAIN, 5);
    gossip.peer("forked", 0, 4, new Chain("other", CHAIN.kinds())::block);

    loop.advance(60);
    assertThat(channel.snapshot().waiting())
        .startsWith("block 3 was rejected because its previous hash")
        .doesNotContain("has not arrived", "heap");

    deliver(CHAIN, 3);
    loop.advance(60);
    assertThat(channel.snapshot().waiting()).startsWith("block 4 has not arrived");
  }

  @Test
  void blockDoesNotResetTheBackoffOfASilentPeer() {
    gossip.peer("peer", 0, 7, CHAIN::block);
    gossip.isSilent = true;
    join(CHAIN, 0);
    gossip.follower().giveUp(1, 2);
    loop.advance(600);
    int before = gossip.lateResponses.size();
    while (gossip.lateResponses.size() == before) {
      loop.advance(1);
    }

    deliver(CHAIN, 1);
    loop.advance(25);
    gossip.follower().giveUp(2, 3);
    loop.advance(10);

    assertThat(gossip.lateResponses).hasSize(before + 1);
  }

  @Test
  void blockThatArrivesAfterTheTimeoutIsMadeDurableAndReported() {
    gossip.peer("peer", 0, 2, CHAIN::block);
    gossip.isSilent = true;
    join(CHAIN, 0);
    gossip.follower().giveUp(1, 2);
    loop.advance(12);

    gossip.lateResponses.getFirst().run();
    loop.advance(60);

    assertThat(ledger.height()).isEqualTo(2);
    assertThat(gossip.reportedHeight).isEqualTo(2);
  }

  @Test
  void ledgerNeitherSkipsNorWarnsNorAsksWhileALargeBlockArrives() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 0, 7, CHAIN::block);
    gossip.isSilent = true;
    gossip.responding.add(new PkiId(Bytes.utf8("peer")));
    ChannelLifecycle channel = join(CHAIN, 5);

    loop.advance(600);

    assertThat(ledger.height()).isEqualTo(2);
    assertThat(channel.snapshot().waiting()).isEmpty();
    assertThat(gossip.lateResponses).isEmpty();
  }

  @Test
  void leaderDoesNotAskAgainForABlockThatItsOrdererIsSending() {
    leadership = Leadership.STATIC;
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 5, 7, CHAIN::block);
    join(CHAIN, 5);

    for (int second = 0; second < 120; second++) {
      loop.advance(1);
      orderer.sendPart(100_000);
    }

    assertThat(orderer.requests).containsExactly(2L);
    assertThat(ledger.height()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"false, 10", "true, 32"})
  void blockThatTheNodeHasSeenButTheLedgerLacksIsFetchedAgain(boolean hasGap, long seconds) {
    join(CHAIN, 2);
    gossip.provenHeight = 4;
    gossip.peer("peer", 0, 4, CHAIN::block);
    if (hasGap) {
      deliver(CHAIN, 4);
    }

    loop.advance(seconds);

    assertThat(ledger.read(3)).contains(CHAIN.block(3));
  }

  @Test
  void leaderWithoutPeersFetchesALostBlockFromItsOrderer() {
    leadership = Leadership.STATIC;
    join(CHAIN, 0);
    gossip.provenHeight = 2;
    orderer.answer = CHAIN.block(1);

    loop.advance(10);

    assertThat(ledger.height()).isEqualTo(2);
  }

  @Test
  void closedLinkIsNoDenial() {
    ledger.store(CHAIN, 0, 1);
    gossip.peer("peer", 5, 7, CHAIN::block);
    gossip.fetchFailure = new IllegalStateException("the link has closed");
    join(CHAIN, 5);

    loop.advance(1_000);

    assertThat(ledger.height()).isEqualTo(2);
  }

  @Test
  void catchingUpAndBackfillingResumeAfterAnUnexpectedException() {
    ledger.store(CHAIN, 2);
    gossip.peer(
        "peer",
        0,
        6,
        number -> {
          throw new IllegalStateException("a bug");
        });
    join(CHAIN, 5);
    loop.advance(10);

    gossip.peer("peer", 0, 6, CHAIN::block);
    loop.advance(30);

    assertThat(gossip.served()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void responsesBeyondTheBudgetDoNotWaitForABusyLoop() {
    Chain chain = Chain.of("C" + ".".repeat(299));
    String padding = " " + "x".repeat(10_000);
    batchMemory = new BatchMemory(20_000);
    gossip.peer(
        "peer",
        0,
        300,
        number -> {
          gossip.isSilent = number > 85;
          return Bytes.utf8(chain.block(number).toUtf8() + (number > 85 ? padding : ""));
        });
    join(chain, 0);
    gossip.follower().giveUp(1, 300);
    loop.advance(8);
    assertThat(gossip.lateResponses).hasSize(8);

    gossip.lateResponses.forEach(Runnable::run);
    loop.advance(0);
    assertThat(ledger.height()).as("only the first response is kept").isEqualTo(86 + 11);

    gossip.lateResponses.getLast().run();
    loop.advance(0);
    assertThat(ledger.height()).as("the peer is asked again").isEqualTo(86 + 12);
  }
}
