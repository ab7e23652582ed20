// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** A fault in a node's TLS setup. */
@InternalApi
public enum TlsLapse {
  /**
   * The node presents no certificate when it dials. Links come up, but the other side has no
   * certificate hash.
   */
  NO_CERTIFICATE,
  /**
   * The node does not use TLS. Dials from and to it fail unless the other node does not use TLS
   * either. When it dials a node that uses TLS, that node reports {@code TLS_HANDSHAKE_FAILED}.
   */
  NO_TLS
}
