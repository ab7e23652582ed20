// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

/**
 * A command that only groups subcommands. If invoked without a subcommand, it prints its usage as
 * an error.
 */
public abstract class CommandGroup extends BaseCommand {

  @Override
  public final Integer call() {
    commandLine().usage(stderr());
    return ExitCodes.WRONG_USAGE;
  }
}
