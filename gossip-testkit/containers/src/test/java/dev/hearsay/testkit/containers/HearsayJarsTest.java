// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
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
  void librariesAreThoseThatTheManifestNames() throws IOException {
    Path program = jar("program.jar", "lib/same-1.0.jar lib/other-1.0-jre.jar lib/missing-1.jar");
    Path same = jar("same-1.0.jar", "");
    Path other = jar("other-2.0-jre.jar", "");
    Path foreign = jar("foreign-1.0.jar", "");

    try (URLClassLoader loader = loader(foreign, other, program, same)) {
      assertThat(HearsayJars.find(loader))
          .isEqualTo(
              new HearsayJars(program, Map.of("same-1.0.jar", same, "other-1.0-jre.jar", other)));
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
          .hasMessageContaining("must be packaged as a JAR");
    }
  }

  private Path jar(String name, String classPath) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      if (name.equals("program.jar")) {
        out.putNextEntry(new JarEntry(MAIN_CLASS));
      }
    }
    return jar;
  }

  private static URLClassLoader loader(Path... classPath) throws IOException {
    URL[] urls = new URL[classPath.length];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = classPath[i].toUri().toURL();
    }
    return new URLClassLoader(urls, null);
  }
}
