// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The settings for a node's connections to orderers (orderer delivery §3, §6).
 *
 * @param security whether to use TLS or plaintext; the choice applies to all orderers. Of the TLS
 *     settings, only the node's client certificate and key are used, because the trusted CAs come
 *     from the channel configuration
 * @param connectTimeout the time allowed for connecting, including the TLS and HTTP/2 handshakes
 * @param keepaliveInterval the idle time after which a keepalive ping is sent. By default, orderers
 *     disconnect clients that send more than one ping in 60 s
 * @param keepaliveTimeout how long to wait for the response to a keepalive ping
 */
public record GrpcOrdererSettings(
    TransportSecurity security,
    Duration connectTimeout,
    Duration keepaliveInterval,
    Duration keepaliveTimeout) {

  /** Checks that all durations are positive. */
  public GrpcOrdererSettings {
    Require.positive("connection timeout for orderers", connectTimeout);
    Require.positive("keepalive interval for orderers", keepaliveInterval);
    Require.positive("keepalive timeout for orderers", keepaliveTimeout);
  }

  /**
   * Returns Fabric's defaults: a 3 s connect timeout, a 60 s keepalive interval and a 20 s
   * keepalive timeout.
   */
  public static GrpcOrdererSettings defaults(TransportSecurity security) {
    return new GrpcOrdererSettings(
        security, Duration.ofSeconds(3), Duration.ofSeconds(60), Duration.ofSeconds(20));
  }
}
