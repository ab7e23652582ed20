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
  RECOVERED,
  /** An old block was stored in front of the ledger's first block. */
  BACKFILLED,
  /** A backfilled block was lost in a crash. */
  BACKFILL_LOST,
  /** A node joined the channel because a block added its organization. */
  ADMITTED
}
