// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;

/** The role of a member, which an organizational unit of its certificate determines. */
@InternalApi
public enum Role {
  /** Submits transactions. */
  CLIENT,
  /** Runs a peer. */
  PEER,
  /** Administers the organization. */
  ADMIN,
  /** Runs an orderer. */
  ORDERER
}
