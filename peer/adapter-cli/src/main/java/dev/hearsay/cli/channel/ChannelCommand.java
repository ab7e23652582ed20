// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.channel;

import dev.hearsay.cli.generate.ChannelCreateCommand;
import dev.hearsay.cli.support.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code hearsay channel} command group. */
@Command(
    name = "channel",
    description = "Creates channels, and has a running node join or leave them.",
    subcommands = {ChannelCreateCommand.class, ChannelJoinCommand.class, ChannelLeaveCommand.class})
public final class ChannelCommand extends CommandGroup {}
