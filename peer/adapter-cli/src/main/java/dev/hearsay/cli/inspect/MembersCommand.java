// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * The {@code hearsay members} command, which lists the live and dead members that a running node
 * knows about.
 */
@Command(
    name = "members",
    description = "Lists the members known to a running node, both alive and dead.")
public final class MembersCommand extends StateCommand {
  @Override
  String path() {
    return "/members";
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table =
        new TextTable("NAME", "ID", "ORGANIZATION", "ENDPOINT", "STATE", "SINCE", "HEIGHT");
    for (JsonObject member : state.objects("members")) {
      table.add(
          member.text("name"),
          member.shortId(),
          member.text("organization"),
          member.text("endpoint"),
          member.text("state"),
          member.time("since"),
          member.pairs("height"));
    }
    return table.lines();
  }
}
