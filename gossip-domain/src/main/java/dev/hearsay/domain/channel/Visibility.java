// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.StateInfoFlag;

/** Whether Fabric's service discovery lists this node in a channel, and why (ADR 60). */
@InternalApi
public enum Visibility {
  /** The node makes no attempt to hide. Its StateInfo looks the same as in earlier versions. */
  LISTED(0),

  /** The node has no external endpoint, so it does not need to hide. */
  INTERNAL(StateInfoFlag.INTERNAL.bit()),

  /** The node hides, and has not seen a Fabric peer in the channel. */
  HIDDEN(StateInfoFlag.HIDDEN.bit()),

  /** The node hides, and has seen a Fabric peer in the channel. */
  HIDDEN_FROM_FABRIC(StateInfoFlag.HIDDEN.bit()),

  /** The node hides again because listing it did not help the Fabric peers that are stuck. */
  HIDDEN_AFTER_FAILED_CATCH_UP(StateInfoFlag.HIDDEN.bit()),

  /** The node is listed so that Fabric peers that are stuck can fetch blocks from it. */
  LISTED_FOR_CATCH_UP(StateInfoFlag.TEMPORARILY_LISTED.bit()),

  /** The node is listed because another node may be running a version that predates hiding. */
  LISTED_FOR_EARLIER_VERSIONS(0);

  private final long flags;

  Visibility(long flags) {
    this.flags = flags;
  }

  /** Returns the flags that announce this visibility in the node's StateInfo. */
  long flags() {
    return flags;
  }

  /** Returns whether the node hides now, or will hide again after a catch-up. */
  boolean normallyHides() {
    return this == LISTED_FOR_CATCH_UP || StateInfoFlag.HIDDEN.isSetIn(flags);
  }
}
