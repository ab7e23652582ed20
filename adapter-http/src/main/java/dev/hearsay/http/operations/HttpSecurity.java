// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

import java.nio.file.Path;
import java.util.List;

/** Whether an HTTP server uses TLS. */
public sealed interface HttpSecurity {
  /** It does not. */
  record Plaintext() implements HttpSecurity {}

  /**
   * It does.
   *
   * @param certificate the PEM file with the certificate of the server
   * @param key the PEM file with its key
   * @param clientAuthRequired whether clients without certificate cannot connect at all
   * @param clientRoots the PEM files with the authorities of clients
   */
  record Tls(Path certificate, Path key, boolean clientAuthRequired, List<Path> clientRoots)
      implements HttpSecurity {
    /** Keeps an unmodifiable copy. */
    public Tls {
      clientRoots = List.copyOf(clientRoots);
    }
  }
}
