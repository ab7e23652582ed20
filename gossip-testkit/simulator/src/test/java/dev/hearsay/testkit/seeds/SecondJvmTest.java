// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs do not depend on anything of the JVM, such as identity hash codes or the order of sets. */
@Tag("slow")
class SecondJvmTest {

  private static final long SEED = 20_261_123;

  @Test
  void equalSeedsGiveEqualRunsInAnotherJvm() throws Exception {
    assertThat(traceInAnotherJvm()).isEqualTo(TraceOfSeed.traceOf(SEED));
  }

  private static String traceInAnotherJvm() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                TraceOfSeed.class.getName(),
                Long.toString(SEED))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return output;
  }
}
