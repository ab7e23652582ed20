// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.plugin.PluginJar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program as it is in the image of a project that excludes Logback. */
@Timeout(300)
@Tag("slow")
class WithoutLogbackTest {

  @Test
  void nodeLogsAndEndsInOrder(@TempDir Path temporary) throws IOException, InterruptedException {
    NodeFolder folder = new NodeFolder(temporary);
    Path out = temporary.resolve("out");
    Process node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Stream.of(PluginJar.programClassPath().split(File.pathSeparator))
                    .filter(jar -> !jar.contains("logback-"))
                    .collect(Collectors.joining(File.pathSeparator)),
                Main.class.getName(),
                "node",
                "--config",
                folder.write("core.yaml").toString(),
                "--channel",
                folder.channel("mychannel"))
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(4))
          .until(() -> Files.readString(out).contains("serving at") || !node.isAlive());
      node.destroy();

      assertThat(node.waitFor()).as(Files.readString(out)).isZero();
      assertThat(Files.readString(out))
          .contains("serving at", " INFO  hearsay.node - ")
          .doesNotContain("SLF4J", "Error");
    } finally {
      node.destroyForcibly();
    }
  }
}
