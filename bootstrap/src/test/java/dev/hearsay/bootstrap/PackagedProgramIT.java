// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program as those run it who have no use for the script: {@code java -jar hearsay.jar}. */
@Timeout(300)
final class PackagedProgramIT {
  @Test
  void nodeStartsWithoutWarningsOfJava(@TempDir Path folder) throws IOException {
    Path configuration = new NodeFolder(folder).write("core.yaml");
    Process node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                Repository.file("bootstrap/target/hearsay.jar").toString(),
                "node",
                "--config",
                configuration.toString())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(linesUntilItServes(node))
          .anyMatch(line -> line.startsWith("serving at"))
          .noneMatch(line -> line.startsWith("WARNING"));
    } finally {
      node.destroyForcibly();
    }
  }

  private static List<String> linesUntilItServes(Process node) throws IOException {
    List<String> lines = new ArrayList<>();
    String line = node.inputReader().readLine();
    while (line != null) {
      lines.add(line);
      line = line.startsWith("serving at") ? null : node.inputReader().readLine();
    }
    return lines;
  }
}
