// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import java.util.List;

/**
 * The settings of a {@link TlsComm}.
 *
 * @param host the local address to listen on
 * @param port the port to listen on, or 0 to pick a free port; {@link TlsComm#port()} returns the
 *     port that was picked
 * @param files the certificates and the key
 * @param versions the JDK names of the allowed TLS versions
 * @param limits the limits on connections and messages
 * @param timeouts how long to wait for remote nodes
 */
public record TlsSettings(
    String host,
    int port,
    TlsFiles files,
    List<String> versions,
    TlsLimits limits,
    TlsTimeouts timeouts) {

  /** The JDK's name for TLS 1.3. */
  public static final String TLS_1_3 = "TLSv1.3";

  /** The JDK's name for TLS 1.2. */
  public static final String TLS_1_2 = "TLSv1.2";

  private static final int MAX_PORT = 65_535;

  /** Makes an unmodifiable copy of the list and checks that the port is in range. */
  public TlsSettings {
    versions = List.copyOf(versions);
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException("port " + port + " must be between 0 and " + MAX_PORT);
    }
  }

  /** Returns settings that allow TLS 1.2 and 1.3 and use the default limits and timeouts. */
  public static TlsSettings of(String host, int port, TlsFiles files) {
    return new TlsSettings(
        host, port, files, List.of(TLS_1_3, TLS_1_2), TlsLimits.DEFAULTS, TlsTimeouts.DEFAULTS);
  }

  /** Returns a copy of these settings with the given TLS versions. */
  public TlsSettings withVersions(List<String> other) {
    return new TlsSettings(host, port, files, other, limits, timeouts);
  }

  /** Returns a copy of these settings with the given limits. */
  public TlsSettings withLimits(TlsLimits other) {
    return new TlsSettings(host, port, files, versions, other, timeouts);
  }

  /** Returns a copy of these settings with the given timeouts. */
  public TlsSettings withTimeouts(TlsTimeouts other) {
    return new TlsSettings(host, port, files, versions, limits, other);
  }
}
