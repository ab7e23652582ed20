// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.fetch;

/**
 * The result of one attempt to fetch blocks.
 *
 * @param source the peer or orderer that was asked, or empty if none could be asked
 * @param problem the reason why the source was of no use, or empty if it was
 */
public record BatchResult(String source, Outcome outcome, String problem) {

  /** The result before the first attempt. */
  public static final BatchResult NONE = new BatchResult("", Outcome.USEFUL, "");

  /** The result if there is no source, or if every source is paused after a failure. */
  public static final BatchResult NO_SOURCE =
      new BatchResult("", Outcome.UNAVAILABLE, "no peer or orderer can be asked");

  /** What an attempt reveals about the block that is needed next. */
  public enum Outcome {
    /** The source had the block. */
    USEFUL,
    /** The source has responded that it does not have the block. */
    LACKING,

    /** The source has sent an invalid block, which says nothing about the valid one. */
    INVALID,
    /** The source has not responded in time. The block may still be on its way. */
    SILENT,
    /** The source could not be asked. */
    UNAVAILABLE
  }

  public boolean hasFailed() {
    return outcome != Outcome.USEFUL;
  }
}
