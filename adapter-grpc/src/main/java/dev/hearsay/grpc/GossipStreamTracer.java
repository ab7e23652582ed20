// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * A tracer for one inbound gossip stream. It enforces the size limit on the first message, meters
 * the progress of large messages and records the status with which the stream was closed, because
 * gRPC reports these events to tracers but not to handlers.
 */
final class GossipStreamTracer extends ServerStreamTracer {

  private static final Status UNKNOWN =
      Status.CANCELLED.withDescription("the stream or its connection failed");

  private static final Context.Key<GossipStreamTracer> CURRENT = Context.key("hearsay-tracer");

  private final FirstMessageLimit limit;
  private volatile ProgressMeter meter = new ProgressMeter(bytes -> {});
  private volatile Status closingStatus = UNKNOWN;

  private GossipStreamTracer(int maxFirstBytes) {
    this.limit = new FirstMessageLimit(maxFirstBytes);
  }

  /**
   * Returns the tracer of the stream in the current gRPC context. If no tracer was added to the
   * server, the result reports no progress, and its status says only that the stream failed.
   */
  static GossipStreamTracer ofCurrentStream() {
    return Objects.requireNonNullElseGet(CURRENT.get(), () -> new GossipStreamTracer(0));
  }

  /** Sets the listener for the progress of large messages. Call this before requesting any. */
  void reportProgressTo(IntConsumer listener) {
    meter = new ProgressMeter(listener);
  }

  /** Returns the stream's status. Call this after the stream has closed. */
  Status closingStatus() {
    return closingStatus;
  }

  @Override
  public Context filterContext(Context context) {
    return context.withValue(CURRENT, this);
  }

  @Override
  public void inboundMessage(int number) {
    limit.inboundMessage(number);
    meter.inboundMessage(number);
  }

  @Override
  public void inboundWireSize(long bytes) {
    limit.inboundWireSize(bytes);
    meter.inboundWireSize(bytes);
  }

  @Override
  public void inboundUncompressedSize(long bytes) {
    limit.inboundUncompressedSize(bytes);
  }

  @Override
  public void streamClosed(Status status) {
    closingStatus = status;
  }

  /** A factory that creates a tracer for each stream of the gossip service. */
  static final class Factory extends ServerStreamTracer.Factory {

    private final int maxFirstBytes;

    Factory(int maxFirstBytes) {
      this.maxFirstBytes = maxFirstBytes;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
      return method.startsWith(GossipMethods.SERVICE + "/")
          ? new GossipStreamTracer(maxFirstBytes)
          : new ServerStreamTracer() {};
    }
  }
}
