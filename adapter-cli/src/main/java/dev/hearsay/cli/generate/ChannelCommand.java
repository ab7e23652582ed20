// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.cli.support.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code hearsay channel} command group. */
@Command(
    name = "channel",
    description = "Creates channels.",
    mixinStandardHelpOptions = true,
    subcommands = ChannelCreateCommand.class)
public final class ChannelCommand extends CommandGroup {}
