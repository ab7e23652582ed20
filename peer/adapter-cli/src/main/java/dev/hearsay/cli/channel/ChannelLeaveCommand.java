// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.channel;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hearsay channel leave} command, which removes a channel from a running node. */
@Command(
    name = "leave",
    description =
        "Makes a running node leave a channel. The node keeps the channel's stored data, and stays"
            + " out of the channel, even after a restart, until 'hearsay channel join' is run.")
public final class ChannelLeaveCommand extends BaseCommand {

  @Mixin private AdminOptions node = new AdminOptions();

  @Parameters(paramLabel = "CHANNEL", description = "the name of the channel")
  private String name = "";

  @Override
  public Integer call() throws InterruptedException {
    ChannelId channel = ChannelId.of(name);
    if (!channel.isWellFormed()) {
      throw usageError(
          "'%s' is not a valid channel name; 'hearsay channels' lists the node's channels"
              .formatted(PrintableText.of(channel.toString())));
    }
    try (AdminClient client = node.connect()) {
      String outcome = client.leave(channel) ? "left; its stored data is kept" : "already left";
      stdout().println(channel + ": " + outcome);
      return ExitCodes.SUCCESS;
    }
  }
}
