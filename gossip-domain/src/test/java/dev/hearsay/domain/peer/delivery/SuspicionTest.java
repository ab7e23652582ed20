// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static dev.hearsay.domain.peer.delivery.DeliveryFixture.BAD;
import static dev.hearsay.domain.peer.delivery.DeliveryFixture.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.peer.delivery.DeliveryFixture.Request;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a stream asks the other orderers, and when it leaves an orderer that has not failed. */
class SuspicionTest {

  private static final int PART = 100_000;

  private final DeliveryFixture delivery = DeliveryFixture.staticLeader("one", "two", "three");

  /** A reason for suspicion, which is renewed every second. */
  enum Reason {
    UNANSWERED_PROBE,
    HEIGHT_OF_A_PEER,
    HEIGHT_OF_AN_ORDERER,
    QUIET_BFT_CHANNEL
  }

  private void suspect(Reason reason, int seconds) {
    everySecond(
        seconds,
        each -> {
          switch (reason) {
            case UNANSWERED_PROBE -> each.unanswered();
            case HEIGHT_OF_A_PEER -> each.statedHeight = -1;
            case HEIGHT_OF_AN_ORDERER -> each.reportedHeight = -1;
            case QUIET_BFT_CHANNEL ->
                each.orderers = new OrderingService("BFT", each.orderers.orderers());
          }
        });
  }

  private void everySecond(int seconds, Consumer<DeliveryFixture> action) {
    for (int second = 0; second < seconds; second++) {
      action.accept(delivery);
      delivery.pass(1);
    }
  }

  private boolean sendPart(Request request, int bytes) {
    return delivery.stream.receiving(request.delivery(), bytes, delivery.time.now());
  }

  private List<Long> headerDeliveries() {
    return delivery.headerRequests.stream().map(Request::delivery).toList();
  }

  // ---- asking

