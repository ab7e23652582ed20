// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The container image of the packaged program. It is built without a registry and removed after the
 * tests.
 */
final class ImageUnderTest {
  private static final String NAME = "hearsay-test:" + ProcessHandle.current().pid();

  private ImageUnderTest() {}

  /** Builds the image at the first use. */
  private static final class Built {
    private static final String BUILT = build();

    private static String build() {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> run("docker", "image", "rm", "-f", NAME)));
      run(".ci/image", NAME);
      return NAME;
    }
  }

  static String name() {
    return Built.BUILT;
  }

  /** Runs a command in the root of the repository, and returns its output; throws if it fails. */
  static String run(String... command) {
    Outcome outcome = outcome(command);
    if (outcome.exitCode() != 0) {
      throw new IllegalStateException(String.join(" ", command) + " failed: " + outcome.output());
    }
    return outcome.output();
  }

  /** Runs Compose with this image and the file of the repository. */
  static void compose(String project, String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", "HEARSAY_IMAGE=" + name()));
    command.addAll(List.of("docker-compose", "--project-name", project));
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  /** Runs a command that must fail, and returns its output. */
  static String fail(String... command) {
    Outcome outcome = outcome(command);
    if (outcome.exitCode() == 0) {
      throw new AssertionError(String.join(" ", command) + " succeeded: " + outcome.output());
    }
    return outcome.output();
  }

  private record Outcome(int exitCode, String output) {}

  private static Outcome outcome(String... command) {
    try {
      Process process =
          new ProcessBuilder(List.of(command))
              .directory(Repository.ROOT.toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Outcome(process.waitFor(), output.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
