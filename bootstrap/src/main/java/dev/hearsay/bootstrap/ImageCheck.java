// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.TemporaryDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Verifies the container image while it is being built. The image contains files from the building
 * machine, so without this check, a missing library or a wrong file mode would show only in
 * production. The Dockerfile runs this class as the image's user, with the directories that must be
 * writable as the arguments.
 */
public final class ImageCheck {
  private ImageCheck() {}

  /** Exits with 0 if the image works. Otherwise, prints the reason and exits with 1. */
  public static void main(String[] args) throws InterruptedException {
    try {
      for (String directory : args) {
        Files.delete(Files.createTempFile(Path.of(directory), "check", null));
      }
      var _ = SSLContext.getDefault();
      generateKeys();
    } catch (IOException | NoSuchAlgorithmException e) {
      System.err.println("the image does not work: " + e);
      System.exit(ExitCodes.FAILURE);
    }
  }

  /**
   * Runs the {@code hearsay} command, which starts through {@code env}, as the health check does.
   */
  private static void generateKeys() throws IOException, InterruptedException {
    try (TemporaryDirectory keys = TemporaryDirectory.create()) {
      List<String> command =
          List.of("hearsay", "crypto", "generate", "--out=" + keys.path(), "--org=Org1MSP:1");
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(
            "the hearsay command exited with %s: %s"
                .formatted(process.exitValue(), output.strip()));
      }
    }
  }
}
