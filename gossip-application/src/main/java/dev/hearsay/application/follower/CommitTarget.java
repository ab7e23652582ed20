// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.follower;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The ledger to which a {@link Follower} passes a channel's blocks. Numbers are unsigned. */
@InternalApi
public interface CommitTarget extends BlockReader {

  /** Returns the number of the next block. */
  long height();

  /** Returns the hash of the last block, or empty if it is unknown. */
  Bytes lastHash();

  /** Returns whether the ledger may continue with a later block, because no peer has the next. */
  boolean maySkipTo(long number, Bytes block);

  /**
   * Returns which missing blocks gossip must keep looking for.
   *
   * @param afterGap the lowest block that is waiting for earlier ones, if there is one
   */
  RequiredBlocks required(Optional<Item> afterGap);

  /**
   * Starts to commit the next block, or a block that {@link #maySkipTo} has accepted.
   *
   * @throws RefusedBlockException if the channel must not continue with this block
   */
  Preparation prepare(long number, Bytes block);

  /** Makes the appended blocks durable. */
  void force();

  /**
   * Returns whether {@link #force} has succeeded. A ledger that retries its failures returns false
   * instead of throwing, and calls {@link Follower#resume} later.
   */
  default boolean isDurable() {
    return true;
  }

  /** The result of {@link #prepare}. */
  sealed interface Preparation {}

  /** The block can be appended by running the action. */
  record Ready(Runnable append) implements Preparation {}

  /** The block can be appended once the node has applied the configuration in the block. */
  record Pending(CompletionStage<Void> change, Runnable append) implements Preparation {}

  /** The block cannot be judged yet. It waits until {@link Follower#resume} is called. */
  record Postponed() implements Preparation {}

  /** The block does not belong to the chain, but another block with this number may. */
  record Discarded(String reason) implements Preparation {}
}
