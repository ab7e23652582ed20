// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * The {@code hearsay identities} command, which lists the identities that a running node knows
 * about.
 */
@Command(
    name = "identities",
    description =
        "Lists the identities known to a running node, and when their certificates expire.")
public final class IdentitiesCommand extends StateCommand {
  @Override
  String path() {
    return "/identities";
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table = new TextTable("NAME", "ID", "ORGANIZATION", "EXPIRES");
    for (JsonObject identity : state.objects("identities")) {
      table.add(
          identity.text("name"),
          identity.shortId(),
          identity.text("organization"),
          identity.time("expires"));
    }
    return table.lines();
  }
}
