// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.bootstrap.containers.WithEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This test is not in the test kit's module, because it needs the packaged JAR. */
@WithEngine
@Tag("slow")
final class DockerBuildIT {
  @Test
  void errorIncludesWhatTheFailedCommandPrinted(@TempDir Path context) throws IOException {
    Files.writeString(
        context.resolve("Dockerfile"),
        "FROM " + HearsayImage.local() + "\nRUN [\"hearsay\", \"--unknown\"]\n");

    assertThatThrownBy(() -> DockerBuild.run(context, UnaryOperator.identity()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("Unknown option: '--unknown'")
        .hasMessageNotContaining("\u001b");
  }
}
