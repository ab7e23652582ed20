// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

/**
 * An event in the commit path of a simulated node. Each simulation run counts these events to
 * report which cases it covered.
 */
public enum CommitEvent {
  /** A block was appended. */
  COMMITTED,
  /** A node applied a new configuration. */
  RECONFIGURED,
  /** A node left the channel because its organization was removed. */
  LEFT,
  /** The committer issued a warning, for example about a configuration that it ignores. */
  WARNED,
  /** A block was rejected, so the ledger ends just before it. */
  REFUSED,
  /** A block was appended after a gap. */
  SKIPPED,
  /** A block that had not been forced to disk was lost in a crash. */
  LOST_IN_CRASH,
  /** A process started with a join block that was ahead of its ledger. */
  JOINED_AHEAD,
  /** A channel resumed after it had stalled because the disk was full. */
  RECOVERED
}
