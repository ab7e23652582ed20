// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Refuses calls to the services that a Fabric peer offers to client applications.
 *
 * <p>Every call fails with the same gRPC error and no response message. Fabric's SDKs try another
 * peer after a gRPC error, but treat a response as the peer's verdict (ADR 60). Requests are never
 * read, so a caller learns nothing about the node's channels, and can make the server buffer no
 * more than the connection's flow control window.
 *
 * <p>No response to {@code DeliverFiltered} satisfies the Node SDK ({@code fabric-network} 2.2.20).
 * After a gRPC error or the end of the stream, it never reopens the stream, so all transactions
 * after the first time out. If an error status or an empty block precedes the end, transactions
 * hang beyond the timeout, because the SDK fails to remove a discarded listener. After an error
 * status on an open stream, all transactions time out. A committed transaction that is marked as
 * not validated is reported as failed.
 */
final class ClientServices extends HandlerRegistry {

  /**
   * How long a Deliver call stays open before it fails. The Go and Node SDKs reconnect a failed
   * event stream without any delay of their own.
   */
  static final Duration DELIVER_PAUSE = Duration.ofMillis(250);

  private static final String DELIVER = "protos.Deliver";
  private static final Set<String> OTHERS =
      Set.of("protos.Endorser", "discovery.Discovery", "gateway.Gateway");

  private static final Status REFUSAL =
      Status.UNIMPLEMENTED.withDescription(
          "this is a gossip node, which does not serve client applications; use a Fabric peer");

  private final BiFunction<Duration, Runnable, Future<?>> scheduler;
  private final Consumer<String> onDeliver;

  /**
   * Creates the handlers.
   *
   * @param scheduler runs a task after a delay
   * @param onDeliver receives the remote host of each Deliver call
   */
  ClientServices(BiFunction<Duration, Runnable, Future<?>> scheduler, Consumer<String> onDeliver) {
    this.onDeliver = onDeliver;
    this.scheduler = scheduler;
  }

  @Override
  public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
      String method, @Nullable String authority) {
    String service = MethodDescriptor.extractFullServiceName(method);
    if (DELIVER.equals(service)) {
      return define(method, (call, headers) -> refuseAfterPause(call));
    }
    return service != null && OTHERS.contains(service)
        ? define(method, (call, headers) -> GossipGrpcService.reject(call, REFUSAL))
        : null;
  }

  private ServerCall.Listener<byte[]> refuseAfterPause(ServerCall<byte[], byte[]> call) {
    onDeliver.accept(TlsBinding.host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
    Future<?> refusal = scheduler.apply(DELIVER_PAUSE, () -> call.close(REFUSAL, new Metadata()));
    return new ServerCall.Listener<>() {
      @Override
      public void onCancel() {
        refusal.cancel(false);
      }
    };
  }

  private static ServerMethodDefinition<byte[], byte[]> define(
      String method, ServerCallHandler<byte[], byte[]> handler) {
    return ServerMethodDefinition.create(RawMethods.of(method, MethodType.UNKNOWN), handler);
  }
}
