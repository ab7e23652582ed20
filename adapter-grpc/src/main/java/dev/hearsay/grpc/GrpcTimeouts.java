// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The timeouts that limit how long a node waits for remote nodes.
 *
 * @param dial the time allowed for connecting, including the TLS and HTTP/2 handshakes. If a host
 *     name has several addresses, each gets an equal share of this time to accept the connection
 * @param ping how long to wait for the response to the ping that is sent after connecting
 * @param establishment the time that an inbound client has to complete the TLS and HTTP/2
 *     handshakes
 * @param idle how long a connection may stay open without a call; an open stream may be silent
 *     indefinitely
 * @param finish how long the remote node may take to read the remaining messages after this node
 *     has finished sending on a link. When this time is up, the connection is closed
 */
public record GrpcTimeouts(
    Duration dial, Duration ping, Duration establishment, Duration idle, Duration finish) {

  /**
   * The defaults: 3 s for dial, 2 s for ping and 5 s for establishment, as in Fabric; 30 s for idle
   * and 5 s for finish.
   */
  public static final GrpcTimeouts DEFAULTS =
      new GrpcTimeouts(
          Duration.ofSeconds(3),
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofSeconds(5));

  /** Checks that all timeouts are positive. */
  public GrpcTimeouts {
    Require.positive("dial timeout", dial);
    Require.positive("ping timeout", ping);
    Require.positive("establishment timeout", establishment);
    Require.positive("idle timeout", idle);
    Require.positive("finish timeout", finish);
  }
}
