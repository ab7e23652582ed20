// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.participation;

/** The result of a join command that the node has accepted. */
public enum JoinOutcome {

  /** The node has joined the channel. */
  JOINED,

  /** The node was already in the channel, so the block was not used. */
  ALREADY_JOINED,

  /**
   * The newest configuration that the node knows does not include its organization. The node joins
   * the channel when a later block adds the organization.
   */
  AWAITING_ADMISSION
}
