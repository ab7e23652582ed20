// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.domain.limit.PrintableText;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code hearsay status} command, which shows a running node's identity and member counts. */
@Command(
    name = "status",
    description = "Shows a running node's identity, endpoints, and member counts.")
public final class StatusCommand extends StateCommand {
  @Override
  String path() {
    return "/node";
  }

  @Override
  List<String> lines(JsonObject state) {
    return List.of(
        "%s (%s) of %s"
            .formatted(
                PrintableText.of(state.text("name")),
                state.shortId(),
                PrintableText.of(state.text("organization"))),
        "internal endpoint  " + state.text("internalEndpoint"),
        "external endpoint  " + orNone(state.text("externalEndpoint")),
        "running since      " + state.time("started"),
        "members            %s alive, %s dead".formatted(state.text("alive"), state.text("dead")),
        "connections        " + state.text("links"));
  }

  private static String orNone(String endpoint) {
    return endpoint.isEmpty() ? "none: other organizations cannot see this node" : endpoint;
  }
}
