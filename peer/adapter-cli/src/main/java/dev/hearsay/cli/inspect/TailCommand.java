// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.domain.limit.PrintableText;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code hearsay tail} command, which prints a channel's blocks as a running node receives
 * them.
 */
@Command(
    name = "tail",
    description =
        "Prints a channel's blocks as a running node receives them. Runs until interrupted.")
public final class TailCommand extends BaseCommand {
  @Mixin private AdminOptions node = new AdminOptions();

  @Parameters(paramLabel = "CHANNEL", description = "the channel")
  private String channel = "";

  private final Map<String, String> names = new HashMap<>();

  @Override
  public Integer call() {
    Thread reader = Thread.currentThread();
    try (Termination termination = Termination.listen(reader::interrupt);
        AdminClient client = node.connect()) {
      // Fail early if the node has not joined the channel.
      var _ = client.get("/channels/" + channel);
      termination.exitWith(ExitCodes.SUCCESS);
      while (true) {
        readNames(client);
        client.follow(event -> print(new JsonObject(event)));
      }
    } catch (InterruptedException stopped) {
      return ExitCodes.SUCCESS;
    }
  }

  private void readNames(AdminClient client) throws InterruptedException {
    new JsonObject(client.get("/identities"))
        .objects("identities")
        .forEach(known -> names.put(known.text("id"), known.text("name")));
  }

  private void print(JsonObject event) {
    switch (event.text("type")) {
      case "identity" -> names.put(event.text("peer"), event.text("name"));
      case "block" -> {
        if (event.text("channel").equals(channel)) {
          PrintWriter out = stdout();
          out.println(PrintableText.of(line(event)));
          out.flush();
        }
      }
      default -> {}
    }
  }

  private String line(JsonObject block) {
    String from = block.text("from");
    return "block %s: %s bytes, %s%s"
        .formatted(
            block.text("block"),
            block.text("bytes"),
            block.text("route"),
            from.isEmpty() ? " here" : " from " + names.getOrDefault(from, from));
  }
}
