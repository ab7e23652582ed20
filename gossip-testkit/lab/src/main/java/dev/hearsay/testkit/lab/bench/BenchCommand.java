// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code hearsay bench} command group. */
@Command(
    name = "bench",
    description = "Measures the speed and cost of gossip.",
    subcommands = {
      DisseminationCommand.class,
      CompareCommand.class,
      CatchUpCommand.class,
      SoakCommand.class
    })
public final class BenchCommand extends CommandGroup {}
