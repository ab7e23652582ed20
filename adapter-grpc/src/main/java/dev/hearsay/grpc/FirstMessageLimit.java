// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * A size limit for the first message of a stream, which arrives before the sender is authenticated.
 * gRPC's own limit cannot serve this purpose, because it is the same for all messages.
 *
 * <p>gRPC reports each received chunk to its stream tracers. If a tracer throws a status exception,
 * gRPC closes the stream with that status. An oversized message is therefore cut off while it is
 * still arriving. Only one thread calls this class at a time.
 */
final class FirstMessageLimit extends ClientStreamTracer {

  private final int maxBytes;
  private volatile boolean first = true;
  private long wireBytes;
  private long uncompressedBytes;

  FirstMessageLimit(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Returns a factory for tracers that limit the size of the first response message in each call
   * that this node makes.
   */
  static ClientStreamTracer.Factory forResponses(int maxBytes) {
    return new ClientStreamTracer.Factory() {
      @Override
      public ClientStreamTracer newClientStreamTracer(
          ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new FirstMessageLimit(maxBytes);
      }
    };
  }

  /** Called when the message with the given zero-based number begins. */
  @Override
  public void inboundMessage(int number) {
    first = number == 0;
  }

  /**
   * Called when a chunk of a message has arrived.
   *
   * @throws StatusRuntimeException if the first message exceeds the limit
   */
  @Override
  public void inboundWireSize(long bytes) {
    if (first) {
      wireBytes += bytes;
      check(wireBytes);
    }
  }

  /**
   * Called when a chunk of a message has been decompressed.
   *
   * @throws StatusRuntimeException if the first message exceeds the limit
   */
  @Override
  public void inboundUncompressedSize(long bytes) {
    if (first) {
      uncompressedBytes += bytes;
      check(uncompressedBytes);
    }
  }

  private void check(long bytes) {
    if (bytes > maxBytes) {
      throw new Exceeded(maxBytes);
    }
  }

  /** The exception for an oversized first message, which {@link GrpcLogFilter} recognizes. */
  static final class Exceeded extends StatusRuntimeException {
    Exceeded(int maxBytes) {
      super(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "first message exceeds maximum size " + maxBytes));
    }
  }
}