  @Test
  void quietChannelAloneIsNoReasonToAsk() {
    delivery.time.advance(Duration.ofHours(1));

    assertThat(delivery.headerRequests).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void suspicionCostsOneRequestToEachOtherOrdererAndNoSwitch(Reason reason) {
    suspect(reason, 3_600);

    assertThat(delivery.headerRequests)
        .hasSize(2)
        .allMatch(request -> request.first() == 1)
        .noneMatch(request -> request.orderer().equals(delivery.last().orderer()));
    assertThat(delivery.requests).hasSize(1);
    assertThat(delivery.cancelled).isEmpty();
  }

  @Test
  void peerThatIsAMomentAheadIsNoReasonToAsk() {
    for (int block = 0; block < 10; block++) {
      delivery.pass(60);
      delivery.statedHeight = delivery.height + 1;
      delivery.pass(9);
      delivery.receive(GOOD);
    }

    assertThat(delivery.headerRequests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"100000, 0", "1000, 2"})
  void nobodyIsAskedWhileALargeBlockArrivesUnlessItTrickles(int bytesPerSecond, int requests) {
    delivery.statedHeight = 2;

    everySecond(60, each -> sendPart(each.last(), bytesPerSecond));

    assertThat(delivery.headerRequests).hasSize(requests);
  }

  @Test
  void ordererThatFailedIsAskedAgainUntilTheSuspicionLapses() {
    suspect(Reason.UNANSWERED_PROBE, 2);
    Consumer<DeliveryFixture> refuse =
        each ->
            headerDeliveries()
                .forEach(number ->
                    each.stream.ended(number, DeliveryEnd.UNREACHABLE, "down", each.time.now()));

    everySecond(11, refuse);
    int asked = delivery.headerRequests.size();
    everySecond(600, refuse);

    assertThat(delivery.headerRequests).hasSizeGreaterThan(2).hasSize(asked);
    assertThat(delivery.stream.view().ends()).isEmpty();
  }

  @Test
  void requestsAreCanceledSoonAfterTheOrdererAnswersProbesAgain() {
    suspect(Reason.UNANSWERED_PROBE, 2);

    delivery.pass(6);

    assertThat(delivery.cancelled).hasSize(2).containsExactlyElementsOf(headerDeliveries());
  }

  @Test
  void onlyOrdererIsAskedOnAnotherStreamIfOthersReportMoreBlocks() {
    delivery.orderers = DeliveryFixture.orderers(delivery.last().orderer());
    suspect(Reason.UNANSWERED_PROBE, 60);
    assertThat(delivery.headerRequests).isEmpty();

    suspect(Reason.HEIGHT_OF_A_PEER, 12);
    delivery.header(0, GOOD);
    delivery.pass(13);

    assertThat(delivery.requests).hasSize(2);
    assertThat(delivery.stream.view().problem()).endsWith("the stream stalled at block 1");
    assertThat(delivery.stream.view().suspicions()).isZero();
  }

  @Test
  void requestsMayFinishUntilTheNextSuspicion() {
    suspect(Reason.QUIET_BFT_CHANNEL, 12);
    List<Long> requested = headerDeliveries();

    delivery.receive(GOOD);
    assertThat(delivery.cancelled).isEmpty();

    delivery.header(0, GOOD);
    delivery.time.advance(Duration.ofMinutes(5));
    assertThat(delivery.cancelled).containsExactlyElementsOf(requested);
    assertThat(delivery.headerRequests).extracting(Request::first).containsExactly(1L, 1L, 2L, 2L);
    assertThat(delivery.requests).hasSize(1);
  }

  @Test
  void stoppedStreamCancelsAllRequestsAndSendsNoMore() {
    suspect(Reason.QUIET_BFT_CHANNEL, 12);

    delivery.stream.stop();
    delivery.pass(60);

    assertThat(delivery.cancelled).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(delivery.requests).hasSize(1);
    assertThat(delivery.headerRequests).hasSize(2);
  }

  @Test
  void removedOrderersAreNoLongerAsked() {
    suspect(Reason.QUIET_BFT_CHANNEL, 12);

    delivery.orderers = DeliveryFixture.orderers(delivery.last().orderer());
    delivery.pass(60);

    assertThat(delivery.cancelled).hasSize(2).containsExactlyElementsOf(headerDeliveries());
  }

  // ---- proxies

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 10, 60, 600})
  void clientThatReportsOnlyLostConnectionsLeavesADeadProxy(int idleTimeout) {
    delivery.pass(idleTimeout);
    delivery.end(DeliveryEnd.CONNECTION_LOST);
    delivery.pass(idleTimeout - 1);

    delivery.header(0, GOOD);
    delivery.pass(10);

    assertThat(delivery.last().orderer()).isEqualTo(delivery.headerRequests.getFirst().orderer());
    assertThat(delivery.newCauses).as("warnings").isOne();
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 2"})
  void idleTimeoutsCostNoRequestIfTheClientHasCheckedItsOrderer(boolean hasChecked, int requests) {
    for (int connection = 0; connection < 10; connection++) {
      if (hasChecked) {
        delivery.probed(ProbeResult.ANSWERED);
      }
      delivery.pass(60);
      delivery.end(DeliveryEnd.CONNECTION_LOST);
    }

    assertThat(delivery.headerRequests).hasSize(requests);
    assertThat(delivery.cancelled).isEmpty();
  }

  @Test
  void onlyOrdererIsAProblemWhileItHangsBehindAProxy() {
    delivery.orderers = DeliveryFixture.orderers(delivery.last().orderer());
    delivery.probed(ProbeResult.CONNECTED_BUT_SILENT);

    suspect(Reason.HEIGHT_OF_A_PEER, 600);
    assertThat(delivery.stream.view().problem()).contains("the orderer does not answer");

    delivery.probed(ProbeResult.ANSWERED);
    delivery.pass(1);
    assertThat(delivery.stream.view().isConnected()).isTrue();
  }

  @Test
  void ordererThatHangsBehindAProxyIsNoProblemOnceAnotherOneIsWatched() {
    delivery.probed(ProbeResult.CONNECTED_BUT_SILENT);

    delivery.pass(4);
    assertThat(delivery.stream.view().isConnected()).isFalse();

    delivery.pass(2);
    assertThat(delivery.stream.view().isConnected()).isTrue();
  }

  @Test
  void streamIsCutOffOnlyUntilAnotherOrdererIsReached() {
    suspect(Reason.UNANSWERED_PROBE, 3);
    assertThat(delivery.stream.isCutOff(delivery.time.now())).isTrue();

    suspect(Reason.UNANSWERED_PROBE, 3);
    assertThat(delivery.stream.isCutOff(delivery.time.now())).isFalse();
  }

  // ---- whole blocks instead of headers, as from Fabric 2.5

  @Test
  void onlyOneLargeAnswerIsDownloadedAtATime() {
    suspect(Reason.HEIGHT_OF_A_PEER, 12);
    Request first = delivery.headerRequests.getFirst();
    Request second = delivery.headerRequests.getLast();

    sendPart(first, PART);
    sendPart(second, PART);
    everySecond(60, each -> sendPart(first, PART));
    assertThat(delivery.cancelled).containsExactly(second.delivery());
    assertThat(delivery.headerRequests).hasSize(2);

    delivery.pass(11);
    assertThat(delivery.headerRequests).as("after the first answer has stalled").hasSize(3);
  }

  @Test
  void largeAnswerIsCanceledOnceTheOwnOrdererHasBegunTheBlock() {
    suspect(Reason.UNANSWERED_PROBE, 2);
    Request asked = delivery.headerRequests.getFirst();
    assertThat(sendPart(asked, PART)).isFalse();

    assertThat(sendPart(delivery.last(), PART)).isTrue();
    sendPart(asked, PART);

    assertThat(delivery.cancelled).containsExactly(asked.delivery());
  }

  // ---- switching

  @ParameterizedTest
  @EnumSource
  void provenBlockCausesOneSwitchToItsWitnessAfterTheGracePeriod(Reason reason) {
    suspect(reason, 12);
    delivery.header(1, GOOD);

    delivery.pass(9);
    assertThat(delivery.requests).hasSize(1);
    delivery.pass(1);
    assertThat(delivery.stream.view().problem()).endsWith("other orderers have block 1");
    assertThat(delivery.last().orderer()).isEqualTo(delivery.headerRequests.get(1).orderer());

    delivery.pass(600);
    assertThat(delivery.stream.view().suspicions()).isOne();
    assertThat(delivery.newCauses).isOne();
  }

  @Test
  void ordererThatBeginsTheBlockWithinTheGracePeriodIsKept() {
    suspect(Reason.UNANSWERED_PROBE, 2);
    delivery.header(0, GOOD);
    delivery.pass(9);

    everySecond(60, each -> sendPart(each.last(), PART));
    delivery.receive(GOOD);
    delivery.pass(600);

    assertThat(delivery.requests).hasSize(1);
  }

  @Test
  void wrongHeaderProvesNothing() {
    suspect(Reason.QUIET_BFT_CHANNEL, 12);
    delivery.header(0, BAD);
    delivery.header(1, BAD);

    delivery.pass(600);

    assertThat(delivery.requests).hasSize(1);
  }

  @Test
  void blocksFromPeersAreProofWithoutAsking() {
    everySecond(19, each -> each.height++);
    assertThat(delivery.requests).hasSize(1);

    everySecond(2, each -> each.height++);

    assertThat(delivery.requests).hasSize(2);
    assertThat(delivery.headerRequests).isEmpty();
  }

  @Test
  void suspicionOutlastsConnectionsThatAProxyCloses() {
    delivery.reportedHeight = 50;

    for (int connection = 0; connection < 4; connection++) {
      delivery.pass(3);
      delivery.end(DeliveryEnd.CONNECTION_LOST);
    }

    assertThat(delivery.headerRequests).hasSize(2);
    assertThat(delivery.cancelled).isEmpty();
  }

  @Test
  void ordererWhoseBlocksWaitHereIsNotTakenForASilentOne() {
    delivery.statedHeight = 9;
    Now arrival = delivery.time.now();
    delivery.time.pause(Duration.ofMinutes(1));

    delivery.stream.received(1, GOOD, arrival, delivery.time.now());
    delivery.pass(2);

    assertThat(delivery.requests).hasSize(1);
    assertThat(delivery.headerRequests).isEmpty();
  }
}
