// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import java.nio.file.Path;
import java.util.List;

/**
 * The PEM files that a node uses for TLS.
 *
 * @param certificate the certificate that the node presents on inbound connections
 * @param key the private key for {@code certificate}
 * @param clientCertificate the certificate that the node presents on outbound connections; often
 *     the same as {@code certificate}
 * @param clientKey the private key for {@code clientCertificate}
 * @param roots the root CAs that the node trusts before it joins a channel
 */
public record TlsCredentials(
    Path certificate, Path key, Path clientCertificate, Path clientKey, List<Path> roots) {

  /** Makes an unmodifiable copy of the list of roots. */
  public TlsCredentials {
    roots = List.copyOf(roots);
  }
}
