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

  /** Returns settings with defaults for everything except the listen address and TLS. */
  public static GrpcSettings defaults(Listen listen, TransportSecurity security) {
    return new GrpcSettings(
        listen, security, GrpcTimeouts.DEFAULTS, GrpcKeepalive.DEFAULTS, GrpcLimits.DEFAULTS);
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
