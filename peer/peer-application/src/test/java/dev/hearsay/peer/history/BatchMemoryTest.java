// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches 100 blocks of 100 KB on a node with the Helm chart's heap and five idle channels. */
class BatchMemoryTest extends ChannelFixture {
  private static final HeapLimits HEAP = new HeapLimits(256 << 20);
  private static final Chain CHAIN = Chain.of("C" + ".".repeat(99) + "C");

  @BeforeEach
  void limitMemory() {
    batchMemory = new BatchMemory(HEAP.batches());
    gossip.maxFetchedBytes = HEAP.fetchedBlocks();
    gossip.channels = 6;
  }

  private static Bytes block(long number, int bytes) {
    return Bytes.utf8(CHAIN.block(number).toUtf8() + " " + "x".repeat(bytes));
  }

  private ChannelLifecycle backfillFromOrdererTo(long first) {
    leadership = Leadership.STATIC;
    ChannelLifecycle channel = join(CHAIN, 100);
    while (ledger.first() > first) {
      long end = ledger.first();
      for (long number = orderer.requests.getLast(); number < end; number++) {
        orderer.send(block(number, 100_000));
      }
      loop.advance(0);
      assertThat(ledger.first()).isLessThan(end);
    }
    return channel;
  }

  private BatchMemory.Reservation otherChannel() {
    return batchMemory.reservationIn(new LoopScope(loop, fatal::add));
  }

  private void assertNothingIsReserved() {
    assertThat(otherChannel().renew()).isEqualTo(HEAP.batches() / 2);
  }

  @Test
  void backfillFromAnOrdererTakesSevenRoundTrips() {
    backfillFromOrdererTo(0);

    assertThat(orderer.requests).filteredOn(first -> first < 100).hasSizeLessThanOrEqualTo(7);
    assertNothingIsReserved();
  }

  @Test
  void catchUpFromAPeerTakesTwelveRoundTrips() {
    gossip.peer("peer", 0, 100, number -> block(number, 100_000));
    gossip.isSilent = true;
    join(CHAIN, 0);
    gossip.follower().giveUp(1, 100);
    loop.advance(8);

    for (int trip = 0; trip < 12; trip++) {
      gossip.lateResponses.forEach(Runnable::run);
      loop.advance(0);
    }

    assertThat(ledger.height()).isEqualTo(100);
    assertNothingIsReserved();
  }

  @Test
  void batchIsDroppedAtItsSecondUnexpectedlyLargeBlock() {
    backfillFromOrdererTo(90);
    long first = orderer.requests.getLast();

    orderer.send(block(first, 9_000_000));
    orderer.send(block(first + 1, 9_000_000));
    loop.advance(0);

    assertThat(orderer.requests).endsWith(first, ledger.first() - 1);
    assertNothingIsReserved();
  }

  @Test
  void leavingAChannelReleasesItsBatch() {
    await(backfillFromOrdererTo(90).leave());

    assertNothingIsReserved();
  }

  @Test
  void backfillFinishesWhileStuckChannelsHoldAllMemory() {
    Stream.generate(this::otherChannel).limit(60).forEach(BatchMemory.Reservation::renew);

    backfillFromOrdererTo(0);

    assertThat(orderer.requests).filteredOn(first -> first < 100).hasSize(100);
  }

  @Test
  void busyChannelsConvergeOnEqualSharesWithinTheLimit() {
    List<BatchMemory.Reservation> busy = Stream.generate(this::otherChannel).limit(6).toList();
    for (int round = 0; round < 10; round++) {
      assertThat(busy.stream().mapToLong(BatchMemory.Reservation::renew).sum())
          .isLessThan(HEAP.batches());
    }

    assertThat(busy).allMatch(channel -> channel.renew() > HEAP.batches() / 8);
  }
}
