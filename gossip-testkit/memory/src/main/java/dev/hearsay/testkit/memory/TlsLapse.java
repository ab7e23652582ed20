// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** A fault in a node's TLS setup. */
@InternalApi
public enum TlsLapse {
  /**
   * The node does not present a certificate when it dials. Links come up, but the other side does
   * not get a certificate hash.
   */
  NO_CERTIFICATE,
  /**
   * The node does not use TLS. Its incoming and outgoing dials fail if the other node uses TLS.
   * When it dials a node that uses TLS, that node reports {@code TLS_HANDSHAKE_FAILED}.
   */
  NO_TLS
}
