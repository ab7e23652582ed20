// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import java.nio.file.Path;
import java.util.List;

/**
 * A node's PEM files for TLS.
 *
 * @param certificate the certificate that the node presents as both server and client, followed by
 *     any intermediate certificates
 * @param key the certificate's private key, in PKCS #8, SEC 1 or PKCS #1 format
 * @param roots the root certificates that are trusted until {@link TlsComm#replaceTrusted} replaces
 *     them
 */
public record TlsFiles(Path certificate, Path key, List<Path> roots) {

  /** Makes an unmodifiable copy of the list. */
  public TlsFiles {
    roots = List.copyOf(roots);
  }
}
