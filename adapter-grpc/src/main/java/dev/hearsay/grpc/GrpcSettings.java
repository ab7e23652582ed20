// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

/**
 * The settings of a node's gRPC transport.
 *
 * @param listen where the node accepts connections
 * @param security TLS or plaintext; all nodes in a network must use the same mode
 * @param timeouts how long the node waits for remote nodes
 * @param keepalive how the node detects dead connections
 * @param limits the limits on the resources that remote nodes can use
 */
public record GrpcSettings(
    Listen listen,
    TransportSecurity security,
    GrpcTimeouts timeouts,
    GrpcKeepalive keepalive,
    GrpcLimits limits) {

  /** The ratio of the heap to the largest received message, as in {@code HeapLimits}. */
  private static final int HEAP_PER_MESSAGE = 4;

  /**
   * Returns settings with defaults for everything except the listen address and TLS. A received
   * message is limited to 25% of the heap, because a larger one could exhaust the heap.
   */
  public static GrpcSettings defaults(Listen listen, TransportSecurity security) {
    return defaults(listen, security, Runtime.getRuntime().maxMemory());
  }

  static GrpcSettings defaults(Listen listen, TransportSecurity security, long heapBytes) {
    GrpcLimits limits =
        GrpcLimits.DEFAULTS.capReceive(
            bytes -> (int) Math.min(bytes, heapBytes / HEAP_PER_MESSAGE));
    return new GrpcSettings(
        listen, security, GrpcTimeouts.DEFAULTS, GrpcKeepalive.DEFAULTS, limits);
  }

  /** Returns a copy of these settings with the given timeouts. */
  public GrpcSettings withTimeouts(GrpcTimeouts other) {
    return new GrpcSettings(listen, security, other, keepalive, limits);
  }

  /** Returns a copy of these settings with the given limits. */
  public GrpcSettings withLimits(GrpcLimits other) {
    return new GrpcSettings(listen, security, timeouts, keepalive, other);
  }
}
