// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.domain.id.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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

  private static final long TIMEOUT_SECONDS = 60;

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

  /** The exit code and output of a program. */
  record Outcome(int exitCode, String output) {
    /** Returns the output; throws if the program failed. */
    String expectSuccess() {
      if (exitCode != 0) {
        throw new IllegalStateException("exit code " + exitCode + ": " + output);
      }
      return output;
    }
  }

  /** Runs a program to its end. The output includes standard error only if it fails. */
  Outcome run(Path workFolder, Map<String, String> environment, String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(program(name)));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(workFolder.toFile());
    builder.environment().putAll(environment);
    Path errors = workFolder.resolve(name + ".err");
    Path output = workFolder.resolve(name + ".out");
    builder.redirectError(errors.toFile()).redirectOutput(output.toFile());
    try {
      Process process = builder.start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException(name + " did not end; standard error: " + read(errors));
      }
      int code = process.exitValue();
      return new Outcome(code, code == 0 ? read(output) : read(output) + read(errors));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + name + " ran", e);
    }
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

  private static String read(Path file) throws IOException {
    return Files.readString(file);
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
