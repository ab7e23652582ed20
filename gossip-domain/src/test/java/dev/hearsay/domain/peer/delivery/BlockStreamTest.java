// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static dev.hearsay.domain.peer.delivery.DeliveryFixture.BAD;
import static dev.hearsay.domain.peer.delivery.DeliveryFixture.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliveryFixture.Request;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which orderer is asked when, and for which blocks. */
class BlockStreamTest {

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private static List<String> names(DeliveryFixture delivery) {
    return delivery.requests.stream().map(Request::orderer).toList();
  }

  // ---- blocks

  @Test
  void blocksAreAddedFromTheHeightOn() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.receive(GOOD);
    delivery.receive(GOOD);

    assertThat(delivery.height).isEqualTo(3);
    assertThat(delivery.last().first()).isEqualTo(1);
    assertThat(delivery.stream.view().blocks()).isEqualTo(2);
  }

  @Test
  void blockThatCameFromAnotherPeerIsNotAddedAgain() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.height = 3;

    delivery.receive(GOOD);
    delivery.receive(GOOD);
    assertThat(delivery.height).isEqualTo(3);

    delivery.receive(GOOD);
    assertThat(delivery.height).isEqualTo(4);
  }

  @Test
  void afterAFailureTheNextOrdererContinuesAtTheHeight() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    delivery.receive(GOOD);
    delivery.height = 5;

    delivery.end(DeliveryEnd.CONNECTION_LOST);

    assertThat(names(delivery)).containsExactlyInAnyOrder("one", "two");
    assertThat(delivery.last().first()).isEqualTo(5);
  }

  @Test
  void wrongBlockIsNotSkipped() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    delivery.receive(GOOD);
    long liar = delivery.last().delivery();

    delivery.receive(BAD);

    assertThat(delivery.cancelled).containsExactly(liar);
    assertThat(delivery.last().first()).isEqualTo(2);
    assertThat(names(delivery)).containsExactlyInAnyOrder("one", "two");
    assertThat(delivery.stream.view().ends()).isEqualTo(Map.of(DeliveryEnd.INVALID_BLOCK, 1L));
  }

  @Test
  void eventsOfAFormerDeliveryHaveNoEffect() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    long former = delivery.last().delivery();
    delivery.end(DeliveryEnd.CONNECTION_LOST);

    delivery.stream.received(former, GOOD, delivery.time.now(), delivery.time.now());
    delivery.stream.ended(former, DeliveryEnd.FORBIDDEN, "late", delivery.time.now());

    assertThat(delivery.height).isEqualTo(1);
    assertThat(delivery.requests).hasSize(2);
    assertThat(delivery.stream.receiving(former, 100_000, delivery.time.now())).isFalse();
  }

  @Test
  void smallBlocksDoNotEarnTheOrdererALargerWindow() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    for (int i = 0; i < 300; i++) {
      delivery.receive(GOOD);
    }

    assertThat(delivery.permitted).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"6, 1, 1", "5, 0, 1", "0, 0, 0"})
  void nextBlockIsRequestedOnlyWhileMemoryIsFree(long free, int whileStoring, int afterward) {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    Now now = delivery.time.now();
    delivery.maxFetchedBytes = free;
    delivery.permitted = 0;

    delivery.stream.received(delivery.last().delivery(), GOOD, now, now);
    assertThat(delivery.permitted).isEqualTo(whileStoring);
    delivery.stream.stored(now);
    assertThat(delivery.permitted).isEqualTo(afterward);
  }

  @Test
  void ordererThatMayNotSendIsNotLagging() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    delivery.maxFetchedBytes = 0;
    delivery.statedHeight = 100;
    delivery.receive(GOOD);

    delivery.time.advance(Duration.ofMinutes(2));

    assertThat(delivery.requests).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"5000, 3, 5000", "5000, 0, 1", "5, 3, 1"})
  void streamSeeksForwardIfGossipIsFarAheadButDoesNotKeepReconnecting(
      long height, int seconds, long first) {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.time.advance(Duration.ofSeconds(seconds));
    delivery.height = height;

    delivery.receive(GOOD);

    assertThat(delivery.last().first()).isEqualTo(first);
    assertThat(delivery.stream.view().ends()).isEmpty();
  }

  @Test
  void blockAfterAPauseIsNewAndSoAreThoseAfterIt() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.time.advance(Duration.ofSeconds(1));
    for (int i = 0; i < 3; i++) {
      delivery.receive(GOOD);
      delivery.time.advance(Duration.ofMillis(10));
    }
    assertThat(delivery.oldBlocks).isEqualTo(3);

    delivery.time.advance(Duration.ofMillis(100));
    delivery.receive(GOOD);
    delivery.receive(GOOD);

    assertThat(delivery.height).isEqualTo(6);
    assertThat(delivery.oldBlocks).isEqualTo(3);
  }

  @Test
  void blocksAreOldAlsoIfThoseBeforeThemHaveWaitedHere() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    Now arrival = delivery.time.now();
    long one = delivery.last().delivery();
    delivery.stream.received(one, GOOD, arrival, delivery.time.now());
    delivery.time.advance(Duration.ofMillis(500));
    delivery.stream.stored(delivery.time.now());

    delivery.stream.received(one, GOOD, arrival, delivery.time.now());
    delivery.stream.received(one, GOOD, delivery.time.now(), delivery.time.now());

    assertThat(delivery.oldBlocks).isEqualTo(3);
  }

  // ---- pauses

  @ParameterizedTest
  @EnumSource
  void whateverTheCauseAnotherOrdererIsAskedAtOnce(DeliveryEnd cause) {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two", "three");

    delivery.end(cause);
    delivery.end(cause);

    assertThat(names(delivery)).containsExactlyInAnyOrder("one", "two", "three");
    assertThat(delivery.last().at()).isZero();
  }

  @Test
  void pausesOfTheOnlyOrdererGrowToTheLongestOne() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");

    delivery.failFor(Duration.ofMinutes(10), DeliveryEnd.UNREACHABLE);

    List<Duration> times = delivery.requests.stream().map(Request::at).toList();
    assertThat(times.get(1)).isBetween(Duration.ofMillis(50), Duration.ofMillis(120));
    assertThat(times).hasSizeBetween(25, 50);
    for (int i = 1; i < times.size(); i++) {
      assertThat(times.get(i).minus(times.get(i - 1)))
          .isLessThanOrEqualTo(LONGEST_PAUSE.plusMillis(20));
    }
  }

  @Test
  void refusalIsNotRepeatedSoon() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");

    delivery.failFor(Duration.ofSeconds(14), DeliveryEnd.FORBIDDEN);

    assertThat(delivery.requests).hasSize(2);
    assertThat(delivery.newCauses).isEqualTo(2);
    delivery.failFor(Duration.ofSeconds(17), DeliveryEnd.FORBIDDEN);
    assertThat(delivery.requests).hasSize(4);
    assertThat(delivery.newCauses).isEqualTo(2);
  }

  @Test
  void ordererThatFailedIsAskedLast() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two", "three");
    String failed = delivery.last().orderer();
    delivery.end(DeliveryEnd.NOT_FOUND);
    delivery.receive(GOOD);
    delivery.time.advance(Duration.ofMinutes(1));

    delivery.end(DeliveryEnd.CONNECTION_LOST);

    assertThat(delivery.requests).hasSize(3);
    assertThat(delivery.last().orderer()).isNotEqualTo(failed);
  }

  // ---- connections that end while there are no blocks, for example because of a proxy

  /** Ends ten connections in a row, each of them some time after it began. */
  private static void endTen(DeliveryFixture delivery, Duration age) {
    for (int i = 0; i < 10; i++) {
      while (delivery.stream.view().orderer().isNone()) {
        delivery.time.advance(Duration.ofMillis(10));
      }
      delivery.time.advance(age);
      delivery.end(DeliveryEnd.CONNECTION_LOST);
    }
  }

  @Test
  void quietChannelWhoseConnectionsEndAgainAndAgainHasNoProblem() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    String first = delivery.last().orderer();
    for (int i = 1; i <= 100; i++) {
      delivery.time.advance(Duration.ofSeconds(50));

      delivery.end(DeliveryEnd.CONNECTION_LOST);

      assertThat(delivery.last().at()).isEqualTo(Duration.ofSeconds(50L * i));
      assertThat(delivery.stream.view().isConnected()).isTrue();
      assertThat(delivery.last().first()).as("no block is fetched again").isOne();
    }
    assertThat(delivery.height).isEqualTo(1);
    assertThat(names(delivery)).hasSize(101).containsOnly(first);
    assertThat(delivery.newCauses).isZero();
    assertThat(delivery.stream.view().ends()).isEmpty();

    delivery.receive(GOOD);
    assertThat(delivery.height).isEqualTo(2);
  }

  @Test
  void ordererThatEndsEachConnectionAtOnceHasFailed() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");

    endTen(delivery, Duration.ofSeconds(1));

    assertThat(delivery.stream.view().ends()).isEqualTo(Map.of(DeliveryEnd.CONNECTION_LOST, 10L));
  }

  @Test
  void ordererThatEndsTheConnectionInsteadOfSendingABlockHasFailed() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    delivery.time.advance(Duration.ofSeconds(20));
    delivery.statedHeight = 2;

    delivery.end(DeliveryEnd.CONNECTION_LOST);

    assertThat(names(delivery)).containsExactlyInAnyOrder("one", "two");
    assertThat(delivery.stream.view().ends()).isEqualTo(Map.of(DeliveryEnd.CONNECTION_LOST, 1L));
  }

  // ---- configurations

  @Test
  void ordererThatTheNewConfigurationRemovesIsLeftAtOnce() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.receive(GOOD);

    delivery.orderers = DeliveryFixture.orderers("two");
    delivery.receive(GOOD);

    assertThat(delivery.cancelled).containsExactly(1L);
    assertThat(names(delivery)).containsExactly("one", "two");
    assertThat(delivery.last().first()).isEqualTo(3);
    assertThat(delivery.stream.view().ends()).isEmpty();
  }

  @Test
  void ordererIsAuthenticatedAgainWhenItsTlsRootsChange() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    Endpoint endpoint = delivery.orderers.orderers().getFirst().endpoint();

    delivery.orderers =
        new OrderingService(
            delivery.orderers.consensusType(),
            List.of(new Orderer(endpoint, List.of(Bytes.utf8("another root")))));
    delivery.receive(GOOD);

    assertThat(delivery.cancelled).containsExactly(1L);
    assertThat(names(delivery)).containsExactly("one", "one");
    assertThat(delivery.stream.view().ends()).isEmpty();
  }

  @Test
  void formerOrdererTakesTheNodePastAConfigurationWhoseOrderersAreGone() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("current");
    delivery.orderers = DeliveryFixture.orderers("gone");
    delivery.receive(GOOD);

    delivery.end(DeliveryEnd.UNREACHABLE);
    delivery.receive(GOOD);
    delivery.orderers = DeliveryFixture.orderers("current");
    delivery.receive(GOOD);
    delivery.time.advance(Duration.ofMinutes(5));

    assertThat(names(delivery)).containsExactly("current", "gone", "current");
    assertThat(delivery.stream.view().orderer().host()).isEqualTo("current");
  }

  @Test
  void listedOrderersAreRetriedWhileAFormerOrdererServes() {
    DeliveryFixture delivery = fallenBackToRemoved();

    for (int i = 0; i < 7; i++) {
      delivery.receive(GOOD);
      delivery.time.advance(Duration.ofSeconds(5));
    }

    assertThat(names(delivery)).containsExactly("removed", "listed", "removed", "listed");
  }

  @Test
  void formerOrdererThatSentNothingGetsTwiceTheTimeAndIsNotCutOffInABlock() {
    DeliveryFixture delivery = fallenBackToRemoved();
    delivery.time.advance(Duration.ofSeconds(32));
    delivery.end(DeliveryEnd.UNREACHABLE);
    long former = delivery.last().delivery();

    delivery.time.advance(Duration.ofSeconds(58));
    assertThat(delivery.stream.receiving(former, 100_000, delivery.time.now())).isTrue();
    delivery.time.advance(Duration.ofSeconds(9));
    delivery.time.pause(Duration.ofSeconds(2));
    assertThat(delivery.last().delivery()).isEqualTo(former);
    assertThat(delivery.stream.receiving(former, 1, delivery.time.now())).isFalse();
    delivery.time.advance(Duration.ZERO);

    assertThat(delivery.last().orderer()).isEqualTo("listed");
  }

  @Test
  void formerOrdererIsRetriedAfterAFailure() {
    DeliveryFixture delivery = fallenBackToRemoved();

    delivery.failFor(Duration.ofMinutes(1), DeliveryEnd.UNREACHABLE);

    assertThat(names(delivery)).filteredOn("removed"::equals).hasSizeGreaterThan(3);
    assertThat(names(delivery)).filteredOn("listed"::equals).hasSizeGreaterThan(3);
  }

  @Test
  void formerOrdererIsForgottenOnceAListedOrdererIsReached() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("removed");
    delivery.orderers = DeliveryFixture.orderers("listed");
    delivery.receive(GOOD);
    delivery.time.advance(Duration.ofSeconds(5));

    delivery.failFor(Duration.ofMinutes(5), DeliveryEnd.UNREACHABLE);

    assertThat(names(delivery)).containsOnlyOnce("removed");
  }

  private static DeliveryFixture fallenBackToRemoved() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("removed");
    delivery.orderers = DeliveryFixture.orderers("listed");
    delivery.receive(GOOD);
    delivery.end(DeliveryEnd.UNREACHABLE);
    return delivery;
  }

  @Test
  void ordererThatIsRemovedAndAddedAgainHasNoFailureHistory() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.end(DeliveryEnd.FORBIDDEN);

    delivery.orderers = OrderingService.NONE;
    delivery.time.advance(Duration.ofSeconds(1));
    delivery.orderers = DeliveryFixture.orderers("one");
    delivery.time.advance(Duration.ofSeconds(1));

    assertThat(names(delivery)).containsExactly("one", "one");
  }

  @Test
  void ordererThatStaysInTheConfigurationGoesOn() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");

    delivery.orderers = DeliveryFixture.orderers("two", "one");
    delivery.receive(GOOD);

    assertThat(delivery.requests).hasSize(1);
  }

  @Test
  void ordererIsAskedOnceTheConfigurationNamesOne() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader();
    delivery.time.advance(Duration.ofMinutes(1));
    assertThat(delivery.stream.view().orderer()).isEqualTo(Endpoint.NONE);

    delivery.orderers = DeliveryFixture.orderers("one");
    delivery.time.advance(Duration.ofSeconds(1));

    assertThat(names(delivery)).containsExactly("one");
  }

  // ---- what operators see

  @Test
  void failureIsShownUntilAnOrdererIsReached() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.end(DeliveryEnd.UNREACHABLE);
    assertThat(delivery.stream.view().problem()).isEqualTo("one:7050: said so");

    delivery.time.advance(Duration.ofSeconds(1));
    assertThat(delivery.requests).hasSize(2);
    assertThat(delivery.stream.view().isConnected()).isFalse();
    delivery.time.advance(Duration.ofSeconds(5));

    assertThat(delivery.stream.view().isConnected()).isTrue();
    assertThat(delivery.stream.view().problem()).isEmpty();
  }

  @Test
  void validBlockEndsAFailure() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two");
    delivery.end(DeliveryEnd.UNREACHABLE);
    assertThat(delivery.stream.view().isConnected()).isFalse();

    delivery.receive(GOOD);

    assertThat(delivery.stream.view().isConnected()).isTrue();
  }

  @Test
  void channelWithoutOrderersIsAProblem() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader();

    assertThat(delivery.stream.view().isConnected()).isFalse();
    assertThat(delivery.stream.view().problem())
        .isEqualTo("the channel configuration lists no orderers");
  }

  // ---- giving up

  @Test
  void dynamicLeaderGivesUpAfterAnHourWithoutAnOrderer() {
    DeliveryFixture delivery = DeliveryFixture.dynamicLeader("one", "two");

    delivery.failFor(Duration.ofMinutes(59), DeliveryEnd.UNREACHABLE);
    assertThat(delivery.gaveUp).isFalse();
    delivery.failFor(Duration.ofMinutes(2), DeliveryEnd.UNREACHABLE);

    assertThat(delivery.gaveUp).isTrue();
  }

  @Test
  void dynamicLeaderGivesUpSoonIfOthersDoGetBlocks() {
    DeliveryFixture delivery = DeliveryFixture.dynamicLeader("one", "two");
    delivery.statedHeight = 2;

    delivery.failFor(Duration.ofSeconds(29), DeliveryEnd.SERVICE_UNAVAILABLE);
    assertThat(delivery.gaveUp).isFalse();
    delivery.failFor(Duration.ofSeconds(3), DeliveryEnd.SERVICE_UNAVAILABLE);

    assertThat(delivery.gaveUp).isTrue();
    int requests = delivery.requests.size();
    delivery.time.advance(Duration.ofHours(1));
    assertThat(delivery.requests).hasSize(requests);
  }

  @Test
  void dynamicLeaderGivesUpIfAllOrderersAreCutOffWhileOthersGetBlocks() {
    DeliveryFixture delivery = DeliveryFixture.dynamicLeader("one", "two");
    delivery.statedHeight = 2;

    delivery.time.advance(Duration.ofSeconds(61));
    assertThat(delivery.headerRequests).hasSize(1);
    assertThat(delivery.gaveUp).isFalse();
    delivery.time.advance(Duration.ofSeconds(31));

    assertThat(delivery.gaveUp).isTrue();
    assertThat(delivery.stream.view().orderer()).isEqualTo(Endpoint.NONE);
  }

  @Test
  void leaderOfAQuietChannelStays() {
    DeliveryFixture delivery = DeliveryFixture.dynamicLeader("one");

    delivery.time.advance(Duration.ofDays(1));

    assertThat(delivery.gaveUp).isFalse();
    assertThat(delivery.requests).hasSize(1);
  }

  @Test
  void staticLeaderNeverGivesUp() {
    DeliveryFixture delivery = DeliveryFixture.staticLeader("one");
    delivery.statedHeight = 2;

    delivery.failFor(Duration.ofHours(2), DeliveryEnd.UNREACHABLE);

    assertThat(delivery.gaveUp).isFalse();
    assertThat(delivery.last().at()).isGreaterThan(Duration.ofMinutes(119));
  }
}
