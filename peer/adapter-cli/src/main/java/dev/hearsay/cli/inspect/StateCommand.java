// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base class for commands that read part of a node's state and print it as text or JSON. */
abstract class StateCommand extends BaseCommand {
  @Mixin private AdminOptions node = new AdminOptions();

  @Option(
      names = "--json",
      paramLabel = "FILE",
      arity = "0..1",
      fallbackValue = "-",
      description =
          "writes the state as JSON to this file, or to standard output if no file is given")
  private @Nullable String json;

  /** Returns the path of the admin API resource to read. */
  abstract String path();

  /** Formats the state as human-readable lines. */
  abstract List<String> lines(JsonObject state);

  @Override
  public Integer call() throws InterruptedException {
    OutputTarget target = OutputTarget.fileOrStandardOutput("--json", json);
    target.check();
    try (AdminClient client = node.connect()) {
      Map<String, Object> state = client.get(path());
      if (target instanceof OutputTarget.Nowhere) {
        lines(new JsonObject(state)).forEach(stdout()::println);
      } else {
        target.writeJson(new LinkedHashMap<>(state), stdout());
      }
      return ExitCodes.SUCCESS;
    }
  }
}
