// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

/**
 * The features that a channel's capabilities enable.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum ChannelLevel {
  /** Members have ECDSA keys, and block signatures include the signer's full identity. */
  V1_4_3,
  /**
   * Members may have Ed25519 keys, and a block signature may identify the signing orderer by a
   * number instead of by its full identity.
   */
  V3_0
}
