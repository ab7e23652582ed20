// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.DeliverCodec.Response;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC stream to an orderer, which serves one delivery at a time.
 *
 * <p>An orderer accepts another request after it has completed a range. A stream that has its own
 * connection is therefore reused, which saves the handshakes, and keeps the receive window, which
 * takes several round trips to grow. A stream on a shared connection is half-closed after its only
 * request, so the orderer ends it without logging an error.
 *
 * <p>A Fabric 2.5 orderer answers a request for a header with the whole block. Canceling a large
 * block costs about 250 KB of traffic, and the orderer logs a warning.
 *
 * <p>The connect timeout includes the DNS lookup, so a request that has not failed by then has a
 * connection on which the orderer has answered, unless it is reported as {@link
 * ProbeResult#CONNECTED_BUT_SILENT}.
 *
 * <p>Confined to its {@link #context}, which its deliveries share.
 */
final class DeliverStream extends ClientCall.Listener<byte[]> {

  static final MethodDescriptor<byte[], byte[]> DELIVER =
      RawMethods.of("orderer.AtomicBroadcast/Deliver", MethodType.BIDI_STREAMING);

  /** Short, because an idle stream keeps its share of the memory for receive windows. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);

  /** The delivery that is using a stream. */
  interface Reader {
    /** Returns a request for the block to which the next bytes belong. */
    DeliverRequest nextBlock();

    void onResponse(byte[] response);

    void onProgress(int bytes);

    void onProbed(ProbeResult finding);

    void onConnectTimeout(String reason);

    void onClose(Status status, boolean hasReachedOrderer);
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
  private final OrdererConnections.Connection connection;
  private final GrpcTransports transports;
  private final Pool pool;
  private final SynchronizationContext context;
  private final ClientCall<byte[], byte[]> call;

  private Future<?> timeout;
  private @Nullable Reader reader;
  private long sentNanos;

  /** Whether gRPC has opened the stream. On an existing connection, that involves no orderer. */
  private boolean isEstablished;

  /** On a slow link, this is true long before a block makes any reportable progress. */
  private boolean hasResponseBegun;

  private boolean isClosed;
  private volatile @Nullable DeliverRequest partialBlock;

  /** Whether the next response is the status that ends the previous range. */
  private boolean expectsSuccess;

  /** Starts connecting. Must be called in {@code context}. */
  DeliverStream(
      Orderer orderer,
      OrdererConnections.Connection connection,
      ClientChannels channels,
      Pool pool,
      SynchronizationContext context) {
    this.orderer = orderer;
    this.connection = connection;
    this.transports = channels.transports();
    this.pool = pool;
    this.context = context;
    this.call =
        connection
            .channel()
            .newCall(DELIVER, ProgressMeter.addTo(CallOptions.DEFAULT, this::onProgress));
    this.timeout =
        transports.schedule(channels.connectTimeout(), () -> context.execute(this::onTimeout));
    connection.onStarted(this);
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
    sentNanos = connection.onUse();
    readNext();
    call.sendMessage(request.toArray());
    if (connection.isShared()) {
      call.halfClose();
    }
  }

  void readNext() {
    call.request(1);
  }

  /**
   * Reads the status that follows the last block of a range. The stream then ends if its connection
   * is shared, and is otherwise offered to other deliveries.
   */
  void finishRange() {
    reader = null;
    expectsSuccess = true;
    readNext();
    timeout.cancel(false);
    timeout = transports.schedule(IDLE_TIMEOUT, () -> context.execute(this::onTimeout));
    if (!connection.isShared()) {
      pool.add(this);
    }
  }

  /** Cancels the stream and releases its connection, without notifying the reader. */
  void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    reader = null;
    pool.idle.remove(this);
    timeout.cancel(false);
    call.cancel("canceled by this node", null);
    connection.release(this);
  }

  private void fail(Status status) {
    Reader last = reader;
    boolean hasReachedOrderer = isEstablished && !connection.isOrdererSilent();
    if (last != null && !hasReachedOrderer) {
      connection.retire();
    }
    close();
    if (last != null) {
      last.onClose(status, hasReachedOrderer);
    }
  }

  private void onTimeout() {
    if (pool.idle.remove(this) || (connection.isShared() && reader == null)) {
      close();
    } else if (reader != null && !isEstablished) {
      connection.retire();
      reader.onConnectTimeout(connection.onConnectTimeout());
    } else if (reader != null && connection.isShared() && connection.heardNanos() < sentNanos) {
      connection.retire();
      reader.onConnectTimeout("no answer on an open connection");
    } else if (reader != null && !hasResponseBegun && connection.awaitsProof()) {
      reader.onProbed(ProbeResult.CONNECTED_BUT_SILENT);
    }
  }

  /** Returns the large block that has begun to arrive, if it is incomplete. Thread-safe. */
  Optional<DeliverRequest> partialBlock() {
    return Optional.ofNullable(partialBlock);
  }

  /** Passes a finding about the connection to the reader. Thread-safe. */
  void onProbed(ProbeResult finding) {
    context.execute(() -> {
      if (reader != null) {
        reader.onProbed(finding);
      }
    });
  }

  private void onProgress(int bytes) {
    context.execute(() -> {
      if (reader != null) {
        partialBlock = reader.nextBlock();
        reader.onProgress(bytes);
      }
    });
  }

  @Override
  public void onReady() {
    connection.onEstablished();
    context.execute(() -> isEstablished = true);
  }

  @Override
  public void onHeaders(Metadata headers) {
    context.execute(() -> hasResponseBegun = true);
  }

  @Override
  public void onMessage(byte[] response) {
    context.execute(() -> {
      partialBlock = null;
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
    context.execute(() -> fail(connection.explain(status)));
  }
}
