// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.DeliverCodec.Response;
import dev.hearsay.wire.tls.FailureText;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A single delivery of blocks from an orderer. The delivery uses a dedicated connection, which is
 * closed when the delivery ends.
 *
 * <p>The call always reads one more response than the number of blocks requested, so that it
 * notices the orderer's final status even when no request is outstanding. If that extra response is
 * a block, the block is held here until it is requested. All state is confined to a {@link
 * SynchronizationContext}.
 */
final class DeliverCall {

  private static final MethodDescriptor<byte[], byte[]> DELIVER =
      RawMethods.of("orderer.AtomicBroadcast/Deliver", MethodType.BIDI_STREAMING);

  /** A listener for delivery events. Its methods are never called concurrently. */
  interface Events {

    void received(Bytes block);

    void receiving(int bytes);

    void tlsFailed(TlsFailure cause);

    /** Called exactly once as the last event, unless the delivery is canceled. */
    void ended(DeliveryEnd cause, String detail);
  }

  private final ClientChannels channels;
  private final @Nullable OrdererTls tls;
  private final Orderer orderer;
  private final DeliverRequest request;
  private final Supplier<Bytes> envelope;
  private final Events events;
  private final SynchronizationContext context = GrpcTransports.newSynchronizationContext();
  private long permitted;
  private @Nullable Bytes waiting;
  private @Nullable Connection connection;
  private boolean ended;

  /**
   * Creates a delivery without starting it.
   *
   * @param tls the TLS setup, or {@code null} for plaintext
   * @param envelope encodes and signs the request
   */
  DeliverCall(
      ClientChannels channels,
      @Nullable OrdererTls tls,
      Orderer orderer,
      DeliverRequest request,
      Supplier<Bytes> envelope,
      Events events) {
    this.channels = channels;
    this.tls = tls;
    this.orderer = orderer;
    this.request = request;
    this.envelope = envelope;
    this.events = events;
  }

  /**
   * Connects and sends the request. This happens on another thread, because signing can be slow.
   */
  void start() {
    try {
      channels.transports().blocking().execute(this::connect);
    } catch (RejectedExecutionException closed) {
      context.execute(() -> end(DeliveryEnd.UNREACHABLE, StatusText.of(GrpcTransports.CLOSED)));
    }
  }

  private void connect() {
    try {
      Bytes signed = envelope.get();
      ManagedChannel channel =
          channels.newChannel(orderer.endpoint(), tls == null ? null : tls.contextFor(orderer));
      context.execute(() -> call(channel, signed));
    } catch (RuntimeException e) {
      String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
      context.execute(() -> end(DeliveryEnd.UNREACHABLE, StatusText.oneLine(reason)));
    }
  }

  private void call(ManagedChannel channel, Bytes signed) {
    if (ended) {
      channel.shutdownNow();
      return;
    }
    Connection opened = new Connection(channel);
    connection = opened;
    opened.open(signed);
  }

  /** Allows the given number of additional blocks to be passed to the listener. */
  void request(int blocks) {
    context.execute(() -> {
      permitted += blocks;
      Bytes next = waiting;
      if (next != null && !ended) {
        waiting = null;
        report(next);
      }
    });
  }

  private void report(Bytes block) {
    permitted--;
    events.received(block);
    Connection open = connection;
    if (open != null) {
      open.call.request(1);
    }
  }

  /** Ends the delivery without notifying the listener. */
  void cancel() {
    context.execute(this::release);
  }

  private void end(DeliveryEnd cause, String detail) {
    if (!ended) {
      release();
      events.ended(cause, detail);
    }
  }

  private void release() {
    ended = true;
    waiting = null;
    disconnect();
  }

  private void disconnect() {
    Connection open = connection;
    connection = null;
    if (open != null) {
      open.timeout.cancel(false);
      open.channel.shutdownNow();
    }
  }

  private void onResponse(Decoded<Response> response) {
    if (ended) {
      return;
    }
    switch (response) {
      case Decoded.Value<Response>(Response.Block(Bytes block)) -> {
        if (permitted > 0) {
          report(block);
        } else {
          waiting = block;
        }
      }
      case Decoded.Value<Response>(Response.Status(int code)) ->
          end(OrdererStatus.end(code), OrdererStatus.explain(code, request));
      case Decoded.Failed<Response> failed -> end(DeliveryEnd.CONNECTION_LOST, failed.detail());
    }
  }

  /** The connection and its single call. */
  private final class Connection extends ClientCall.Listener<byte[]> {

    private final ManagedChannel channel;
    private final ClientCall<byte[], byte[]> call;
    private final Future<?> timeout;
    private boolean established;

    Connection(ManagedChannel channel) {
      this.channel = channel;
      this.call =
          channel.newCall(DELIVER, ProgressMeter.addTo(CallOptions.DEFAULT, this::onProgress));
      this.timeout =
          channels
              .transports()
              .schedule(channels.connectTimeout(), () -> context.execute(this::onTimeout));
    }

    void open(Bytes signed) {
      call.start(this, new Metadata());
      call.request(1);
      call.sendMessage(signed.toArray());
    }

    private void onTimeout() {
      if (!established) {
        end(
            DeliveryEnd.UNREACHABLE,
            "no connection within " + channels.connectTimeout().toMillis() + " ms");
      }
    }

    private void onProgress(int bytes) {
      context.execute(() -> {
        if (!ended) {
          events.receiving(bytes);
        }
      });
    }

    @Override
    public void onReady() {
      context.execute(() -> established = true);
    }

    @Override
    public void onMessage(byte[] response) {
      context.execute(() -> onResponse(DeliverCodec.decode(response)));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      context.execute(() -> onClose(status));
    }

    private void onClose(Status status) {
      if (ended) {
        return;
      }
      FailureText.tlsFailure(status.getCause()).ifPresent(events::tlsFailed);
      if (StatusText.isMessageTooLarge(status)) {
        end(DeliveryEnd.BLOCK_TOO_LARGE, StatusText.of(status));
      } else if (established) {
        end(
            DeliveryEnd.CONNECTION_LOST,
            status.isOk() ? "the orderer closed the stream" : StatusText.of(status));
      } else if (tls != null && tls.library().onFailure(status.getCause())) {
        disconnect();
        start(); // Retry with the other TLS library.
      } else {
        end(DeliveryEnd.UNREACHABLE, StatusText.of(status));
      }
    }
  }
}
