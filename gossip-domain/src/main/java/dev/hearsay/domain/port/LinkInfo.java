// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;

/**
 * The information that a transport has about a link when the link opens.
 *
 * @param secured whether TLS is in use; without TLS, no certificate hash is sent or checked
 * @param ownTlsHash the SHA-256 hash of the certificate that this node presented on the link; empty
 *     without TLS
 * @param remoteTlsHash the SHA-256 hash of the leaf certificate that the remote side presented;
 *     empty if it presented none
 * @param remoteAddress the remote socket address as a string, which is never empty
 */
public record LinkInfo(
    boolean secured, Bytes ownTlsHash, Bytes remoteTlsHash, String remoteAddress) {

  /**
   * Returns the remote address without its port. The node uses this value to identify
   * unauthenticated peers for rate limiting. The port is omitted because it is different for every
   * connection.
   */
  public String remoteHost() {
    Endpoint remote = new Endpoint(remoteAddress);
    return remote.isDialable() ? remote.host() : remoteAddress;
  }
}
