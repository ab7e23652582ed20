// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hearsay log} command, which shows or changes a running node's log levels. */
@Command(
    name = "log",
    description =
        "Shows or changes the log levels of a running node. Changes last until the node exits.")
public final class LogCommand extends BaseCommand {
  @Mixin private AdminOptions node = new AdminOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "LEVEL",
      description =
          "debug, info, warn, or error, or a Fabric-style logging specification such as"
              + " gossip=debug:warn")
  private @Nullable String level;

  @Override
  public Integer call() throws InterruptedException {
    try (AdminClient client = node.connect()) {
      if (level != null) {
        client.setLogSpec(level);
      }
      stdout().println(new JsonObject(client.get("/logspec")).text("spec"));
      return ExitCodes.SUCCESS;
    }
  }
}
