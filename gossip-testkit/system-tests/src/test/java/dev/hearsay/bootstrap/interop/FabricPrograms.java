// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The programs of a Fabric release: {@code peer}, {@code orderer}, {@code configtxgen} and {@code
 * osnadmin}.
 */
record FabricPrograms(Path folder) {
  static final String VARIABLE = "FABRIC_BIN";

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern VERSION = Pattern.compile("(?m)^ *Version: v?(\\d\\S*)");

  /** The programs in the folder that the variable names; empty if it is not set. */
  static Optional<FabricPrograms> find() {
    return Optional.ofNullable(System.getenv(VARIABLE))
        .filter(text -> !text.isBlank())
        .map(text -> new FabricPrograms(Path.of(text).toAbsolutePath()));
  }

  /** The path of the program with this name. */
  String program(String name) {
    Path file = folder.resolve(name);
    if (!Files.isExecutable(file)) {
      throw new IllegalStateException(
          "%s=%s has no program %s: name a folder with all of Fabric's programs"
              .formatted(VARIABLE, folder, name));
    }
    return file.toString();
  }

  /** Returns whether the programs precede a release. A build without a version is the newest. */
  boolean areOlderThan(String release) {
    String output = ChildProcess.of(program("orderer"), "version").run().text();
    return VERSION
        .matcher(output)
        .results()
        .anyMatch(match -> Version.parse(match.group(1)).compareTo(Version.parse(release)) < 0);
  }

  /** Returns a server that has not been started, and that is stopped if the tests are killed. */
  ChildProcess server(String name, Map<String, String> environment, Path log) {
    return ChildProcess.of(program(name))
        .environment(environment)
        .logTo(log)
        .onStart(LeftoverProcesses::record);
  }

  /** Runs a program to completion. */
  CommandResult run(
      Path directory, Map<String, String> environment, String name, String... arguments) {
    return ChildProcess.of(program(name))
        .arguments(arguments)
        .directory(directory)
        .environment(environment)
        .separateErrors()
        .timeout(TIMEOUT)
        .run();
  }

  /** Writes the genesis block of a channel, which the file configtx.yaml in a folder describes. */
  void writeGenesis(Path folder, ChannelId channel, Path block) {
    run(
            folder,
            Map.of("FABRIC_CFG_PATH", folder.toString()),
            "configtxgen",
            "-profile",
            "Interop",
            "-channelID",
            channel.toString(),
            "-outputBlock",
            block.toString())
        .expectSuccess();
  }

  /** Skips a test with a warning if there are no programs. */
  static final class Needed implements ExecutionCondition {
    private static final Logger LOG = LoggerFactory.getLogger(FabricTest.class);
    private static final String REASON = VARIABLE + " names no folder with Fabric's programs";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      if (find().isPresent()) {
        return ConditionEvaluationResult.enabled(VARIABLE + " is set");
      }
      LOG.warn(
          "skipped {}.{}: {}",
          context.getRequiredTestClass().getSimpleName(),
          context.getRequiredTestMethod().getName(),
          REASON);
      return ConditionEvaluationResult.disabled(REASON);
    }
  }
}
