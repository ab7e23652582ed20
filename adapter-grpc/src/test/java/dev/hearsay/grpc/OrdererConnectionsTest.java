// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deliveries of headers share their connections. */
class OrdererConnectionsTest {

  private static final ChannelId CHANNEL = ChannelId.of(TestOrderers.CHANNEL);

  @TempDir private static Path folder;

  @AutoClose
  private final TestOrderers orderers = new TestOrderers(new TestAuthority(folder, "authority"));

  private final TestOrderer orderer = orderers.start();
  private final GrpcOrdererClient client = orderers.client();
  private final OrdererRecorder recorder = new OrdererRecorder();
  private long deliveries;

  @BeforeEach
  void start() {
    orderer.order(10);
    client.start(recorder);
  }

  private long watch(Orderer target, long block) {
    return ask(target, new DeliverRequest.Range(CHANNEL, block, block, Content.HEADERS));
  }

  private long ask(Orderer target, DeliverRequest request) {
    long delivery = deliveries++;
    client.deliver(delivery, target, request);
    client.request(delivery, 1);
    return delivery;
  }

  private long watch(long block) {
    return watch(orderer.orderer(), block);
  }

  /** Starts a delivery without an end, and waits until it has reached the orderer. */
  private long follow() {
    long delivery = deliveries++;
    client.deliver(delivery, orderer.orderer(), DeliverRequest.from(CHANNEL, 0, Content.HEADERS));
    client.request(delivery, 1);
    recorder.awaitBlocks(delivery, 1);
    return delivery;
  }

  private Bytes assertSucceeds(long delivery) {
    Bytes block = recorder.awaitBlocks(delivery, 1).getFirst();
    assertThat(recorder.awaitEnd(delivery).cause()).isEqualTo(DeliveryEnd.SUCCESS);
    return block;
  }

  @Test
  void concurrentAndSuccessiveWatchesShareAConnectionAndEndCleanly()
      throws InterruptedException, TimeoutException {
    for (int block = 1; block <= 5; block++) {
      List<Long> watches = List.of(watch(block), watch(block), watch(block));
      orderer.order(10);
      watches.forEach(this::assertSucceeds);
      watches.forEach(client::cancel);
      assertThat(orderer.awaitCompleted(3)).isTrue();
    }

    assertThat(orderer.acceptedConnections()).isOne();
    client.close();
    orderer.awaitNoConnections();
  }

  @Test
  void requestForTheNewestBlockLeavesNoConnectionOpen()
      throws InterruptedException, TimeoutException {
    assertSucceeds(ask(orderer.orderer(), new DeliverRequest.NewestHeader(CHANNEL)));

    assertThat(orderer.awaitCompleted(1)).isTrue();
    orderer.awaitNoConnections();
  }

  @Test
  void watchThatIsCanceledBeforeAnyAnswerLeavesNoConnectionOpen()
      throws InterruptedException, TimeoutException {
    long watch = watch(1);
    // The answer to this request shows that the connection has been established.
    assertSucceeds(ask(orderer.orderer(), new DeliverRequest.NewestHeader(CHANNEL)));

    client.cancel(watch);

    orderer.awaitNoConnections();
  }

  @Test
  void cancelingOneDeliveryLeavesTheOthersAlone() throws InterruptedException {
    long watch = watch(1);

    client.cancel(follow());

    assertThat(orderer.awaitCanceled()).isTrue();
    orderer.order(10);
    assertSucceeds(watch);
    assertSucceeds(watch(1));
    assertThat(orderer.acceptedConnections()).isOne();
  }

  @Test
  void onlyChannelsWithTheSameTlsRootsShareAConnection() {
    Bytes own = orderers.tlsRoots().getFirst();
    Bytes other = Bytes.utf8(new TestAuthority(folder, "other").rootPem());
    assertSucceeds(watch(trusting(own, other), 0));
    assertSucceeds(watch(trusting(other, own), 0));

    long distrustful = watch(trusting(other), 0);

    assertThat(recorder.awaitEnd(distrustful).detail()).contains("not issued by a CA");
    assertSucceeds(watch(trusting(own, other), 0));
    assertThat(orderer.acceptedConnections()).isOne();
  }

  private Orderer trusting(Bytes... roots) {
    return new Orderer(orderer.orderer().endpoint(), List.of(roots));
  }

  @Test
  void firstAttemptAfterAnOutageSucceeds() {
    long lost = follow();
    orderer.stop();
    assertThat(recorder.awaitEnd(lost).cause()).isEqualTo(DeliveryEnd.CONNECTION_LOST);
    for (int i = 0; i < 3; i++) {
      assertThat(recorder.awaitEnd(watch(0)).cause()).isNotEqualTo(DeliveryEnd.SUCCESS);
    }

    orderers.restart(orderer).order(10);

    assertSucceeds(watch(0));
  }

  @Test
  @Tag("slow")
  void deliveriesBeyondAProxysStreamLimitUseAnotherConnection() {
    for (int i = 0; i < OrdererConnections.MAX_STREAMS; i++) {
      follow();
    }

    assertSucceeds(watch(0));

    assertThat(orderer.acceptedConnections()).isEqualTo(2);
  }

  @Test
  void largeBlockArrivesWhileOtherDeliveriesAreNotRead() {
    orderer.sendWholeBlocks();
    orderer.order(300_000);
    Bytes large = orderer.order(4 << 20);
    for (int i = 0; i < 8; i++) {
      follow();
    }

    assertThat(assertSucceeds(watch(2))).isEqualTo(large);
    assertThat(orderer.acceptedConnections()).isOne();
  }

  @Test
  void unusedConnectionIsClosedAfterTheIdleTimeout() throws InterruptedException {
    try (GrpcTransports transports = new GrpcTransports(1)) {
      Duration minute = Duration.ofMinutes(1);
      ClientChannels channels =
          new ClientChannels(
              transports,
              HttpsProxy.at(""),
              minute,
              minute,
              minute,
              GrpcLimits.Sizes.DEFAULTS,
              new TransportSecurity.Plaintext());
      DeliverRequest request = DeliverRequest.from(CHANNEL, 0, Content.HEADERS);
      OrdererConnections.Connection connection =
          new OrdererConnections(channels, null, Duration.ZERO).acquire(orderer.orderer(), request);
      ManagedChannel channel = connection.channel();
      connection.onEstablished();
      connection.onAnswer(request);
      assertThat(channel.getState(false)).isNotEqualTo(ConnectivityState.SHUTDOWN);

      connection.release();

      assertThat(channel.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
