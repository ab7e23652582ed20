// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** A fault in the TLS of a node. */
@InternalApi
public enum TlsLapse {
  /** It presents no certificate where it dials: links come up, and the other side has no hash. */
  NO_CERTIFICATE,
  /**
   * It does not use TLS: dials from and to it fail, unless the other node does not use it either. A
   * dialled node with TLS reports {@code TLS_HANDSHAKE_FAILED}.
   */
  NO_TLS
}
