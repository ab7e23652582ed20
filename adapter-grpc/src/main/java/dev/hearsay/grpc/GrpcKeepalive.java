// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The HTTP/2 keepalive settings, which are used to detect dead connections. Connections have no
 * maximum age.
 *
 * @param clientInterval the idle time after which a client sends a keepalive ping; Fabric servers
 *     disconnect clients that send more than one ping in 60 s
 * @param clientTimeout how long the client waits for the response
 * @param serverInterval the idle time after which a server sends a keepalive ping
 * @param serverTimeout how long the server waits for the response
 * @param minInterval the shortest ping interval that this server allows clients to use
 */
public record GrpcKeepalive(
    Duration clientInterval,
    Duration clientTimeout,
    Duration serverInterval,
    Duration serverTimeout,
    Duration minInterval) {

  /**
   * Fabric's defaults: a 60 s client interval, a 7200 s server interval, 20 s for both timeouts,
   * and a 60 s minimum interval.
   */
  public static final GrpcKeepalive DEFAULTS =
      new GrpcKeepalive(
          Duration.ofSeconds(60),
          Duration.ofSeconds(20),
          Duration.ofSeconds(7200),
          Duration.ofSeconds(20),
          Duration.ofSeconds(60));

  /** Checks that all durations are positive. */
  public GrpcKeepalive {
    Require.positive("client keepalive interval", clientInterval);
    Require.positive("client keepalive timeout", clientTimeout);
    Require.positive("server keepalive interval", serverInterval);
    Require.positive("server keepalive timeout", serverTimeout);
    Require.positive("minimum keepalive interval", minInterval);
  }

  /**
   * Returns {@link #minInterval} minus 10%. The margin keeps clients that ping at exactly the
   * minimum interval from being disconnected because of network jitter.
   */
  Duration toleratedInterval() {
    return minInterval.minus(minInterval.dividedBy(10));
  }
}
