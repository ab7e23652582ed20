// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The type of the items being pulled. The constants are declared in the order of their wire values.
 */
public enum PullType {
  /** The type is missing or unknown to this version. Such messages are rejected. */
  UNDEFINED,
  /** The blocks of a channel. A block's digest is its number as a decimal string. */
  BLOCK,
  /** Peer identities. An identity's digest is its PKI-ID. */
  IDENTITY
}
