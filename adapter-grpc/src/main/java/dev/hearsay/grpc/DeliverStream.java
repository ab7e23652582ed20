// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.DeliverCodec.Response;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an orderer with a single gRPC stream, which serves one delivery at a time. An
 * orderer accepts another request after it has completed a range. Reusing the stream saves the
 * handshakes, and keeps the receive window, which takes several round trips to grow.
 *
 * <p>Confined to its {@link #context}, which its deliveries share.
 */
final class DeliverStream extends ClientCall.Listener<byte[]> {

  private static final MethodDescriptor<byte[], byte[]> DELIVER =
      RawMethods.of("orderer.AtomicBroadcast/Deliver", MethodType.BIDI_STREAMING);

  /** Short, because an idle stream keeps its share of the memory for receive windows. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);

  /** The delivery that is using a stream. */
  interface Reader {
    void onResponse(byte[] response);

    void onProgress(int bytes);

    void onConnectTimeout();

    void onClose(Status status, boolean wasEstablished);
  }

  /**
   * The idle streams of a client. There are at most as many as there were concurrent deliveries
   * from each orderer. Thread-safe.
   */
  static final class Pool {
    private final Queue<DeliverStream> idle = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    /** Removes a stream that has the orderer's endpoint and TLS roots, if there is one. */
    @Nullable DeliverStream take(Orderer orderer) {
      for (DeliverStream stream : List.copyOf(idle)) {
        if (stream.orderer.equals(orderer) && idle.remove(stream)) {
          return stream;
        }
      }
      return null;
    }

    private void add(DeliverStream stream) {
      idle.add(stream);
      if (isClosed) {
        close();
      }
    }

    void close() {
      isClosed = true;
      idle.forEach(stream -> stream.context.execute(stream::close));
    }
  }

  private final Orderer orderer;
  private final ManagedChannel channel;
  private final GrpcTransports transports;
  private final Pool pool;
  private final SynchronizationContext context;
  private final ClientCall<byte[], byte[]> call;

  private Future<?> timeout;
  private @Nullable Reader reader;
  private boolean isEstablished;
  private boolean isClosed;

  /** Whether the next response is the status that ends the previous range. */
  private boolean expectsSuccess;

  /** Starts connecting. Must be called in {@code context}. */
  DeliverStream(
      Orderer orderer,
      ManagedChannel channel,
      ClientChannels channels,
      Pool pool,
      SynchronizationContext context) {
    this.orderer = orderer;
    this.channel = channel;
    this.transports = channels.transports();
    this.pool = pool;
    this.context = context;
    this.call =
        channel.newCall(DELIVER, ProgressMeter.addTo(CallOptions.DEFAULT, this::onProgress));
    this.timeout =
        transports.schedule(channels.connectTimeout(), () -> context.execute(this::onTimeout));
    call.start(this, new Metadata());
  }

  /** Returns the context to which this stream is confined. Thread-safe. */
  SynchronizationContext context() {
    return context;
  }

  /** Sends a request, and reads its first response. */
  void send(Bytes request, Reader next) {
    if (isClosed) {
      next.onClose(Status.UNAVAILABLE, isEstablished);
      return;
    }
    reader = next;
    readNext();
    call.sendMessage(request.toArray());
  }

  void readNext() {
    call.request(1);
  }

  /** Offers this stream to other deliveries, once the last block of a range has been read. */
  void recycle() {
    reader = null;
    expectsSuccess = true;
    readNext();
    timeout.cancel(false);
    timeout = transports.schedule(IDLE_TIMEOUT, () -> context.execute(this::onTimeout));
    pool.add(this);
  }

  /** Closes the connection without notifying the reader. */
  void close() {
    isClosed = true;
    reader = null;
    pool.idle.remove(this);
    timeout.cancel(false);
    channel.shutdownNow();
  }

  private void fail(Status status) {
    Reader last = reader;
    close();
    if (last != null) {
      last.onClose(status, isEstablished);
    }
  }

  private void onTimeout() {
    if (pool.idle.remove(this)) {
      close();
    } else if (!isEstablished && reader != null) {
      reader.onConnectTimeout();
    }
  }

  private void onProgress(int bytes) {
    context.execute(() -> {
      if (reader != null) {
        reader.onProgress(bytes);
      }
    });
  }

  @Override
  public void onReady() {
    context.execute(() -> isEstablished = true);
  }

  @Override
  public void onMessage(byte[] response) {
    context.execute(() -> {
      if (expectsSuccess) {
        expectsSuccess = false;
        if (!isSuccess(response)) {
          fail(Status.UNAVAILABLE);
        }
      } else if (reader != null) {
        reader.onResponse(response);
      }
    });
  }

  private static boolean isSuccess(byte[] response) {
    return DeliverCodec.decode(response)
            instanceof Decoded.Value<Response>(Response.Status(int code))
        && OrdererStatus.end(code) == DeliveryEnd.SUCCESS;
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    context.execute(() -> fail(status));
  }
}
