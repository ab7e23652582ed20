// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * The jar of the program and those that it needs, as a class loader finds them. The manifest of the
 * program names the latter.
 *
 * @param main the jar with the main class
 * @param libraries the others by the file names in the manifest, in the versions that are there
 */
record HearsayJars(Path main, Map<String, Path> libraries) {
  private static final String MAIN_CLASS = "dev/hearsay/bootstrap/Main.class";

  /**
   * Finds the jars.
   *
   * @throws IllegalStateException if the program is not there, or not as a jar
   */
  static HearsayJars find(ClassLoader loader) {
    URL program = loader.getResource(MAIN_CLASS);
    if (program == null) {
      throw new IllegalStateException(
          "the image of the node is built from the program, which is not on the class path: add its"
              + " artifact to the dependencies of your tests");
    }
    if (!program.getProtocol().equals("jar")) {
      throw new IllegalStateException("the program must be packaged as a jar, but is " + program);
    }
    try {
      Path main = jar(program);
      return new HearsayJars(main, libraries(main, jarsWithManifest(loader)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the class path", e);
    }
  }

  /** Finds also jars that are named by the manifest of another one, as build tools do it. */
  private static Map<String, Path> jarsWithManifest(ClassLoader loader) throws IOException {
    Map<String, Path> jars = new LinkedHashMap<>();
    for (URL manifest : Collections.list(loader.getResources(JarFile.MANIFEST_NAME))) {
      if (manifest.getProtocol().equals("jar")) {
        Path jar = jar(manifest);
        jars.putIfAbsent(jar.getFileName().toString(), jar);
      }
    }
    return jars;
  }

  private static Path jar(URL entry) throws IOException {
    JarURLConnection connection = (JarURLConnection) entry.openConnection();
    return Path.of(URI.create(connection.getJarFileURL().toString()));
  }

  /** Leaves out what is missing: not all that the program can use comes with its artifact. */
  private static Map<String, Path> libraries(Path main, Map<String, Path> jars) throws IOException {
    Map<String, Path> libraries = new LinkedHashMap<>();
    for (String wanted : classPath(main)) {
      String file = wanted.substring(wanted.lastIndexOf('/') + 1);
      Stream.concat(
              Stream.of(file),
              jars.keySet().stream().filter(jar -> artifact(jar).equals(artifact(file))))
          .filter(jars::containsKey)
          .findFirst()
          .ifPresent(jar -> libraries.put(file, jars.get(jar)));
    }
    return libraries;
  }

  private static List<String> classPath(Path main) throws IOException {
    try (JarFile jar = new JarFile(main.toFile())) {
      Manifest manifest = jar.getManifest();
      String value =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return value == null ? List.of() : List.of(value.split(" "));
    }
  }

  /** The name of a jar without its version: the project of the test may manage another one. */
  private static String artifact(String file) {
    return file.replaceFirst("-\\d.*", "");
  }
}
