// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.PkiId;

/**
 * A peer that messages can be sent to. This interface avoids creating an address object for every
 * candidate recipient: the address is created only when a message is actually sent.
 */
public interface Reachable {

  /** Returns the peer's PKI-ID. */
  PkiId pkiId();

  /** Returns the peer's PKI-ID and endpoint. */
  PeerAddress address();
}
