// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Endpoint;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a node answers the calls that Fabric's SDKs make to peers. */
@Timeout(300)
class ClientServicesTest {
  private static final String DELIVER = "protos.Deliver/Deliver";

  private record Scheduled(Duration delay, FutureTask<?> task) {}

  private record Call(ClientCall<byte[], byte[]> client, CompletableFuture<Status> status) {}

  private final TestNodes nodes = new TestNodes();
  private final BlockingQueue<Scheduled> scheduled = new LinkedBlockingQueue<>();
  private final List<String> callers = new CopyOnWriteArrayList<>();
  private final List<Runnable> cleanups = new ArrayList<>();

  @AfterEach
  void closeAll() {
    cleanups.forEach(Runnable::run);
    nodes.close();
  }

  /** Sends a request. The status is an error if the server sends any response message. */
  private Call call(Endpoint server, String method, int requestBytes) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.host(), server.port()).usePlaintext().build();
    cleanups.add(channel::shutdownNow);
    ClientCall<byte[], byte[]> call =
        channel.newCall(
            RawMethods.of(method, MethodDescriptor.MethodType.BIDI_STREAMING), CallOptions.DEFAULT);
    CompletableFuture<Status> result = new CompletableFuture<>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            result.completeExceptionally(new AssertionError("the server sent a response"));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(status);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(new byte[requestBytes]);
    return new Call(call, result);
  }

  private Endpoint serveWithManualTimer() throws IOException {
    ClientServices services =
        new ClientServices(
            (delay, action) -> {
              FutureTask<Boolean> task = new FutureTask<>(action, true);
              scheduled.add(new Scheduled(delay, task));
              return task;
            },
            callers::add);
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .fallbackHandlerRegistry(services)
            .build()
            .start();
    cleanups.add(server::shutdownNow);
    return Endpoint.of(TestNodes.HOST, server.getPort());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DELIVER,
        "protos.Deliver/DeliverFiltered",
        "protos.Deliver/DeliverWithPrivateData",
        "protos.Endorser/ProcessProposal",
        "discovery.Discovery/Discover",
        "gateway.Gateway/CommitStatus"
      })
  void nodeRefusesWithAnExplanationAndNoResponse(String method) {
    Status status = call(nodes.startedPlaintext().endpoint(), method, 10).status().join();

    assertThat(status.getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
    assertThat(status.getDescription()).endsWith("use a Fabric peer");
  }

  @Test
  void dialOfAServerWithOnlySuchServicesNamesTheMissingPingMethod() throws IOException {
    assertThat(nodes.failedDial(nodes.startedPlaintext(), serveWithManualTimer()))
        .startsWith("UNIMPLEMENTED: the server has no method gossip.Gossip/Ping");
  }

  @Test
  void requestIsNotRead() {
    GrpcLimits limits = GrpcLimits.DEFAULTS.withReceive(200_000);
    Endpoint node = nodes.startedPlaintext(settings -> settings.withLimits(limits)).endpoint();

    // Reading this request would fail with RESOURCE_EXHAUSTED.
    Status status = call(node, DELIVER, 1 << 20).status().join();

    assertThat(status.getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
  }

  @Test
  void onlyDeliverCallsArePacedAndReported() throws IOException, InterruptedException {
    Endpoint server = serveWithManualTimer();
    Call deliver = call(server, DELIVER, 10);
    Scheduled refusal = scheduled.take();

    call(server, "protos.Endorser/ProcessProposal", 10).status().join();
    assertThat(deliver.status()).isNotDone();
    refusal.task().run();

    assertThat(deliver.status().join().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
    assertThat(refusal.delay()).isEqualTo(ClientServices.DELIVER_PAUSE);
    assertThat(scheduled).isEmpty();
    assertThat(callers).containsExactly(InetAddress.getLoopbackAddress().getHostAddress());
  }

  @Test
  void canceledCallReleasesItsTimer() throws IOException, InterruptedException {
    Call deliver = call(serveWithManualTimer(), DELIVER, 10);
    FutureTask<?> refusal = scheduled.take().task();

    deliver.client().cancel("the client gives up", null);

    assertThatThrownBy(refusal::get).isInstanceOf(CancellationException.class);
  }
}
