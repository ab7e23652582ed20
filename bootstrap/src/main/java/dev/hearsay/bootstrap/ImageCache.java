// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.cli.support.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Creates the container image's ahead-of-time cache with a {@link TrainingRun}. The Dockerfile runs
 * this class with the cache's path as the argument. The cache is only an optimization: if the
 * training run fails or is too slow, this class prints a warning and leaves no file behind.
 */
public final class ImageCache {
  /** The test kit logs the lines of the build output that start with "warning: ". */
  private static final String WARNING = "warning: the image has no ahead-of-time cache";

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private ImageCache() {}

  /** Tries to create the cache. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    create(java, Path.of(args[0]), TIMEOUT)
        .ifPresent(
            reason -> System.out.println(WARNING + ", so nodes start more slowly: " + reason));
  }

  /** Creates the cache, or returns the reason why there is none. */
  static Optional<String> create(Path java, Path cache, Duration timeout)
      throws IOException, InterruptedException {
    try (TemporaryDirectory scratch = TemporaryDirectory.create()) {
      Path unfinished = scratch.path().resolve("hearsay.aot");
      Process training = start(java, unfinished, scratch.path());
      if (!training.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        // The JVM starts a second process to write the cache.
        List<ProcessHandle> children = training.descendants().toList();
        training.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
        return Optional.of("the training run took more than " + timeout.toSeconds() + " s");
      }
      if (training.exitValue() != 0) {
        return Optional.of("the training run exited with " + training.exitValue());
      }
      if (!Files.exists(unfinished)) {
        return Optional.of("the JVM did not write one");
      }
      Files.move(unfinished, cache);
      return Optional.empty();
    }
  }

  private static Process start(Path java, Path cache, Path scratch) throws IOException {
    List<String> command = new ArrayList<>(List.of(java.toString()));
    // Without these options, Java 25 and 26 would add machine code that runs only on this CPU type.
    command.addAll(
        List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));
    command.addAll(
        List.of("-Xlog:disable", "-XX:AOTCacheOutput=" + cache, "-Djava.io.tmpdir=" + scratch));
    command.addAll(
        List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), TrainingRun.class.getName()));
    return new ProcessBuilder(command)
        .directory(scratch.toFile())
        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
