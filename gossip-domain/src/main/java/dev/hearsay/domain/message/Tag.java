// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The set of peers that may receive a message. The constants are declared in the order of their
 * wire values.
 */
public enum Tag {
  /** No restriction is specified. Only acknowledgments are sent with this tag. */
  UNDEFINED,
  /**
   * All peers, regardless of channel or organization. Used for membership messages and identities.
   */
  EMPTY,
  /** Peers in the author's organization. */
  ORG_ONLY,
  /** Members of the channel. */
  CHAN_ONLY,
  /** Members of the channel that belong to the author's organization. */
  CHAN_AND_ORG,
  /** Members of the channel or of the organization. */
  CHAN_OR_ORG;

  /** Returns whether a message with this tag belongs to a channel. */
  public boolean isChannelRestricted() {
    return this == CHAN_ONLY || this == CHAN_AND_ORG || this == CHAN_OR_ORG;
  }

  /** Returns whether a message with this tag must stay within the organization. */
  public boolean isOrgRestricted() {
    return this == ORG_ONLY || this == CHAN_AND_ORG;
  }
}
