// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A call that shows whether an orderer can be reached on a connection.
 *
 * <p>It calls a method that does not exist. An orderer's gRPC server answers that with {@code
 * UNIMPLEMENTED} before Fabric's code runs, so the orderer neither logs nor counts the call. The
 * method belongs to the Deliver service, so that a proxy routes it to the orderer.
 */
final class OrdererProbe extends ClientCall.Listener<byte[]> {

  private static final MethodDescriptor<byte[], byte[]> PROBE =
      RawMethods.of("orderer.AtomicBroadcast/Probe", MethodType.UNARY);

  /** After this time, keepalive ends the deliveries from a paused orderer anyway. */
  private static final Duration LINGER = Duration.ofSeconds(80);

  private final Consumer<Status> onEnd;

  private OrdererProbe(Consumer<Status> onEnd) {
    this.onEnd = onEnd;
  }

  /** Sends the call on an open connection, whose owner notices the bytes of the answer. */
  static void send(ManagedChannel channel) {
    call(channel, CallOptions.DEFAULT, () -> {});
  }

  /**
   * Finds out whether Deliver calls reach the orderer. A proxy may answer a probe itself, but only
   * the orderer ends a Deliver call without requests successfully. It logs a line when it does.
   *
   * <p>An orderer at its limit on unauthenticated streams first sends a status message. gRPC
   * reports the end of the call only after that message has been read.
   */
  static void prove(ManagedChannel channel, Consumer<Boolean> result) {
    ClientCall<byte[], byte[]> call = channel.newCall(DeliverStream.DELIVER, CallOptions.DEFAULT);
    call.start(new OrdererProbe(status -> result.accept(status.isOk())), new Metadata());
    call.request(1);
    call.halfClose();
  }

  /**
   * Opens a channel, reports whether the orderer has answered on it in time, and closes it.
   *
   * <p>A late channel stays open for {@link #LINGER}. Otherwise, an orderer that was only paused
   * would log a failed TLS handshake for each attempt.
   */
  static void connect(ManagedChannel channel, Duration timeout, Consumer<Boolean> result) {
    call(
        channel,
        CallOptions.DEFAULT.withDeadlineAfter(timeout),
        () -> {
          // A channel is ready only once the server's HTTP/2 settings have arrived.
          ConnectivityState state = channel.getState(false);
          if (state == ConnectivityState.CONNECTING) {
            call(channel, CallOptions.DEFAULT.withDeadlineAfter(LINGER), channel::shutdownNow);
          } else {
            channel.shutdownNow();
          }
          result.accept(state == ConnectivityState.READY);
        });
  }

  private static void call(ManagedChannel channel, CallOptions options, Runnable onEnd) {
    ClientCall<byte[], byte[]> call = channel.newCall(PROBE, options);
    call.start(new OrdererProbe(status -> onEnd.run()), new Metadata());
    call.request(1);
    call.sendMessage(new byte[0]);
    call.halfClose();
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    onEnd.accept(status);
  }
}
