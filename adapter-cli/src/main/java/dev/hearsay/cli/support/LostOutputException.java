// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;

/** Standard output cannot be written: its reader has ended, or the disk is full. */
public final class LostOutputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LostOutputException(IOException cause) {
    super("standard output cannot be written: " + cause.getMessage(), cause);
  }

  /** Whether nobody reads any more, as when {@code | head} has seen enough. */
  public boolean isReaderGone() {
    return String.valueOf(getMessage()).toLowerCase(Locale.ROOT).contains("pipe");
  }

  /**
   * Prints the reason in one line, but nothing if the reader is gone.
   *
   * @return the exit code of the command
   */
  public int report(PrintWriter err) {
    if (isReaderGone()) {
      return ExitCodes.READER_GONE;
    }
    err.println("hearsay: " + getMessage());
    return ExitCodes.WRONG_USAGE;
  }
}
