// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.common.Status.SERVICE_UNAVAILABLE;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy that terminates HTTP/2 accepts all calls, and the test decides how it answers them. */
@Tag("slow")
class OrdererBehindProxyTest {

  @TempDir private static Path folder;

  @AutoClose
  private final TestOrderers orderers = new TestOrderers(new TestAuthority(folder, "authority"));

  private final OrdererRecorder recorder = new OrdererRecorder();
  private final BlockingQueue<ServerCall<byte[], byte[]>> calls = new LinkedBlockingQueue<>();
  private final BlockingQueue<ProbeResult> findings = new LinkedBlockingQueue<>();
  private @Nullable Server proxy;

  @AfterEach
  void stopProxy() {
    if (proxy != null) {
      proxy.shutdownNow();
    }
  }

  /** Starts a delivery through a new proxy, and returns its call. */
  private ServerCall<byte[], byte[]> deliver(
      UnaryOperator<NettyServerBuilder> options, Status probeAnswer)
      throws IOException, InterruptedException {
    Server started =
        options
            .apply(
                NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
            .sslContext(orderers.serverTls())
            .fallbackHandlerRegistry(new AnyMethod(probeAnswer))
            .build()
            .start();
    proxy = started;
    GrpcOrdererClient client = orderers.client();
    client.start(new Findings());
    client.deliver(
        1,
        new Orderer(Endpoint.of("127.0.0.1", started.getPort()), orderers.tlsRoots()),
        DeliverRequest.from(ChannelId.of(TestOrderers.CHANNEL), 5, Content.BLOCKS));
    return nextCall();
  }

  private ServerCall<byte[], byte[]> nextCall() throws InterruptedException {
    return Objects.requireNonNull(calls.poll(20, TimeUnit.SECONDS), "no Deliver call");
  }

  /** A proxy that routes only Deliver calls answers the probes itself. */
  @ParameterizedTest
  @CsvSource({"OK, UNAVAILABLE, CONNECTION_LOST", "UNAVAILABLE, UNIMPLEMENTED, UNREACHABLE"})
  void idleStreamThatClosesHasReachedItsOrdererOnlyIfAnEmptyCallHas(
      Status.Code emptyCall, Status.Code probe, DeliveryEnd end)
      throws IOException, InterruptedException {
    ServerCall<byte[], byte[]> delivery = deliver(options -> options, probe.toStatus());

    nextCall().close(emptyCall.toStatus(), new Metadata());
    delivery.close(Status.UNAVAILABLE, new Metadata());

    assertThat(recorder.awaitEnd(1).cause()).isEqualTo(end);
  }

  @Test
  void quietConnectionIsReplacedOnceTheProxyRefusesFurtherCallsOnIt()
      throws IOException, InterruptedException {
    deliver(options -> options.maxConnectionAge(1, TimeUnit.SECONDS), Status.UNIMPLEMENTED);

    assertThat(recorder.awaitEnd(1).detail()).contains("went silent");
  }

  @Test
  void hungOrdererIsReportedAsMissedUntilItAnswers() throws IOException, InterruptedException {
    deliver(options -> options, Status.UNIMPLEMENTED);
    ServerCall<byte[], byte[]> emptyCall = nextCall();
    assertThat(findings.poll(20, TimeUnit.SECONDS)).isEqualTo(ProbeResult.CONNECTED_BUT_SILENT);

    emptyCall.close(Status.OK, new Metadata());

    assertThat(findings.poll(20, TimeUnit.SECONDS)).isEqualTo(ProbeResult.ANSWERED);
  }

  @Test
  void ordererThatHasNoStreamLeftForTheEmptyCallHasStillAnswered()
      throws IOException, InterruptedException {
    deliver(options -> options, Status.UNIMPLEMENTED);
    ServerCall<byte[], byte[]> emptyCall = nextCall();

    emptyCall.sendHeaders(new Metadata());
    emptyCall.sendMessage(
        DeliverResponse.newBuilder().setStatus(SERVICE_UNAVAILABLE).build().toByteArray());
    emptyCall.close(Status.OK, new Metadata());

    assertThat(findings.poll(20, TimeUnit.SECONDS)).isEqualTo(ProbeResult.ANSWERED);
  }

  private final class Findings implements OrdererListener {
    @Override
    public void probed(long delivery, ProbeResult finding) {
      findings.add(finding);
    }

    @Override
    public void received(long delivery, Bytes block) {
      recorder.received(delivery, block);
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      recorder.ended(delivery, cause, detail);
    }

    @Override
    public void receiving(long delivery, int bytes) {}

    @Override
    public void tlsFailed(long delivery, TlsFailure cause) {}
  }

  private final class AnyMethod extends HandlerRegistry {
    private final Status probeAnswer;

    AnyMethod(Status probeAnswer) {
      this.probeAnswer = probeAnswer;
    }

    @Override
    public ServerMethodDefinition<byte[], byte[]> lookupMethod(
        String name, @Nullable String authority) {
      return ServerMethodDefinition.create(
          RawMethods.of(name, MethodType.BIDI_STREAMING),
          (call, headers) -> {
            if (name.endsWith("/Deliver")) {
              calls.add(call);
            } else {
              call.close(probeAnswer, new Metadata());
            }
            return new ServerCall.Listener<>() {};
          });
    }
  }
}
