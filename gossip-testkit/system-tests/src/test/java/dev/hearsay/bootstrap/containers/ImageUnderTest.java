// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.fixtures.process.ChildProcess;
import java.time.Duration;

/**
 * The container image of the packaged program. It is built without a registry and removed after the
 * tests.
 */
final class ImageUnderTest {
  private static final String NAME = "hearsay-test:" + ProcessHandle.current().pid();

  private ImageUnderTest() {}

  /** Builds the image at the first use. */
  private static final class Built {
    private static final String BUILT = build();

    private static String build() {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> command("docker", "image", "rm", "-f", NAME).run()));
      command(".ci/image", NAME).run().expectSuccess();
      return NAME;
    }
  }

  static String name() {
    return Built.BUILT;
  }

  /** A command in the repository's top-level directory, with enough time to build an image. */
  static ChildProcess command(String... command) {
    return ChildProcess.of(command).directory(Repository.ROOT).timeout(Duration.ofMinutes(15));
  }
}
