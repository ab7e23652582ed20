// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.fixtures.process.ChildProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hearsay without its launcher: {@code java -jar hearsay.jar}. */
@Timeout(300)
final class PackagedProgramIT {
  @Test
  void nodeStartsWithoutJvmWarnings(@TempDir Path folder) {
    String jar = Repository.file("bootstrap/target/hearsay.jar").toString();
    String configuration = new NodeFolder(folder).write("core.yaml").toString();
    try (ChildProcess node =
        ChildProcess.of(ChildProcess.JAVA, "-jar", jar, "node", "--config", configuration)
            .start()) {
      node.awaitOutput("serving at");

      assertThat(node.output().lines())
          .anyMatch(line -> line.startsWith("serving at"))
          .noneMatch(line -> line.startsWith("WARNING"));
    }
  }
}
