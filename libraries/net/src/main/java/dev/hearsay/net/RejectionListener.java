// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import dev.hearsay.domain.message.Rejection;

/**
 * A listener for connections and streams that were rejected before they became links. Thread-safe.
 */
@FunctionalInterface
public interface RejectionListener {

  /** See {@link dev.hearsay.domain.port.CommListener#refused}. */
  void rejected(Rejection reason, String remoteHost, String detail);
}
