// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.pki.KeyType;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.testkit.contracts.OrdererRecorder.Ended;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the contract does not know: TLS, clocks, signatures, sizes, connections. */
class GrpcOrdererClientTest {

  private static final ChannelId CHANNEL = ChannelId.of(TestOrderers.CHANNEL);

  @TempDir private static Path folder;

  private final TestAuthority authority = new TestAuthority(folder, "authority");
  @AutoClose private final TestOrderers orderers = new TestOrderers(authority);
  private final OrdererRecorder recorder = new OrdererRecorder();

  private Ended endOf(GrpcOrdererClient client, Orderer orderer) {
    client.start(recorder);
    client.deliver(0, orderer, DeliverRequest.from(CHANNEL, 0, Content.HEADERS));
    client.deliver(1, orderer, DeliverRequest.from(CHANNEL, 0, Content.BLOCKS));
    Ended end = recorder.awaitEnd(1);
    assertThat(recorder.awaitEnd(0).cause()).as("on a shared connection").isEqualTo(end.cause());
    return end;
  }

  private void assertUnreachable(Orderer orderer, String reason) {
    Ended end = endOf(orderers.client(), orderer);
    assertThat(end.cause()).isEqualTo(DeliveryEnd.UNREACHABLE);
    assertThat(end.detail()).contains(reason);
  }

  @Test
  void ordererWithACertificateOfAnotherAuthorityIsNotAsked() {
    Orderer orderer = orderers.start().orderer();
    Bytes other = Bytes.utf8(new TestAuthority(folder, "other").rootPem());

    assertUnreachable(
        new Orderer(orderer.endpoint(), List.of(other)),
        "certificate was not issued by a CA that this node trusts");
  }

  @Test
  void ordererWithACertificateForAnotherHostIsNotAsked() {
    Orderer orderer = orderers.start(authority.issue("orderer", "orderer.example.com")).orderer();

    assertUnreachable(orderer, "No subject alternative names matching IP address 127.0.0.1");
  }

