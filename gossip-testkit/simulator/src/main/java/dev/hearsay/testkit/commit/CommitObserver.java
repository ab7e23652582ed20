// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

/** Observes the {@link SimulatedCommitter}s of a channel. Must not change anything in a call. */
public interface CommitObserver {

  /** A new process has opened the ledger, with the join block of this number. */
  default void opened(SimulatedCommitter at, long joinBlock) {}

  /** The node has told the ledger that a range of blocks will not come. The end is exclusive. */
  default void skipReported(SimulatedCommitter at, long from, long to) {}

  /** A block is about to be appended, and the node has applied its configuration if it has one. */
  default void committing(SimulatedCommitter at, long number) {}

  /** A block was appended, or the committer has recovered from a full disk. */
  default void changed(SimulatedCommitter at) {}

  /** The committer reports this ledger height to its node. */
  default void reported(SimulatedCommitter at, long height) {}
}
