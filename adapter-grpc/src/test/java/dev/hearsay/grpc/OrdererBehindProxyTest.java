// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.wire.tls.TestAuthority;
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
  private @Nullable Server proxy;

  @AfterEach
  void stopProxy() {
    if (proxy != null) {
      proxy.shutdownNow();
    }
  }

  /** Starts a delivery through a new proxy, and returns its call. */
  private ServerCall<byte[], byte[]> deliver(UnaryOperator<NettyServerBuilder> options)
      throws IOException, InterruptedException {
    Server started =
        options
            .apply(
                NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
            .sslContext(orderers.serverTls())
            .fallbackHandlerRegistry(new AnyMethod())
            .build()
            .start();
    proxy = started;
    GrpcOrdererClient client = orderers.client();
    client.start(recorder);
    client.deliver(
        1,
        new Orderer(Endpoint.of("127.0.0.1", started.getPort()), orderers.tlsRoots()),
        new DeliverRequest(ChannelId.of(TestOrderers.CHANNEL), 5, Content.BLOCKS));
    return nextCall("Deliver");
  }

  private ServerCall<byte[], byte[]> nextCall(String method) throws InterruptedException {
    ServerCall<byte[], byte[]> call =
        Objects.requireNonNull(calls.poll(20, TimeUnit.SECONDS), "no call of " + method);
    assertThat(call.getMethodDescriptor().getBareMethodName()).isEqualTo(method);
    return call;
  }

  @ParameterizedTest
  @CsvSource({"UNIMPLEMENTED, CONNECTION_LOST", "UNAVAILABLE, UNREACHABLE"})
  void idleStreamThatClosesHasReachedItsOrdererOnlyIfAProbeHas(Status.Code answer, DeliveryEnd end)
      throws IOException, InterruptedException {
    ServerCall<byte[], byte[]> delivery = deliver(options -> options);
    nextCall("Probe").close(answer.toStatus(), new Metadata());
    // The second probe shows that the client has read the first answer.
    nextCall("Probe");

    delivery.close(Status.UNAVAILABLE, new Metadata());

    assertThat(recorder.awaitEnd(1).cause()).isEqualTo(end);
  }

  @Test
  void probesContinueAfterTheProxyHasRefusedFurtherCallsOnTheConnection()
      throws IOException, InterruptedException {
    ServerCall<byte[], byte[]> delivery =
        deliver(options -> options.maxConnectionAge(1, TimeUnit.SECONDS));

    for (int probe = 0; probe < 2; probe++) {
      nextCall("Probe").close(Status.UNIMPLEMENTED, new Metadata());
    }

    assertThat(delivery.isCancelled()).isFalse();
  }

  private final class AnyMethod extends HandlerRegistry {
    @Override
    public ServerMethodDefinition<byte[], byte[]> lookupMethod(
        String name, @Nullable String authority) {
      return ServerMethodDefinition.create(
          RawMethods.of(name, MethodType.BIDI_STREAMING),
          (call, headers) -> {
            calls.add(call);
            return new ServerCall.Listener<>() {};
          });
    }
  }
}
