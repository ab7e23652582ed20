// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code hearsay links} command, which lists a running node's connections to its peers. */
@Command(name = "links", description = "Lists a running node's connections to its peers.")
public final class LinksCommand extends StateCommand {
  @Override
  String path() {
    return "/links";
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table =
        new TextTable("PEER", "ID", "DIRECTION", "ADDRESS", "SINCE", "SENT", "RECEIVED", "QUEUED");
    for (JsonObject link : state.objects("links")) {
      table.add(
          link.text("name"),
          link.shortId(),
          link.text("direction"),
          link.text("address"),
          link.time("since"),
          link.text("sentBytes"),
          link.text("receivedBytes"),
          link.text("queued"));
    }
    return table.lines();
  }
}
