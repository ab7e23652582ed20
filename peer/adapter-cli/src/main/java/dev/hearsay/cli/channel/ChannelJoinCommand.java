// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.channel;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.generate.BlockFiles;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hearsay channel join} command, which adds a channel to a running node. */
@Command(
    name = "join",
    description =
        "Makes a running node join a channel. The node stays in the channel after a restart.")
public final class ChannelJoinCommand extends BaseCommand {

  @Mixin private AdminOptions node = new AdminOptions();

  @Parameters(
      paramLabel = "FILE",
      description =
          "the channel's genesis block or a later configuration block; - for standard input")
  private Path file = Path.of("");

  private final BlockFiles blocks;

  /** Creates the command. */
  public ChannelJoinCommand(BlockFiles blocks) {
    this.blocks = blocks;
  }

  @Override
  public Integer call() throws InterruptedException {
    JoinBlock start = blocks.read(file);
    try (AdminClient client = node.connect()) {
      String outcome =
          switch (client.join(start.channel(), start.block())) {
            case JOINED -> "joined";
            case ALREADY_JOINED -> "already joined, so this block was not used";
            case AWAITING_ADMISSION ->
                "waiting for a block that adds the node's organization; 'hearsay channels' shows"
                    + " the progress";
          };
      stdout().println(start.channel() + ": " + outcome);
      return ExitCodes.SUCCESS;
    }
  }
}
