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
 * The Hearsay JAR and its dependencies, as found by a class loader. The dependencies are listed in
 * the Hearsay JAR's manifest.
 *
 * @param main the JAR that contains the main class
 * @param libraries the dependencies, in whichever versions are on the class path, keyed by their
 *     file names in the manifest
 */
record HearsayJars(Path main, Map<String, Path> libraries) {
  private static final String MAIN_CLASS = "dev/hearsay/bootstrap/Main.class";

  /**
   * Finds the JARs.
   *
   * @throws IllegalStateException if Hearsay is not on the class path or is not packaged as a JAR
   */
  static HearsayJars find(ClassLoader loader) {
    URL program = loader.getResource(MAIN_CLASS);
    if (program == null) {
      throw new IllegalStateException(
          "the node image is built from the Hearsay JAR, which is not on the class path: add its"
              + " artifact to your test dependencies");
    }
    if (!program.getProtocol().equals("jar")) {
      throw new IllegalStateException(
          "Hearsay must be packaged as a JAR, but was loaded from " + program);
    }
    try {
      Path main = jar(program);
      return new HearsayJars(main, libraries(main, jarsWithManifest(loader)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the class path", e);
    }
  }

  /**
   * Finds all JARs on the class path, including those referenced only from another JAR's manifest.
   * Build tools often set up the class path that way.
   */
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

  /**
   * Finds the dependencies. Missing ones are skipped, because the Hearsay artifact does not pull in
   * every library it can use.
   */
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

  /**
   * Returns a JAR's name without its version, because the project under test may use a different
   * version of the library.
   */
  private static String artifact(String file) {
    return file.replaceFirst("-\\d.*", "");
  }
}
