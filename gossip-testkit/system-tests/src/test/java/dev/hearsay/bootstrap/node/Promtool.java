// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs {@code promtool} in a directory that has a copy of the alerting rules. */
final class Promtool {
  static final String RULES = "prometheus-rules.yml";

  private final Path directory;

  /** Skips the calling test if the program is not installed. */
  Promtool(Path directory) throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "promtool"))),
        "there is no promtool on the PATH; the Debian package prometheus has it");
    this.directory = directory;
    Files.copy(Repository.file("docs/operate").resolve(RULES), directory.resolve(RULES));
  }

  /** Fails if Prometheus would not load the rules. */
  void checkRules() {
    run("check", "rules", RULES);
  }

  /** Fails unless the unit tests in a YAML document pass. */
  void test(String tests) throws IOException {
    Files.writeString(directory.resolve("tests.yml"), tests);
    run("test", "rules", "tests.yml");
  }

  private void run(String... arguments) {
    ChildProcess.of("promtool").arguments(arguments).directory(directory).run().expectSuccess();
  }
}
