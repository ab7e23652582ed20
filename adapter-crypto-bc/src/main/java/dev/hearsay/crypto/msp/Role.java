// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;

/** The role of a member, as determined by an organizational unit in its certificate. */
@InternalApi
public enum Role {
  /** A client, which submits transactions. */
  CLIENT,
  /** A peer node. */
  PEER,
  /** An administrator of the organization. */
  ADMIN,
  /** An orderer node. */
  ORDERER
}
