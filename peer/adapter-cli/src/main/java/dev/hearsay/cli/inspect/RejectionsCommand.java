// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay rejections} command, which lists what a running node has recently rejected and
 * why.
 */
@Command(
    name = "rejections",
    description = "Lists what a running node has recently rejected, and why.")
public final class RejectionsCommand extends StateCommand {
  @Option(
      names = "--all",
      description =
          "includes routine rejections that occur on every healthy node, such as duplicate"
              + " messages")
  private boolean all;

  @Override
  String path() {
    return "/rejections";
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table = new TextTable("LAST", "TIMES", "REASON", "SOURCE", "DETAIL");
    for (JsonObject rejection : state.objects("rejections")) {
      if (!all && rejection.text("usual").equals("true")) {
        continue;
      }
      table.add(
          rejection.time("time"),
          rejection.text("count"),
          rejection.text("reason"),
          rejection.text("source"),
          rejection.text("detail"));
    }
    return table.lines();
  }
}
