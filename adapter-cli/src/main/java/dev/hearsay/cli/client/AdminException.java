// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.cli.support.ExitCodes;
import java.io.PrintWriter;

/** A request to a node has failed. The message is one line for the operator. */
public class AdminException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  AdminException(String line) {
    super(line);
  }

  AdminException(String line, Throwable cause) {
    super(line, cause);
  }

  /**
   * Prints the message.
   *
   * @return the exit code of the command
   */
  public int report(PrintWriter err) {
    err.println("hearsay: " + getMessage());
    return ExitCodes.GOAL_MISSED;
  }

  /** A block does not continue the channel any more: somebody else has published one. */
  static final class Overtaken extends AdminException {
    private static final long serialVersionUID = 1L;

    Overtaken(String line) {
      super(line);
    }
  }
}
