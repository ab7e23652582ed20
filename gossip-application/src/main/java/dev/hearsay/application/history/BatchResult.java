// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

/**
 * The result of one attempt to fetch blocks.
 *
 * @param source the peer or orderer that was asked, or empty if none could be asked
 * @param problem the reason why the source was of no use, or empty if it was
 */
record BatchResult(String source, String problem) {

  /** The result if there is no source, or if every source is paused after a failure. */
  static final BatchResult NO_SOURCE = new BatchResult("", "no peer or orderer can be asked");

  boolean hasFailed() {
    return !problem.isEmpty();
  }
}
