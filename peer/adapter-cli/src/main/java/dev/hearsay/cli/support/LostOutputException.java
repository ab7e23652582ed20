// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.io.IOException;
import java.io.PrintWriter;

/**
 * Thrown when standard output cannot be written, because its reader has exited or the disk is full.
 */
public final class LostOutputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LostOutputException(IOException cause) {
    super("cannot write to standard output: " + cause.getMessage(), cause);
  }

  /**
   * Returns whether the reader has closed the pipe, as {@code | head} does when it has read enough.
   */
  public boolean isReaderGone() {
    return getCause() instanceof IOException failure && ClosedPipe.caused(failure);
  }

  /**
   * Prints the reason in one line, unless the reader has gone away.
   *
   * @return the command's exit code
   */
  public int report(PrintWriter err) {
    if (isReaderGone()) {
      return ExitCodes.BROKEN_PIPE;
    }
    err.println("hearsay: " + getMessage());
    return ExitCodes.WRONG_USAGE;
  }
}
