// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HearsayJarsTest {
  private static final String MAIN_CLASS = "dev/hearsay/bootstrap/Main.class";

  @TempDir private Path folder;

  @Test
  void bundledLibrariesWinOverThoseOnTheClassPath() throws IOException {
    Path program = jar("hearsay.jar", Map.of(MAIN_CLASS, text("")));
    Path otherVersion = jar("grpc-1.0.jar", Map.of());
    Path kit = kit("kit.jar", "as built");

    try (URLClassLoader loader = loader(program, otherVersion, kit)) {
      HearsayJars.find(loader).copyTo(folder.resolve("image"));
    }

    assertThat(folder.resolve("image/hearsay.jar")).isNotEmptyFile();
    assertThat(folder.resolve("image/lib").toFile().list()).containsExactly("grpc-2.0.jar");
    assertThat(folder.resolve("image/lib/grpc-2.0.jar")).hasContent("as built");
  }

  @Test
  void checksumsDependOnTheContentOfLibraries() throws IOException {
    try (URLClassLoader one = loader(kit("one.jar", "old"));
        URLClassLoader other = loader(kit("other.jar", "new"))) {
      assertThat(HearsayJars.find(one).checksums())
          .isNotEqualTo(HearsayJars.find(other).checksums());
    }
  }

  @Test
  void packagedProgramNeedsItsLibrariesNextToIt() throws IOException {
    Path program = jar("hearsay.jar", Map.of(MAIN_CLASS, text("")));

    try (URLClassLoader loader = loader(program, jar("grpc-2.0.jar", Map.of()))) {
      assertThatThrownBy(HearsayJars.find(loader)::checksums)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll("lib/grpc-2.0.jar", "gossip-testkit-containers");
    }
  }

  @Test
  void missingProgramIsReported() throws IOException {
    try (URLClassLoader loader = loader()) {
      assertThatThrownBy(() -> HearsayJars.find(loader))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("not on the class path");
    }
  }

  @Test
  void programInAFolderIsReported() throws IOException {
    Files.createDirectories(folder.resolve(MAIN_CLASS).getParent());
    Files.createFile(folder.resolve(MAIN_CLASS));

    try (URLClassLoader loader = loader(folder)) {
      assertThatThrownBy(() -> HearsayJars.find(loader))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("gossip-testkit-containers");
    }
  }

  @Test
  void listOfLibrariesIsCopiedFromTheKit() throws IOException {
    try (URLClassLoader loader = loader(kit("kit.jar", "library"))) {
      HearsayJars.find(loader).copyListTo(folder.resolve("copy"));
    }

    assertThat(folder.resolve("copy/THIRD-PARTY.txt")).hasContent("the list");
  }

  /** Creates a test kit that bundles Hearsay and one library with the given content. */
  private Path kit(String name, String library) throws IOException {
    Path bundled = folder.resolve("bundled.jar");
    if (!Files.exists(bundled)) {
      jar("bundled.jar", Map.of());
    }
    return jar(
        name,
        Map.of(
            "META-INF/hearsay/hearsay.jar", Files.readAllBytes(bundled),
            "META-INF/hearsay/THIRD-PARTY.txt", text("the list"),
            "META-INF/hearsay/lib/grpc-2.0.jar", text(library)));
  }

  /** Creates a JAR whose manifest refers to {@code lib/grpc-2.0.jar}. */
  private Path jar(String name, Map<String, byte[]> entries) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "lib/grpc-2.0.jar");
    Path jar = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        out.putNextEntry(new JarEntry(entry.getKey()));
        out.write(entry.getValue());
      }
    }
    return jar;
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static URLClassLoader loader(Path... classPath) throws IOException {
    URL[] urls = new URL[classPath.length];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = classPath[i].toUri().toURL();
    }
    return new URLClassLoader(urls, null);
  }
}
