// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A {@link BlockExtension}'s own way of sending and receiving blocks. Push, pull and state transfer
 * ask the carrier what it is doing, so that they do not transfer the same block again.
 *
 * <p>Confined to the node loop. Block numbers are unsigned.
 */
public interface BlockCarrier {

  /** Carries no blocks. */
  BlockCarrier NONE = new BlockCarrier() {};

  // ---- incoming blocks

  /** Returns the lowest block that the carrier expects. No later block is requested meanwhile. */
  default Optional<Long> firstInTransit() {
    return Optional.empty();
  }

  /** Returns whether a block is arriving, and the transfer is making progress. */
  default boolean isArriving(long number, Now now) {
    return false;
  }

  // ---- outgoing blocks

  /** Returns the peers that get a block from the carrier, and therefore need no push. */
  default Set<PkiId> recipientsOf(long number) {
    return Collections.emptySet();
  }

  /** Returns whether a peer is about to get a block, so that its request can be ignored. */
  default boolean isSending(PkiId peer, long number) {
    return false;
  }

  /** Returns whether any block has yet to reach its recipients. */
  default boolean isSending() {
    return false;
  }

  /** Returns the size of the blocks that are waiting to be sent, counting each copy. */
  default long backlogBytes() {
    return 0;
  }

  // ---- resources

  /** Stops waiting for a peer whose link has closed or could not be opened. */
  default void disconnected(PkiId peer, Now now) {}

  /** Drops all blocks in progress. No input follows. */
  default void stop() {}

  /** Returns the resource usage of the carrier's buffers. */
  default List<ResourceUsage> usages() {
    return List.of();
  }
}
