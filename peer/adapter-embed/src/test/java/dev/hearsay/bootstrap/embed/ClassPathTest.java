// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the class path of an application that depends only on this artifact. */
class ClassPathTest {
  /** Maven writes the runtime dependencies to this file before it runs the tests. */
  static final Path DEPENDENCIES = Path.of("target", "runtime-class-path.txt");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.google.inject.Guice",
        "picocli.CommandLine",
        "ch.qos.logback.classic.Logger",
        "dev.hearsay.testkit.simulation.Simulation",
        "dev.hearsay.testkit.examples.ed25519.Ed25519Crypto",
        "dev.hearsay.fixtures.SampleNetwork"
      })
  void embeddersDoNotGet(String type) throws IOException {
    assertThat(isOnTheClassPath(type)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.hearsay.bootstrap.embed.EmbeddedNode",
        "dev.hearsay.ledger.peer.ChannelFile",
        "io.grpc.Server"
      })
  void embeddersGet(String type) throws IOException {
    assertThat(isOnTheClassPath(type)).isTrue();
  }

  private static boolean isOnTheClassPath(String type) throws IOException {
    List<URL> entries = new ArrayList<>();
    entries.add(Path.of("target", "classes").toUri().toURL());
    for (String entry : Files.readString(DEPENDENCIES).strip().split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), null)) {
      return loader.findResource(type.replace('.', '/') + ".class") != null;
    }
  }
}
