// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

/**
 * An observer of a channel's {@link SimulatedCommitter}s. Callbacks must not modify any simulation
 * state.
 */
public interface CommitObserver {

  /** Called when a new process has opened the ledger using the join block with the given number. */
  default void opened(SimulatedCommitter at, long joinBlock) {}

  /** Called after a process was started with a join block that contradicts the ledger. */
  default void triedWrongJoinBlock(
      SimulatedCommitter at, boolean isRefused, boolean isDiskUnchanged) {}

  /**
   * Called just before a block is appended. If the block contains a configuration, the node has
   * already applied that configuration.
   */
  default void committing(SimulatedCommitter at, long number) {}

  /** Called when the node's listeners are told that a block was appended. */
  default void committed(SimulatedCommitter at, long number) {}

  /** Called when an orderer or the node's subscription has handed a block to the channel. */
  default void received(SimulatedCommitter at) {}

  /** Called when the node has published a block. */
  default void published(SimulatedCommitter at, long number) {}

  /** Called when a peer has answered a request for a block without that block. */
  default void denied(SimulatedCommitter at, long number) {}

  /** Called after a block is appended or the committer recovers from a full disk. */
  default void changed(SimulatedCommitter at) {}

  /** Called after an old block is stored in front of the ledger's first block. */
  default void backfilled(SimulatedCommitter at, long number) {}

  /** Called when a stopped node's ledger has been replaced with one that has only a join block. */
  default void replaced(SimulatedCommitter at) {}

  /** Called when the committer reports a ledger height to its node. */
  default void reported(SimulatedCommitter at, long height) {}
}
