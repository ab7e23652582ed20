// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;

/**
 * The flags that a Hearsay node sets in the nonce of its StateInfo. A StateInfo has no other use
 * for a nonce: Fabric peers send 0, ignore the value, and forward the signed message unchanged.
 */
@InternalApi
public enum StateInfoFlag {
  /** The author participates in the prefix tree. */
  IN_TREE(1),

  /**
   * The author is in the channel, but hides from Fabric's service discovery. On the wire, the
   * StateInfo also has {@code left_channel} set, so that Fabric peers do not list the author. The
   * codec sets and clears that field, so the rest of Hearsay never sees it.
   */
  HIDDEN(2);

  private static final long ALL = IN_TREE.bit | HIDDEN.bit;

  private final long bit;

  StateInfoFlag(long bit) {
    this.bit = bit;
  }

  /** Returns the value to add to the nonce to set this flag. */
  public long bit() {
    return bit;
  }

  /** Returns whether this flag is set. A nonce with unknown bits has no flags. */
  public boolean isSetIn(long nonce) {
    return (nonce & ~ALL) == 0 && (nonce & bit) != 0;
  }
}
