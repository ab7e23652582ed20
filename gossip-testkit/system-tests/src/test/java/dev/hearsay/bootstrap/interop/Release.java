// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.plugin.PluginJar;
import java.nio.file.Path;
import java.util.List;

/**
 * A Hearsay release that a node process can run. {@code .ci/old-release} defines and builds the old
 * releases, and {@code .ci/fabric} passes their directories in environment variables.
 */
enum Release {
  OLDEST,
  PREVIOUS,
  CURRENT;

  /** Skips the test unless this old release has been built. */
  void assumeBuilt() {
    assumeFalse(directory().isBlank(), name() + "_RELEASE is not set");
  }

  /** Returns the Java arguments that run this release. */
  List<String> javaArguments() {
    return this == CURRENT
        ? List.of("-cp", PluginJar.programClassPath(), Main.class.getName())
        : List.of("-jar", Path.of(directory(), "hearsay.jar").toString());
  }

  private String directory() {
    return System.getenv().getOrDefault(name() + "_RELEASE", "");
  }
}