  @Test
  void ordererForWhichNoAuthorityIsKnownIsNotAsked() {
    Orderer orderer = orderers.start().orderer();

    assertUnreachable(new Orderer(orderer.endpoint(), List.of()), "tls_root_certs");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ML_DSA")
  @Tag("slow")
  void certificateOfAnOrdererMayHaveAnyKey(KeyType type) {
    TestOrderer orderer = orderers.start(authority.issue(type, "orderer", TestNodes.HOST));
    orderer.refuse(DeliveryEnd.FORBIDDEN);

    assertThat(endOf(orderers.client(), orderer.orderer()).cause())
        .isEqualTo(DeliveryEnd.FORBIDDEN);
  }

  @Test
  void malformedAddressIsNotAsked() {
    assertUnreachable(
        new Orderer(new Endpoint("no address"), orderers.tlsRoots()),
        "'no address' is not host:port");
  }

  @Test
  void whoeverAcceptsAConnectionButSaysNothingIsNotReached() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
      Orderer orderer =
          new Orderer(Endpoint.of(TestNodes.HOST, silent.getLocalPort()), orderers.tlsRoots());
      GrpcOrdererClient client =
          orderers.client(
              orderers.settings(Duration.ofMillis(50)),
              UnaryOperator.identity(),
              InstantSource.system());

      Ended end = endOf(client, orderer);
      // On a slow machine, a delivery can time out before it has connected.
      for (long next = 2; next < 100 && end.detail().equals("no connection within 50 ms"); next++) {
        client.deliver(next, orderer, DeliverRequest.from(CHANNEL, 0, Content.BLOCKS));
        end = recorder.awaitEnd(next);
      }

      assertThat(end.cause()).isEqualTo(DeliveryEnd.UNREACHABLE);
      assertThat(end.detail()).contains("TLS handshake timed out", "MTU");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-16, 16})
  void clockThatDiffersTooMuchIsNamedAsTheCause(int minutes) {
    InstantSource clock = () -> InstantSource.system().instant().plus(Duration.ofMinutes(minutes));

    Ended end =
        endOf(
            orderers.client(orderers.settings(), UnaryOperator.identity(), clock),
            orderers.start().orderer());

    assertThat(end.cause()).isEqualTo(DeliveryEnd.BAD_REQUEST);
    assertThat(end.detail())
        .contains("clock differs")
        .contains("15 minutes")
        .contains("TLS certificate");
  }

  @Test
  void ordererIsNotAskedIfTheKeyOfTheNodeCannotBeUsed() {
    UnaryOperator<Bytes> broken =
        payload -> {
          throw new SigningException("the module does not answer", new IOException("timeout"));
        };

    Ended end =
        endOf(
            orderers.client(orderers.settings(), broken, InstantSource.system()),
            orderers.start().orderer());

    assertThat(end).isEqualTo(new Ended(DeliveryEnd.UNREACHABLE, "the module does not answer"));
  }

  @Test
  void headersComeWithoutTheDataOfTheirBlocks() {
    TestOrderer orderer = orderers.start();
    orderer.order(10_000);
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);

    client.deliver(1, orderer.orderer(), DeliverRequest.from(CHANNEL, 0, Content.HEADERS));
    client.request(1, 1);

    assertThat(recorder.awaitBlocks(1, 1).getFirst().length()).isPositive().isLessThan(100);
  }

  @Test
  void blockAboveTheLimitEndsTheDelivery() {
    GrpcLimits.Sizes defaults = GrpcLimits.Sizes.DEFAULTS;
    GrpcOrdererClient client =
        orderers.client(
            orderers.settings(),
            UnaryOperator.identity(),
            InstantSource.system(),
            new GrpcLimits.Sizes(10_000, defaults.send(), 1, defaults.window()));
    TestOrderer orderer = orderers.start();
    orderer.sendWholeBlocks();
    orderer.order(10_000);

    Ended end = endOf(client, orderer.orderer());

    assertThat(end.cause()).isEqualTo(DeliveryEnd.BLOCK_TOO_LARGE);
    assertThat(end.detail()).contains("maximum receive size", "heap");
  }

  @Test
  void requestAboveTheLimitIsNotSent() {
    GrpcLimits.Sizes defaults = GrpcLimits.Sizes.DEFAULTS;
    GrpcOrdererClient client =
        orderers.client(
            orderers.settings(),
            UnaryOperator.identity(),
            InstantSource.system(),
            new GrpcLimits.Sizes(defaults.receive(), 10, 1, defaults.window()));
    TestOrderer orderer = orderers.start();
    orderer.refuse(DeliveryEnd.FORBIDDEN);

    assertThat(endOf(client, orderer.orderer()).detail()).contains("maximum send size");
    assertThat(orderer.acceptedConnections()).isZero();
  }

  @Test
  void unavailableOrdererMayBeAtItsLimitOnStreams() {
    TestOrderer orderer = orderers.start();
    orderer.refuse(DeliveryEnd.SERVICE_UNAVAILABLE);

    assertThat(endOf(orderers.client(), orderer.orderer()).detail())
        .contains("limit on streams", "General.Limits.Concurrency", "no Raft leader");
  }

  @Test
  void everyConnectionIsClosedWithItsDelivery() throws InterruptedException, TimeoutException {
    TestOrderer orderer = orderers.start();
    orderer.order(1);
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);
    for (int i = 0; i < 10; i++) {
      client.deliver(i, orderer.orderer(), DeliverRequest.from(CHANNEL, 0, Content.BLOCKS));
      client.request(i, 1);
      assertThat(recorder.awaitBlocks(i, 1)).hasSize(1);
    }
    for (int i = 0; i < 5; i++) {
      client.cancel(i);
    }

    orderer.refuse(DeliveryEnd.SERVICE_UNAVAILABLE);

    orderer.awaitNoConnections();
  }

  @Test
  void numberOfARunningDeliveryIsNotAccepted() {
    Orderer orderer = orderers.start().orderer();
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);
    DeliverRequest request = DeliverRequest.from(CHANNEL, 0, Content.BLOCKS);
    client.deliver(1, orderer, request);

    assertThatThrownBy(() -> client.deliver(1, orderer, request))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("delivery 1 is not new");
  }

  @Test
  void statusIsReportedAfterTheBlocksThatWereReadAhead() {
    TestOrderer orderer = orderers.start();
    long first = orderer.height();
    List<Bytes> blocks = List.of(orderer.order(10), orderer.order(10), orderer.order(10));
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);
    for (long delivery : List.of(1L, 2L)) {
      client.deliver(
          delivery, orderer.orderer(), DeliverRequest.from(CHANNEL, first, Content.BLOCKS));
      client.request(delivery, 1);
      recorder.awaitBlocks(delivery, 1);
    }
    client.request(2, 2);
    recorder.awaitBlocks(2, 2);
    orderer.refuse(DeliveryEnd.FORBIDDEN);
    recorder.awaitEnd(2);

    client.request(1, 2);

    assertThat(recorder.awaitBlocks(1, 2)).isEqualTo(blocks.subList(1, 3));
    assertThat(recorder.awaitEnd(1).cause()).isEqualTo(DeliveryEnd.FORBIDDEN);
  }

  @ParameterizedTest
  @CsvSource({"ACCEPTS_REQUESTS, 1", "CLOSES_STREAM, 10", "KEEPS_SENDING, 10"})
  @Tag("slow")
  void hundredBlocksInTenRangesShareAConnectionIfTheOrdererAllows(
      TestOrderer.AfterRange behavior, int connections)
      throws InterruptedException, TimeoutException {
    TestOrderer orderer = orderers.start();
    orderer.afterRange(behavior);
    List<Bytes> blocks = Stream.generate(() -> orderer.order(10)).limit(100).toList();
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);

    for (int first = 90; first >= 0; first -= 10) {
      client.deliver(
          first,
          orderer.orderer(),
          new DeliverRequest.Range(CHANNEL, first, first + 9, Content.BLOCKS));
      client.request(first, 10);
      assertThat(recorder.awaitBlocks(first, 10)).isEqualTo(blocks.subList(first, first + 10));
      client.cancel(first);
    }

    assertThat(orderer.acceptedConnections()).isEqualTo(connections);
    client.close();
    orderer.awaitNoConnections();
  }

  @Test
  @Tag("slow")
  void idleConnectionIsNotReusedWithOtherTlsRootsAndIsEventuallyClosed()
      throws InterruptedException, TimeoutException {
    TestOrderer orderer = orderers.start();
    orderer.order(10);
    DeliverRequest request = new DeliverRequest.Range(CHANNEL, 0, 0, Content.BLOCKS);
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);
    client.deliver(1, orderer.orderer(), request);
    client.request(1, 1);
    recorder.awaitBlocks(1, 1);
    assertThat(recorder.awaitEnd(1).cause()).isEqualTo(DeliveryEnd.SUCCESS);

    client.deliver(2, new Orderer(orderer.orderer().endpoint(), List.of()), request);

    assertThat(recorder.awaitEnd(2).cause()).isEqualTo(DeliveryEnd.UNREACHABLE);
    orderer.awaitNoConnections();
  }
}
