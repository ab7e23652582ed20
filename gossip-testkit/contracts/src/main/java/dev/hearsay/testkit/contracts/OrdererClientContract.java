// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link OrdererClient}: which blocks arrive, how many arrive, and how the end
 * of a delivery is reported.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class OrdererClientContract {

  /** The channel that the orderers serve. */
  protected static final ChannelId CHANNEL = ChannelId.of("contract");

  /** The statuses with which an orderer can end a delivery. */
  private static final List<DeliveryEnd> STATUSES =
      List.of(
          DeliveryEnd.SUCCESS,
          DeliveryEnd.BAD_REQUEST,
          DeliveryEnd.FORBIDDEN,
          DeliveryEnd.NOT_FOUND,
          DeliveryEnd.SERVICE_UNAVAILABLE,
          DeliveryEnd.OTHER_STATUS);

  /** The ID of an auxiliary delivery, distinct from the deliveries under test. */
  private static final long ANOTHER = 1_000;

  private static final int SMALL = 100;
  private static final int LARGE = 5 * 1024 * 1024;

  private OrdererRecorder recorder;
  private OrdererClient client;
  private OrdererStation station;

  /** Creates a client that has not been started yet. */
  protected abstract OrdererClient newClient();

  /** Starts an orderer. */
  protected abstract OrdererStation newStation();

  /** Returns an orderer address on which nothing is listening. */
  protected abstract Orderer nobody();

  /** Runs the next event in virtual time. Returns false if there is none. */
  protected boolean advance() {
    return false;
  }

  @BeforeEach
  void start() {
    client = newClient();
    recorder = new OrdererRecorder(this::advance);
    client.start(recorder);
    station = newStation();
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void blocksArriveInOrderStartingAtTheRequestedNumber() {
    order(2);
    long first = station.height();
    List<Bytes> blocks = order(20);

    deliver(1, first);
    client.request(1, 20);

    assertThat(recorder.awaitBlocks(1, 20)).isEqualTo(blocks);
  }

  @Test
  void onlyAsManyBlocksArriveAsWereRequested() {
    long first = station.height();
    List<Bytes> blocks = order(5);

    deliver(1, first);
    client.request(1, 1);
    client.request(1, 2);

    assertThat(recorder.awaitBlocks(1, 3)).isEqualTo(blocks.subList(0, 3));
    awaitAnotherDelivery();
    assertNoMoreReports(1);
    client.request(1, 2);
    assertThat(recorder.awaitBlocks(1, 2)).isEqualTo(blocks.subList(3, 5));
  }

  @Test
  void newBlocksArriveWhenTheyAreOrdered() {
    deliver(1, station.height());
    client.request(1, 10);

    for (int i = 0; i < 10; i++) {
      Bytes block = station.order(SMALL);
      assertThat(recorder.awaitBlocks(1, 1)).containsExactly(block);
    }
  }

  @Test
  @DisplayName("every block of a range is delivered, even if the blocks are requested late")
  void rangeIncludesItsLastBlock() {
    order(2);
    long first = station.height();
    List<Bytes> blocks = order(3);

    client.deliver(
        1, station.orderer(), new DeliverRequest.Range(CHANNEL, first, first + 2, Content.BLOCKS));
    awaitAnotherDelivery();

    for (Bytes block : blocks) {
      client.request(1, 1);
      assertThat(recorder.awaitBlocks(1, 1)).containsExactly(block);
    }
  }

  @Test
  @DisplayName("a request for the newest header delivers one block, and then ends")
  void newestHeaderIsOneBlock() {
    order(3);

    client.deliver(1, station.orderer(), new DeliverRequest.NewestHeader(CHANNEL));
    client.request(1, 2);

    recorder.awaitBlocks(1, 1);
    assertThat(recorder.awaitEnd(1).cause()).isEqualTo(DeliveryEnd.SUCCESS);
  }

  /** An orderer may send full blocks instead, so the content is not checked. */
  @Test
  @DisplayName("a delivery of headers reports each block, and does not affect a delivery of blocks")
  void headersAreDeliveredAlongsideBlocks() {
    long first = station.height();
    List<Bytes> blocks = order(3);

    client.deliver(1, station.orderer(), DeliverRequest.from(CHANNEL, first, Content.HEADERS));
    client.request(1, 3);
    assertThat(recorder.awaitBlocks(1, 3)).doesNotHaveDuplicates();

    deliver(2, first);
    client.request(2, 3);
    assertThat(recorder.awaitBlocks(2, 3)).isEqualTo(blocks);
  }

  @Test
  void largeBlockArrives() {
    long first = station.height();
    Bytes block = station.order(LARGE);

    deliver(1, first);
    client.request(1, 1);

    assertThat(recorder.awaitBlocks(1, 1)).containsExactly(block);
  }

  @Test
  void blockAboveTheOrderersHeightIsNotFound() {
    deliver(1, station.height() + 1);

    assertEnded(1, DeliveryEnd.NOT_FOUND);
  }

  @Test
  void unknownChannelIsNotFound() {
    client.deliver(
        1, station.orderer(), DeliverRequest.from(ChannelId.of("other"), 0, Content.BLOCKS));

    assertEnded(1, DeliveryEnd.NOT_FOUND);
  }

  @Test
  void everyStatusIsReportedEvenIfNoBlockWasRequested() {
    long delivery = 0;
    for (DeliveryEnd status : STATUSES) {
      OrdererStation refusing = newStation();
      refusing.refuse(status);

      delivery++;
      client.deliver(delivery, refusing.orderer(), DeliverRequest.from(CHANNEL, 0, Content.BLOCKS));

      assertEnded(delivery, status);
    }
  }

  @Test
  void statusEndsARunningDelivery() {
    deliverOneOfMany(1);

    station.refuse(DeliveryEnd.SERVICE_UNAVAILABLE);

    assertEnded(1, DeliveryEnd.SERVICE_UNAVAILABLE);
  }

  @Test
  void stoppedOrdererIsReportedAsDisconnectedAndThenUnreachable() {
    deliverOneOfMany(1);

    station.stop();

    assertEnded(1, DeliveryEnd.CONNECTION_LOST);
    deliver(2, station.height());
    assertEnded(2, DeliveryEnd.UNREACHABLE);
  }

  @Test
  void unusedAddressIsReportedAsUnreachable() {
    client.deliver(1, nobody(), DeliverRequest.from(CHANNEL, 0, Content.BLOCKS));

    assertEnded(1, DeliveryEnd.UNREACHABLE);
  }

  /** An endpoint comes from the channel configuration, which nobody has validated. */
  @Test
  @DisplayName("a malformed endpoint is reported as unreachable instead of throwing")
  void malformedEndpointIsReportedAsUnreachable() {
    deliverOneOfMany(1);
    Orderer malformed = new Orderer(new Endpoint("no endpoint"), station.orderer().tlsRoots());

    assertThatCode(
            () -> client.deliver(2, malformed, DeliverRequest.from(CHANNEL, 0, Content.BLOCKS)))
        .doesNotThrowAnyException();

    assertEnded(2, DeliveryEnd.UNREACHABLE);
  }

  @Test
  @DisplayName("an orderer's certificate must chain to the TLS roots that each request specifies")
  void ordererWithAnUntrustedCertificateIsUnreachable() throws IOException {
    assumeFalse(station.orderer().tlsRoots().isEmpty(), "the orderer has no TLS roots");
    deliverOneOfMany(1);
    Orderer untrusted = new Orderer(station.orderer().endpoint(), List.of(unrelatedRoot()));

    client.deliver(
        2, untrusted, DeliverRequest.from(CHANNEL, station.height() - 1, Content.BLOCKS));
    client.request(2, 1);

    assertEnded(2, DeliveryEnd.UNREACHABLE);
  }

  @Test
  @DisplayName("a delivery ends once, and later calls for it are ignored")
  void callsForAnEndedDeliveryAreIgnored() {
    deliver(1, station.height() + 1);
    assertEnded(1, DeliveryEnd.NOT_FOUND);

    assertThatCode(
            () -> {
              client.request(1, 1);
              client.cancel(1);
            })
        .doesNotThrowAnyException();

    awaitAnotherDelivery();
    assertNoMoreReports(1);
  }

  /** A node's channels often share an orderer. */
  @Test
  @DisplayName("a delivery continues when another one from the same orderer fails or is canceled")
  void deliveriesFromOneOrdererEndSeparately() {
    deliverOneOfMany(1);
    deliverOneOfMany(2);
    recorder.awaitBlocks(1, 1);

    client.cancel(2);
    deliver(3, station.height() + 1);
    assertEnded(3, DeliveryEnd.NOT_FOUND);

    Bytes block = station.order(SMALL);
    assertThat(recorder.awaitBlocks(1, 1)).containsExactly(block);
  }

  @Test
  void canceledDeliveryReportsNothingMore() {
    deliverOneOfMany(1);

    client.cancel(1);
    client.cancel(1);
    client.request(1, 1);
    awaitAnotherDelivery();

    assertNoMoreReports(1);
  }

  @Test
  void deliveryCanBeCanceledBeforeItStarts() {
    for (long delivery = 1; delivery <= 10; delivery++) {
      deliver(delivery, station.height());
      client.request(delivery, 1);
      client.cancel(delivery);
    }

    awaitAnotherDelivery();

    LongStream.rangeClosed(1, 10).forEach(this::assertNoMoreReports);
  }

  @Test
  void deliveriesDoNotDelayEachOther() {
    OrdererStation other = newStation();
    long first = station.height();
    station.order(LARGE);
    List<Bytes> blocks = order(3);

    deliver(1, first);
    deliver(2, first + 1);
    client.deliver(
        3, other.orderer(), DeliverRequest.from(CHANNEL, other.height(), Content.BLOCKS));
    client.request(2, 3);
    client.request(3, 1);
    Bytes others = other.order(SMALL);

    assertThat(recorder.awaitBlocks(2, 3)).isEqualTo(blocks);
    assertThat(recorder.awaitBlocks(3, 1)).containsExactly(others);
    assertNoMoreReports(1);
  }

  @Test
  @DisplayName("nothing is reported after close has returned")
  void nothingIsReportedAfterTheClientWasClosed() {
    deliverOneOfMany(1);

    client.close();
    client.close();
    client = newClient();
    client.start(recorder);
    awaitAnotherDelivery();
    station.stop();
    assertEnded(ANOTHER, DeliveryEnd.CONNECTION_LOST);

    assertNoMoreReports(1);
  }

  @Test
  @DisplayName("a delivery of blocks does not keep waiting on a connection that has gone silent")
  void waitingDeliveryOfBlocksLeavesASilentConnection() throws IOException {
    assertGetsPastFirewall(Content.BLOCKS, /* isWaiting= */ true);
  }

  @Test
  @DisplayName("a delivery of headers does not keep waiting on a connection that has gone silent")
  void waitingDeliveryOfHeadersLeavesASilentConnection() throws IOException {
    assertGetsPastFirewall(Content.HEADERS, /* isWaiting= */ true);
  }

  @Test
  @DisplayName("a new delivery does not rely on a kept connection that has gone silent")
  void newDeliveryLeavesASilentConnection() throws IOException {
    assertGetsPastFirewall(Content.HEADERS, /* isWaiting= */ false);
  }

  /**
   * A firewall forgets its connections. The client may end the deliveries that use them, but its
   * caller must get the next block on a later attempt, long before a keepalive would fail.
   */
  private void assertGetsPastFirewall(Content content, boolean isWaiting) throws IOException {
    Endpoint direct = station.orderer().endpoint();
    assumeTrue(
        Set.of("localhost", "127.0.0.1").contains(direct.host()),
        "the orderer must listen on localhost, so that a relay can be put in front of it");
    try (ForgetfulRelay firewall = new ForgetfulRelay(direct)) {
      Orderer orderer = new Orderer(firewall.endpoint(), station.orderer().tlsRoots());
      long first = station.height();
      station.order(SMALL);
      long delivery = 1;
      client.deliver(
          delivery,
          orderer,
          new DeliverRequest.Range(CHANNEL, first, isWaiting ? first + 1 : first, content));
      client.request(delivery, 2);
      recorder.awaitBlocks(delivery, 1);

      firewall.forgetConnections();
      station.order(SMALL);

      if (!isWaiting || !recorder.awaitBlockOrEnd(delivery)) {
        do {
          assertThat(++delivery).as("the number of attempts").isLessThan(4);
          client.deliver(
              delivery, orderer, new DeliverRequest.Range(CHANNEL, first + 1, first + 1, content));
          client.request(delivery, 1);
        } while (!recorder.awaitBlockOrEnd(delivery));
      }
    }
  }

  private static Bytes unrelatedRoot() throws IOException {
    Path directory = Files.createTempDirectory("orderer-contract");
    TlsAuthority authority = new TlsAuthority(directory, "unrelated");
    Files.delete(authority.root());
    Files.delete(directory);
    return authority.pem();
  }

  private List<Bytes> order(int blocks) {
    return IntStream.range(0, blocks).mapToObj(i -> station.order(SMALL + i)).toList();
  }

  private void deliver(long delivery, long first) {
    client.deliver(
        delivery, station.orderer(), DeliverRequest.from(CHANNEL, first, Content.BLOCKS));
  }

  /** Starts a delivery, requests several blocks, and waits for the first one. */
  private void deliverOneOfMany(long delivery) {
    deliver(delivery, station.height());
    client.request(delivery, 5);
    Bytes block = station.order(SMALL);
    assertThat(recorder.awaitBlocks(delivery, 1)).containsExactly(block);
  }

  /**
   * Waits for a new block on a separate delivery. By then, the client and the orderer have finished
   * all earlier work, so a test can check that something did not happen.
   */
  private void awaitAnotherDelivery() {
    deliverOneOfMany(ANOTHER);
  }

  private void assertEnded(long delivery, DeliveryEnd cause) {
    OrdererRecorder.Ended ended = recorder.awaitEnd(delivery);
    assertThat(ended.cause()).isEqualTo(cause);
    assertThat(ended.detail()).isNotBlank().doesNotContain("\n");
  }

  private void assertNoMoreReports(long delivery) {
    assertThat(recorder.hasNoMore(delivery))
        .withFailMessage("delivery %s reported an unexpected block or end", delivery)
        .isTrue();
  }
}
