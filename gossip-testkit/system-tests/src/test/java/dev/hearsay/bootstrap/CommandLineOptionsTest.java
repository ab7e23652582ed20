// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.bootstrap.compatibility.Promises;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Scripts can go on calling all commands with the options that they have. */
class CommandLineOptionsTest {
  private final SortedMap<String, String> options = new TreeMap<>();

  @Test
  void everyPromisedOptionExistsWithItsDefault() throws IOException {
    describe(Main.commandLine());

    Promises.in("options.txt").assertKeptBy(options);
  }

  private void describe(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (!option.usageHelp() && !option.versionHelp()) {
        options.put(name + " " + option.longestName(), description(option));
      }
    }
    for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
      options.put(name + " " + parameter.paramLabel(), description(parameter));
    }
    command.getSubcommands().values().forEach(this::describe);
  }

  private static String description(ArgSpec argument) {
    String preset = String.valueOf(argument.defaultValueString());
    if (argument.required()) {
      return "required";
    }
    if (argument.arity().max() == 0) {
      return "without a value";
    }
    return Set.of("null", "[]", "").contains(preset) ? "no default" : "default " + preset;
  }
}
