// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** In these tests, a shell script plays the JVM of the training run. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the OS of the image")
final class ImageCacheTest {
  private static final Duration AMPLE = Duration.ofMinutes(1);
  private static final String WRITE_CACHE =
      "for each; do case $each in -XX:AOTCacheOutput=*) echo classes >\"${each#*=}\";; esac; done";

  @TempDir private Path directory;

  @Test
  void successfulTrainingRunLeavesTheCache() throws Exception {
    assertThat(train(WRITE_CACHE, AMPLE)).isEmpty();
    assertThat(cache()).hasContent("classes");
  }

  @Test
  void cacheOfAFailedTrainingRunIsDiscarded() throws Exception {
    assertThat(train(WRITE_CACHE + "; exit 3", AMPLE)).contains("the training run exited with 3");
    assertThat(cache()).doesNotExist();
  }

  @Test
  void trainingRunThatHangsIsStopped() throws Exception {
    assertThat(train("exec tail -f /dev/null", Duration.ZERO))
        .contains("the training run took more than 0 s");
    assertThat(cache()).doesNotExist();
  }

  @Test
  void jvmThatWritesNoCacheIsReported() throws Exception {
    assertThat(train("exit 0", AMPLE)).contains("the JVM did not write one");
  }

  private Optional<String> train(String script, Duration timeout)
      throws IOException, InterruptedException {
    Path java = Files.writeString(directory.resolve("java"), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return ImageCache.create(java, cache(), timeout);
  }

  private Path cache() {
    return directory.resolve("hearsay.aot");
  }
}
