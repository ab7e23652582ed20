// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.admin;

import java.nio.file.Path;
import java.util.List;

/** The TLS settings of an HTTP server. */
public sealed interface HttpSecurity {
  /** The server does not use TLS. */
  record Plaintext() implements HttpSecurity {}

  /**
   * The server uses TLS.
   *
   * @param certificate the PEM file with the server's certificate
   * @param key the PEM file with the server's private key
   * @param clientAuthRequired whether clients without a certificate are prevented from connecting
   *     at all
   * @param clientRoots the PEM files with the root CA certificates for clients
   */
  record Tls(Path certificate, Path key, boolean clientAuthRequired, List<Path> clientRoots)
      implements HttpSecurity {
    /** Makes an unmodifiable copy of the client roots. */
    public Tls {
      clientRoots = List.copyOf(clientRoots);
    }
  }
}
