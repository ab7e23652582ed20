// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.PkiId;

/**
 * A peer that messages can be sent to. Its address is created only when a message is actually sent,
 * rather than for every candidate peer.
 */
public interface Reachable {

  /** Returns the peer's PKI-ID. */
  PkiId pkiId();

  /** Returns the peer's PKI-ID and endpoint. */
  PeerAddress address();
}
