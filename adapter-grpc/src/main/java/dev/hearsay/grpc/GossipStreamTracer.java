// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.function.Supplier;

/**
 * A tracer for one inbound gossip stream. It enforces the size limit on the first message and
 * records the status with which the stream was closed, because gRPC reports that status to tracers
 * but not to handlers.
 */
final class GossipStreamTracer extends ServerStreamTracer {

  private static final Status UNKNOWN =
      Status.CANCELLED.withDescription("the stream or its connection failed");

  private static final Context.Key<Supplier<Status>> CLOSING_STATUS =
      Context.keyWithDefault("hearsay-closing-status", () -> UNKNOWN);

  private final FirstMessageLimit limit;
  private volatile Status closingStatus = UNKNOWN;

  private GossipStreamTracer(int maxFirstBytes) {
    this.limit = new FirstMessageLimit(maxFirstBytes);
  }

  /**
   * Returns a supplier for the closing status of the stream in the current gRPC context. Call the
   * supplier after the stream has closed. If this tracer was not added to the server, the status
   * says only that the stream failed.
   */
  static Supplier<Status> closingStatusOfCurrentStream() {
    return CLOSING_STATUS.get();
  }

  @Override
  public Context filterContext(Context context) {
    return context.withValue(CLOSING_STATUS, () -> closingStatus);
  }

  @Override
  public void inboundMessage(int number) {
    limit.onMessage(number);
  }

  @Override
  public void inboundWireSize(long bytes) {
    limit.onWireBytes(bytes);
  }

  @Override
  public void inboundUncompressedSize(long bytes) {
    limit.onUncompressedBytes(bytes);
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
