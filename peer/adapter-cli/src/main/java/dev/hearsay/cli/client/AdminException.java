// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.cli.support.ExitCodes;
import picocli.CommandLine.IExitCodeGenerator;

/**
 * Thrown when a request to a node fails. The message is a single line intended for the operator.
 */
public class AdminException extends RuntimeException implements IExitCodeGenerator {
  private static final long serialVersionUID = 1L;

  AdminException(String line) {
    super(line);
  }

  AdminException(String line, Throwable cause) {
    super(line, cause);
  }

  @Override
  public int getExitCode() {
    return ExitCodes.FAILURE;
  }

  /** Thrown when the node cannot answer at the moment, for example because it is restarting. */
  static final class Unavailable extends AdminException {
    private static final long serialVersionUID = 1L;

    Unavailable(String line) {
      super(line);
    }

    Unavailable(String line, Throwable cause) {
      super(line, cause);
    }
  }

  /**
   * Thrown when a block no longer extends the chain because another client published a block first.
   */
  static final class Overtaken extends AdminException {
    private static final long serialVersionUID = 1L;

    Overtaken(String line) {
      super(line);
    }
  }
}
