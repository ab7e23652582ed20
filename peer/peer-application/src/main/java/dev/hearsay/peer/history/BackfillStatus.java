// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

/**
 * The progress of backfilling a ledger.
 *
 * @param remaining the unsigned number of missing blocks or, once all are fetched, of unverified
 *     blocks; 0 if the ledger is complete
 * @param source the peer or orderer that was asked last, or empty if there is none
 * @param problem the reason why the last batch failed, or empty if it did not fail
 */
public record BackfillStatus(long remaining, String source, String problem) {

  /** The status of a ledger that is complete or is not being backfilled. */
  public static final BackfillStatus NONE = new BackfillStatus(0, "", "");

  /** Returns the problem, preceded by the source that caused it if there is one. */
  public String describeProblem() {
    return source.isEmpty() || problem.isEmpty() ? problem : source + ": " + problem;
  }
}
