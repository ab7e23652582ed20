// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

/**
 * The address of the metrics server. The server has no authentication, so it listens on the
 * loopback interface by default.
 *
 * @param host the host name or address to listen on
 * @param port the port to listen on, or 0 for any free port
 */
public record MetricsEndpointSettings(String host, int port) {
  /** Any free port on the loopback interface. */
  public static final MetricsEndpointSettings DEFAULT = new MetricsEndpointSettings("127.0.0.1", 0);

  /** Rejects an empty host or an out-of-range port. */
  public MetricsEndpointSettings {
    if (host.isBlank()) {
      throw new IllegalArgumentException(
          "the metrics host is empty: specify one, such as 127.0.0.1");
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException(
          "port " + port + " for metrics is out of range: use 0 (any free port) to 65535");
    }
  }
}
