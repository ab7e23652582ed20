// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.fixtures.process.ChildProcess;
import java.nio.file.Path;

/**
 * A Hearsay release that a node process can run. {@code .ci/old-release} defines and builds the
 * previous release, and {@code .ci/fabric} passes its directory in an environment variable.
 */
enum Release {
  PREVIOUS,
  CURRENT;

  private static final String MAX_HEAP = "-Xmx512m";

  /** Skips the test unless the previous release has been built. */
  static void assumePreviousIsBuilt() {
    assumeFalse(previousDirectory().isBlank(), "PREVIOUS_RELEASE is not set");
  }

  /** Returns this release's executable, without arguments. */
  ChildProcess hearsay() {
    return this == CURRENT
        ? ChildProcess.jvm(Main.class, MAX_HEAP)
        : ChildProcess.jvm(
            MAX_HEAP, "-jar", Path.of(previousDirectory(), "hearsay.jar").toString());
  }

  private static String previousDirectory() {
    return System.getenv().getOrDefault("PREVIOUS_RELEASE", "");
  }
}
