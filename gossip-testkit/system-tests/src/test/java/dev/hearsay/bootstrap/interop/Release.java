// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.fixtures.process.ChildProcess;
import java.nio.file.Path;

/**
 * A Hearsay release that a node process can run. {@code .ci/old-release} defines and builds the old
 * releases, and {@code .ci/fabric} passes their directories in environment variables.
 */
enum Release {
  OLDEST,
  PREVIOUS,
  CURRENT;

  private static final String MAX_HEAP = "-Xmx512m";

  /** Skips the test unless this old release has been built. */
  void assumeBuilt() {
    assumeFalse(directory().isBlank(), name() + "_RELEASE is not set");
  }

  /** Returns this release's executable, without arguments. */
  ChildProcess hearsay() {
    return this == CURRENT
        ? ChildProcess.jvm(Main.class, MAX_HEAP)
        : ChildProcess.jvm(MAX_HEAP, "-jar", Path.of(directory(), "hearsay.jar").toString());
  }

  private String directory() {
    return System.getenv().getOrDefault(name() + "_RELEASE", "");
  }
}
