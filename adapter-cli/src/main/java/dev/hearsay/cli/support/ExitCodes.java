// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

/** The exit codes of all commands. */
public final class ExitCodes {
  /** The command has met its goal. */
  public static final int GOAL_MET = 0;

  /** The command has run, but missed its goal. */
  public static final int GOAL_MISSED = 1;

  /** The usage or the configuration is wrong. */
  public static final int WRONG_USAGE = 2;

  /** Nobody reads the output any more: what shells report for programs that SIGPIPE has ended. */
  public static final int READER_GONE = 141;

  private ExitCodes() {}
}
