// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

/** The result of adding a message to a store. */
public enum AddResult {
  /** The message was added. */
  ADDED,
  /** The message replaced an older message. */
  REPLACED,
  /** The message was rejected because a stored or expired message takes precedence. */
  REFUSED,
  /** The store has no room for the message. */
  FULL;

  /** Returns whether the message is now stored. */
  public boolean isStored() {
    return this == ADDED || this == REPLACED;
  }
}
