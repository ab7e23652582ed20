// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

/** The exit codes shared by all commands. */
public final class ExitCodes {
  /** The command achieved its goal. */
  public static final int SUCCESS = 0;

  /** The command ran but did not achieve its goal. */
  public static final int FAILURE = 1;

  /** The command line or the configuration is invalid. */
  public static final int WRONG_USAGE = 2;

  /**
   * The process that reads the output has gone away. Shells report this code for programs that are
   * killed by SIGPIPE.
   */
  public static final int BROKEN_PIPE = 141;

  private ExitCodes() {}
}
