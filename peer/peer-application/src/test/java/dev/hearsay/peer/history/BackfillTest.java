// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.history.ChannelProgress.Task;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackfillTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C..C..C");

  /** Returns the chain's blocks, except that the signature of block 4 is damaged. */
  private static Bytes damaged(long number) {
    return number == 4 ? CHAIN.signed(4, 99) : CHAIN.block(number);
  }

  private void storeDamagedHistory() {
    ledger.store(CHAIN, 6);
    for (long number = 5; number >= 0; number--) {
      ledger.prepend(number, damaged(number));
    }
  }

  @Test
  void blocksOfFormerOrderersAreServedOnlyOnceTheirConfigurationIsKnown() {
    gossip.peer("peer", 2, 7, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 6);
    loop.advance(60);
    assertThat(ledger.first()).isEqualTo(2);
    assertThat(gossip.served()).containsExactly(4L, 5L, 6L);

    gossip.peer("peer", 0, 7, CHAIN::block);
    loop.advance(120);
    assertThat(gossip.served()).hasSize(7);
    assertThat(ledger.firstVerified()).isZero();
    assertThat(channel.backfill().remaining()).isZero();
    assertThat(gossip.rejections).isEmpty();
  }

  @Test
  void blockWithABadSignatureIsWithheldUntilItIsReplacedAndItsSupplierIsReported() {
    gossip.peer("liar", 0, 7, BackfillTest::damaged);
    ChannelLifecycle channel = join(CHAIN, 6);
    loop.advance(10);
    assertThat(gossip.served()).containsExactly(5L, 6L);
    assertThat(channel.backfill().remaining()).isPositive();
    assertThat(gossip.rejections)
        .first()
        .isEqualTo(
            new GossipEvent.Rejected(
                Rejection.BAD_BLOCK, "peer liar:7051", "backfilled block 4: wrong signature"));

    gossip.peer("honest", 0, 7, CHAIN::block);
    loop.advance(60);
    assertThat(ledger.read(4)).contains(CHAIN.block(4));
    assertThat(gossip.served()).hasSize(7);
  }

  @Test
  void auditResumesBetweenTwoConfigurations() {
    Chain chain = Chain.of("C.......C");
    gossip.peer("liar", 0, 9, number -> number == 2 ? chain.signed(2, 99) : chain.block(number));
    ChannelLifecycle first = join(chain, 8);
    loop.advance(10);
    await(first.detach());
    assertThat(ledger.firstVerified()).isEqualTo(3);

    gossip = newNode();
    gossip.peer("honest", 0, 9, chain::block);
    join(chain, 8);
    loop.advance(10);

    assertThat(ledger.read(2)).contains(chain.block(2));
    assertThat(gossip.served()).hasSize(9);
  }

  @Test
  void auditDoesNotResumeAboveAConfigurationThatDidNotTakeEffect() {
    Chain chain = Chain.of("C.......C");
    Bytes ignored = Bytes.utf8("main 2 C 1 2 0");
    gossip.peer(
        "liar",
        0,
        9,
        number -> number == 2 ? ignored : number == 5 ? chain.signed(5, 99) : chain.block(number));
    join(chain, 8);

    loop.advance(10);

    assertThat(gossip.served()).containsExactly(6L, 7L, 8L);
    assertThat(ledger.firstVerified()).isEqualTo(8);
  }

  @Test
  void blockOfAnotherChainIsNotStored() {
    gossip.peer("liar", 0, 7, new Chain("fork", CHAIN.kinds())::block);
    join(CHAIN, 6);

    loop.advance(10);

    assertThat(ledger.first()).isEqualTo(6);
    assertThat(gossip.rejections)
        .extracting(GossipEvent.Rejected::reason)
        .containsOnly(Rejection.WRONG_PREVIOUS_HASH);
  }

  @ParameterizedTest
  @CsvSource({"true, 7", "false, 2"})
  void storedHistoryIsAlwaysAuditedButRepairedOnlyIfBackfillIsOn(boolean backfills, int served) {
    store = backfills ? store : store.withoutBackfill();
    storeDamagedHistory();
    gossip.peer("honest", 0, 7, CHAIN::block);
    join(CHAIN, 6);

    loop.advance(10);

    assertThat(gossip.served()).hasSize(served);
    assertThat(gossip.rejections)
        .extracting(GossipEvent.Rejected::source)
        .containsExactly("the stored history of channel trade");
  }

  @Test
  void blockThatTheCryptoAdapterRefusesWithoutAReasonIsNotServed() {
    crypto.refusal = "";
    storeDamagedHistory();
    join(CHAIN, 6);

    loop.advance(10);

    assertThat(gossip.served()).containsExactly(5L, 6L);
  }

  @Test
  void auditThatWaitsForAnUnreadableBlockIsStillInProgress() {
    store = store.withoutBackfill();
    ledger.store(CHAIN, 6);
    for (long number = 5; number >= 0; number--) {
      ledger.prepend(number, CHAIN.block(number));
    }
    ledger.failsToRead = number -> number == 1;
    ChannelLifecycle channel = join(CHAIN, 6);

    loop.advance(10);
    assertThat(ledger.firstVerified()).isEqualTo(4);
    assertThat(channel.progress()).containsKey(Task.SIGNATURE_AUDIT);

    ledger.failsToRead = number -> false;
    loop.advance(10);
    assertThat(gossip.served()).hasSize(7);
    assertThat(channel.progress()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void auditIsSlowOnlyWhileTheDiskFails(boolean backfills) {
    store = backfills ? store : store.withoutBackfill();
    int last = 2_000;
    Chain chain = Chain.of("C" + ".".repeat(last - 1) + "C");
    ledger.store(chain, last);
    for (long number = last - 1L; number >= 0; number--) {
      ledger.prepend(number, chain.block(number));
    }
    AtomicInteger failures = new AtomicInteger();
    ledger.failsToRead = number -> number == last - 10 && failures.incrementAndGet() > 0;
    join(chain, last);
    loop.advance(10);
    assertThat(failures).hasValueBetween(1, 20);

    ledger.failsToRead = number -> false;
    loop.advance(3);

    assertThat(ledger.firstVerified()).isZero();
  }

  @Test
  void auditThatWaitsForARepairIsNotInProgressIfBackfillIsOff() {
    store = store.withoutBackfill();
    storeDamagedHistory();
    ChannelLifecycle channel = join(CHAIN, 6);

    loop.advance(10);

    assertThat(gossip.served()).containsExactly(5L, 6L);
    assertThat(channel.progress()).isEmpty();
  }

  @Test
  void historyIsNotServedIfTheCryptoAdapterHasNoVerifier() {
    crypto.hasVerifier = false;
    storeDamagedHistory();
    ChannelLifecycle channel = join(CHAIN, 6);

    loop.advance(10);

    assertThat(gossip.served()).containsExactly(6L);
    assertThat(channel.backfill().problem()).contains("no verifier");
  }

  @Test
  void stalledRepairNamesTheMethodThatStoredNothing() {
    ledger.replaces = false;
    storeDamagedHistory();
    gossip.peer("honest", 0, 7, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 6);

    loop.advance(10);

    assertThat(gossip.served()).containsExactly(5L, 6L);
    assertThat(channel.backfill().problem()).contains("BackfillableLedger.replace");
  }

  @Test
  void ordererIsNotLeftWhileALargeBlockArrives() {
    leadership = Leadership.STATIC;
    join(CHAIN, 6);

    for (int second = 0; second < 120; second++) {
      loop.advance(1);
      orderer.sendPart(100_000);
    }

    assertThat(orderer.requests).containsOnlyOnce(5L);
    orderer.send(CHAIN.block(5));
    loop.advance(0);
    assertThat(ledger.first()).isEqualTo(5);
  }

  @Test
  void shortTimeoutEndsTheRequestToASilentOrderer() {
    Duration second = Duration.ofSeconds(1);
    delivery = new DeliverySettings(second, second, second, Duration.ofHours(1), second);
    leadership = Leadership.STATIC;
    join(CHAIN, 6);
    assertThat(backfillTurns.availablePermits()).isZero();

    loop.advance(2);

    assertThat(backfillTurns.availablePermits()).isOne();
  }

  @Test
  void timeoutGrowsUntilALargeBlockArrivesWithoutProgressReports() {
    leadership = Leadership.STATIC;
    join(CHAIN, 6);

    int transferSeconds = 0;
    for (int second = 0; second < 900 && transferSeconds < 120; second++) {
      int requests = orderer.requests.size();
      loop.advance(1);
      transferSeconds = orderer.requests.size() == requests ? transferSeconds + 1 : 0;
    }
    orderer.send(CHAIN.block(5));
    loop.advance(0);

    assertThat(transferSeconds).isEqualTo(120);
    assertThat(ledger.first()).isEqualTo(5);
    assertThat(orderer.requests).filteredOn(first -> first == 5).hasSizeGreaterThan(1);
  }

  @Test
  void nextSourceIsAskedAsSoonAsALinkCloses() {
    leadership = Leadership.STATIC;
    gossip.peer("peer", 0, 7, CHAIN::block);
    gossip.fetchFailure = new IllegalStateException("the link has closed");

    join(CHAIN, 6);

    assertThat(orderer.requests).contains(5L);
  }

  @Test
  void frozenPeerDoesNotKeepOtherChannelsFromBackfilling() {
    gossip.peer(
        "peer",
        0,
        7,
        number -> {
          gossip.isSilent = number < 5;
          return Bytes.utf8(CHAIN.block(number).toUtf8() + " " + "x".repeat(2_000_000));
        });
    join(CHAIN, 6);
    gossip.responding.add(new PkiId(Bytes.utf8("peer")));
    loop.advance(5);
    assertThat(backfillTurns.availablePermits()).isZero();

    gossip.responding.clear();
    loop.advance(1);

    assertThat(backfillTurns.availablePermits()).isOne();
  }

  @Test
  void frozenOrdererDoesNotKeepOtherChannelsFromBackfilling() {
    leadership = Leadership.STATIC;
    join(CHAIN, 6);

    loop.advance(3);

    assertThat(backfillTurns.availablePermits()).isOne();
  }

  @Test
  void smallBlocksDoNotLetAnOrdererSendFurtherAhead() {
    Chain chain = Chain.of("C" + ".".repeat(340) + "C");
    leadership = Leadership.STATIC;
    join(chain, 341);

    while (ledger.first() > 0) {
      long end = ledger.first();
      for (long number = orderer.requests.getLast(); number < end; number++) {
        assertThat(orderer.permitted).isOne();
        orderer.send(chain.block(number));
        loop.advance(0);
      }
      assertThat(ledger.first()).isLessThan(end);
    }
  }

  @ParameterizedTest
  @CsvSource({"5, upper", "4, upper", "3, lower", "1, lower"})
  void peerThatSuppliedABlockIsBlamedEvenIfAnotherSuppliedItsNeighbors(long bad, String supplier) {
    Chain chain = Chain.of("C.....C");
    LongFunction<Bytes> blocks =
        number -> number == bad ? chain.signed(bad, 99) : chain.block(number);
    gossip.peer("upper", 4, 7, blocks);
    join(chain, 6);
    loop.advance(10);
    gossip.removePeer("upper");
    gossip.peer("lower", 0, 7, blocks);

    loop.advance(60);

    assertThat(gossip.rejections)
        .first()
        .isEqualTo(
            new GossipEvent.Rejected(
                Rejection.BAD_BLOCK,
                "peer " + supplier + ":7051",
                "backfilled block " + bad + ": wrong signature"));
  }

  @Test
  void progressCountsTheFetchedAndTheVerifiedBlocks() {
    gossip.peer("peer", 2, 7, CHAIN::block);
    ChannelLifecycle channel = join(CHAIN, 6);

    loop.advance(60);

    assertThat(channel.backfill().remaining()).isEqualTo(2);
    assertThat(channel.backfill().problem()).isNotEmpty();
    assertThat(channel.progress().get(Task.BACKFILL))
        .extracting(Reading::done, Reading::total)
        .containsExactly(5L, 7L);
    assertThat(channel.progress().get(Task.SIGNATURE_AUDIT))
        .extracting(Reading::done, Reading::total)
        .containsExactly(3L, 7L);
  }
}
