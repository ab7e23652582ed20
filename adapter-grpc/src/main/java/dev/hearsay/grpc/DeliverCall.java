// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.pki.FailureText;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.DeliverCodec.Response;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A single delivery of blocks from an orderer. The delivery has a {@link DeliverStream} to itself.
 * It lets the stream finish after the last block of its range, and closes the stream in any other
 * case.
 *
 * <p>The call reads ahead of the requests until it holds {@value #READ_AHEAD_BYTES} bytes, so a
 * caller can request one block at a time without waiting for the network. The orderer's final
 * status is reported after the blocks that precede it. All state is confined to a {@link
 * SynchronizationContext}.
 */
final class DeliverCall implements DeliverStream.Reader {

  private static final int READ_AHEAD_BYTES = 256 * 1_024;
  private static final int OVERHEAD_BYTES = 128;

  private final long delivery;
  private final ClientChannels channels;
  private final DeliverStream.Pool pool;
  private final OrdererConnections connections;
  private final Orderer orderer;
  private final DeliverRequest request;
  private final Supplier<Bytes> envelope;
  private final GuardedListener<OrdererListener> listener;
  private final Runnable onEnd;
  private final SynchronizationContext context;
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The number of blocks that have arrived. */
  private long arrived;

  private long permitted;
  private long waitingBytes;

  /** Whether a response is awaited. The stream reads the first response without being asked. */
  private boolean isReading = true;

  /** Ends the delivery once the waiting blocks have been reported. */
  private @Nullable Runnable finish;

  private @Nullable DeliverStream stream;

  /** Runs whenever the orderer has sent a response, or a part of one. */
  private volatile Runnable onAnswer = () -> {};

  /** Whether the stream was idle and has not responded since, so the orderer may have closed it. */
  private boolean mayBeStale;

  private boolean ended;

  /** A block that has not been requested yet, and the memory that its response occupies. */
  private record Waiting(Bytes block, long bytes) {}

  /**
   * Creates a delivery without starting it.
   *
   * @param envelope encodes and signs the request
   * @param onEnd runs once, before the end is reported, unless the delivery is canceled
   */
  DeliverCall(
      long delivery,
      OrdererConnections connections,
      DeliverStream.Pool pool,
      Orderer orderer,
      DeliverRequest request,
      Supplier<Bytes> envelope,
      GuardedListener<OrdererListener> listener,
      Runnable onEnd) {
    this.delivery = delivery;
    this.channels = connections.channels();
    this.connections = connections;
    this.orderer = orderer;
    this.request = request;
    this.envelope = envelope;
    this.listener = listener;
    this.onEnd = onEnd;
    this.pool = pool;
    this.stream = request.content() == Content.BLOCKS ? pool.take(orderer) : null;
    this.mayBeStale = stream != null;
    this.context = stream == null ? GrpcTransports.newSynchronizationContext() : stream.context();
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
      if (mayBeStale) {
        context.execute(() -> send(signed));
        return;
      }
      OrdererConnections.Connection connection = connections.acquire(orderer, request);
      context.execute(() -> call(connection, signed));
    } catch (RuntimeException e) {
      String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
      context.execute(() -> end(DeliveryEnd.UNREACHABLE, StatusText.oneLine(reason)));
    }
  }

  private void call(OrdererConnections.Connection connection, Bytes signed) {
    if (ended) {
      connection.release();
      return;
    }
    onAnswer = () -> connection.onAnswer(request);
    stream = new DeliverStream(orderer, connection, channels, pool, context);
    send(signed);
  }

  private void send(Bytes signed) {
    if (stream != null) {
      stream.send(signed, this);
    }
  }

  /** Allows the given number of additional blocks to be passed to the listener. */
  void request(int blocks) {
    context.execute(() -> {
      permitted += blocks;
      proceed();
    });
  }

  private void proceed() {
    for (; permitted > 0 && !waiting.isEmpty(); permitted--) {
      Waiting next = waiting.remove();
      waitingBytes -= next.bytes();
      listener.report(target -> target.received(delivery, next.block()));
    }
    if (finish != null && waiting.isEmpty()) {
      finish.run();
    } else if (finish == null && stream != null && !isReading && waitingBytes < READ_AHEAD_BYTES) {
      isReading = true;
      stream.readNext();
    }
  }

  private void endAfterBlocks(DeliveryEnd cause, String detail) {
    finish = () -> end(cause, detail);
    proceed();
  }

  /** Ends the delivery without notifying the listener. */
  void cancel() {
    context.execute(this::release);
  }

  private void end(DeliveryEnd cause, String detail) {
    if (!ended) {
      release();
      onEnd.run();
      listener.report(target -> target.ended(delivery, cause, detail));
    }
  }

  private void release() {
    ended = true;
    waiting.clear();
    if (stream != null) {
      stream.close();
      stream = null;
    }
  }

  @Override
  public void onResponse(byte[] response) {
    onAnswer.run();
    mayBeStale = false;
    isReading = false;
    switch (DeliverCodec.decode(response)) {
      case Decoded.Value<Response>(Response.Block(Bytes block)) -> {
        Waiting next = new Waiting(block, (long) response.length + OVERHEAD_BYTES);
        waiting.add(next);
        waitingBytes += next.bytes();
        arrived++;
        if (request.endsAfter(arrived)) {
          Objects.requireNonNull(stream).finishRange();
          stream = null;
          endAfterBlocks(DeliveryEnd.SUCCESS, "the orderer has sent the requested blocks");
        } else {
          proceed();
        }
      }
      case Decoded.Value<Response>(Response.Status(int code)) ->
          endAfterBlocks(OrdererStatus.end(code), OrdererStatus.explain(code, request));
      case Decoded.Failed<Response> failed ->
          endAfterBlocks(DeliveryEnd.CONNECTION_LOST, failed.detail());
    }
  }

  @Override
  public DeliverRequest nextBlock() {
    return request.after(arrived);
  }

  @Override
  public void onProgress(int bytes) {
    onAnswer.run();
    listener.report(target -> target.receiving(delivery, bytes));
  }

  @Override
  public void onProbed(ProbeResult finding) {
    listener.report(target -> target.probed(delivery, finding));
  }

  @Override
  public void onConnectTimeout(String reason) {
    end(DeliveryEnd.UNREACHABLE, reason);
  }

  @Override
  public void onClose(Status status, boolean hasReachedOrderer) {
    stream = null;
    if (finish != null) {
      return;
    }
    FailureText.tlsFailure(status.getCause())
        .ifPresent(cause -> listener.report(target -> target.tlsFailed(delivery, cause)));
    if (StatusText.isMessageTooLarge(status)) {
      String limit = " (the limit is the maximum receive size, or 25% of the heap if that is less)";
      endAfterBlocks(DeliveryEnd.BLOCK_TOO_LARGE, StatusText.of(status) + limit);
    } else if (mayBeStale) {
      mayBeStale = false;
      start(); // Retry with a new connection.
    } else if (hasReachedOrderer && status.isOk()) {
      endAfterBlocks(DeliveryEnd.CONNECTION_LOST, "the orderer closed the stream");
    } else if (hasReachedOrderer) {
      end(DeliveryEnd.CONNECTION_LOST, StatusText.of(status));
    } else if (connections.switchesTlsLibrary(status.getCause())) {
      start(); // Retry with the other TLS library.
    } else {
      end(DeliveryEnd.UNREACHABLE, StatusText.of(status));
    }
  }
}
