// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.BuildResponseItem;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.utility.MountableFile;

/**
 * Runs a Docker build and keeps its output. Testcontainers' own image builder reports only the
 * command that failed, without what the command printed.
 */
final class DockerBuild extends BuildImageResultCallback {
  private static final int LAST_LINES = 40;

  /** The pieces of the output, which arrive on the Docker client's thread. */
  private final Queue<String> output = new ConcurrentLinkedQueue<>();

  private DockerBuild() {}

  /**
   * Builds an image, and returns the lines of the build output.
   *
   * @param context the directory that contains the Dockerfile and the files that it copies
   * @throws IllegalStateException if the build fails; the message ends with the build output
   */
  static List<String> run(Path context, UnaryOperator<BuildImageCmd> options) throws IOException {
    Path archive = Files.createTempFile("hearsay-image", ".tar");
    try {
      pack(context, archive);
      try (InputStream in = Files.newInputStream(archive);
          DockerBuild build = new DockerBuild()) {
        return build.await(options.apply(ContainerEngine.client().buildImageCmd(in)));
      }
    } finally {
      Files.delete(archive);
    }
  }

  private static void pack(Path context, Path archive) throws IOException {
    try (TarArchiveOutputStream tar =
            newArchive(new BufferedOutputStream(Files.newOutputStream(archive)));
        Stream<Path> files = Files.list(context)) {
      files.forEach(
          file -> MountableFile.forHostPath(file).transferTo(tar, file.getFileName().toString()));
    }
  }

  /** Starts a tar archive that can hold long file names and large user IDs. */
  static TarArchiveOutputStream newArchive(OutputStream out) {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out);
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    return tar;
  }

  private List<String> await(BuildImageCmd command) {
    try {
      command.withForcerm(true).exec(this).awaitImageId();
      return lines();
    } catch (DockerClientException | DockerException e) {
      if (Waiting.isInterrupt(e)) {
        throw Waiting.interrupted("building the image", e);
      }
      List<String> lines = lines();
      List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
      throw new IllegalStateException(
          "cannot build the node image (%s); the last lines of the build output:%n%s"
              .formatted(e.getMessage(), String.join(System.lineSeparator(), last)),
          e);
    }
  }

  /** Returns the output without blank lines and without the color codes that Docker adds. */
  private List<String> lines() {
    return String.join("", output)
        .replaceAll("\\e\\[\\d{1,3}m", "")
        .lines()
        .filter(line -> !line.isBlank())
        .toList();
  }

  @Override
  public void onNext(BuildResponseItem item) {
    Optional.ofNullable(item.getStream()).ifPresent(output::add);
    super.onNext(item);
  }
}
