// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hearsay without its launcher: {@code java -jar hearsay.jar}. */
@Timeout(300)
final class PackagedProgramIT {
  private static final String JAR = Repository.file("bootstrap/target/hearsay.jar").toString();

  @Test
  void nodeStartsWithoutJvmWarnings(@TempDir Path folder) {
    String configuration = new NodeFolder(folder).write("core.yaml").toString();
    try (ChildProcess node =
        ChildProcess.of(ChildProcess.JAVA, "-jar", JAR, "node", "--config", configuration)
            .start()) {
      node.awaitOutput("serving at");

      assertThat(node.output().lines())
          .anyMatch(line -> line.startsWith("serving at"))
          .noneMatch(line -> line.startsWith("WARNING"));
    }
  }

  @Test
  void wiringErrorHasItsFileAndLineAndNoStackTrace(@TempDir Path folder) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("App.java"),
            """
            import com.google.inject.*;

            public class App extends AbstractModule {
              @Provides
              String text(Runnable unbound) {
                return "";
              }

              void main() {
                try {
                  Guice.createInjector(this);
                } catch (CreationException expected) {
                  IO.println(expected.getMessage());
                }
              }
            }
            """);

    assertThat(ChildProcess.of(ChildProcess.JAVA, "-cp", JAR, source.toString()).run().text())
        .contains("App.text(App.java:6)")
        .doesNotContain("Failed loading line numbers");
  }
}
