// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.TextTable;
import dev.hearsay.domain.limit.PrintableText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The {@code hearsay why} command, which shows why a running node considers a member alive or dead.
 */
@Command(
    name = "why",
    description =
        "Shows why a running node considers a member alive or dead, by listing its decisions in"
            + " order.")
public final class WhyCommand extends StateCommand {
  @Parameters(
      paramLabel = "MEMBER",
      description = "the name in the member's certificate, or the first digits of its ID")
  private String member = "";

  @Override
  String path() {
    return "/members/" + URLEncoder.encode(member, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Override
  List<String> lines(JsonObject state) {
    TextTable table = new TextTable("TIME", "DECISION", "REASON");
    for (JsonObject decision : state.objects("decisions")) {
      table.add(decision.time("time"), decision.text("decision"), decision.text("reason"));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        PrintableText.of(
            "%s (%s) at %s is %s since %s"
                .formatted(
                    state.text("name"),
                    state.shortId(),
                    state.text("endpoint"),
                    state.text("state"),
                    state.time("since"))));
    lines.addAll(table.lines());
    return lines;
  }
}
