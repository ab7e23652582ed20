// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.ExitCodes;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code hearsay log} command, which shows or changes a running node's log levels. */
@Command(
    name = "log",
    description =
        "Shows or changes the log levels of a running node. Changes last until the node exits.",
    mixinStandardHelpOptions = true)
public final class LogCommand implements Callable<Integer> {
  @Mixin private AdminOptions node = new AdminOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "LEVEL",
      description =
          "debug, info, warn, or error, or a Fabric-style logging specification such as"
              + " gossip=debug:warn")
  private @Nullable String level;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    try (AdminClient client = node.connect()) {
      if (level != null) {
        client.setLogSpec(level);
      }
      spec.commandLine().getOut().println(new JsonObject(client.get("/logspec")).text("spec"));
      return ExitCodes.GOAL_MET;
    }
  }
}
