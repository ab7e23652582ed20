// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.File;
import java.nio.file.Path;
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
  void nodeStartsAndEndsInOrder(@TempDir Path temporary) {
    NodeFolder folder = new NodeFolder(temporary);
    String classPath =
        Stream.of(ChildProcess.CLASS_PATH.split(File.pathSeparator))
            .filter(jar -> !jar.contains("logback-"))
            .collect(Collectors.joining(File.pathSeparator));
    try (ChildProcess node =
        ChildProcess.jvm("-cp", classPath, Main.class.getName())
            .arguments("node", "--config", folder.write("core.yaml").toString())
            .arguments("--channel", folder.channel("mychannel"))
            .start()) {
      node.awaitOutput("serving at");
      node.terminate();

      assertThat(node.awaitExit()).as(node.output()).isZero();
      assertThat(node.output()).contains("No SLF4J providers").doesNotContain("Error");
    }
  }
}
