// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarInputStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * The Hearsay JAR and exactly the libraries that it was built with. Libraries never come from the
 * test's class path, where a build tool may have selected other versions.
 *
 * @param main the location of the JAR that contains the main class; its manifest lists the
 *     libraries, relative to this location
 */
record HearsayJars(String main) {
  /** Where the artifact {@code gossip-testkit-containers} keeps its copy of Hearsay. */
  private static final String BUNDLED = "META-INF/hearsay/hearsay.jar";

  private static final String LIST = "THIRD-PARTY.txt";
  private static final String MAIN_CLASS = "dev/hearsay/bootstrap/Main.class";
  private static final String FIX =
      "add the artifact dev.hearsay:gossip-testkit-containers to your test dependencies";

  /**
   * Finds the bundled copy of Hearsay. Hearsay's own tests run before that copy exists, so they get
   * the packaged JAR that is under test.
   *
   * @throws IllegalStateException if neither is on the class path
   */
  static HearsayJars find(ClassLoader loader) throws IOException {
    URL bundled = loader.getResource(BUNDLED);
    if (bundled != null) {
      return new HearsayJars(bundled.toString());
    }
    URL mainClass = loader.getResource(MAIN_CLASS);
    if (mainClass != null && mainClass.openConnection() instanceof JarURLConnection packaged) {
      return new HearsayJars(packaged.getJarFileURL().toString());
    }
    throw new IllegalStateException(
        "the JARs for the node image are not on the class path: " + FIX);
  }

  /** Returns a string that changes whenever the content of a JAR changes. */
  String checksums() throws IOException {
    List<Long> checksums = new ArrayList<>(List.of(checksum(main)));
    for (String library : libraries()) {
      checksums.add(checksum(locate(library)));
    }
    return checksums.toString();
  }

  /** Copies {@code hearsay.jar} and {@code lib} into a directory. */
  void copyTo(Path directory) throws IOException {
    copy(main, directory.resolve("hearsay.jar"));
    for (String library : libraries()) {
      copy(locate(library), directory.resolve(library));
    }
  }

  /** Copies the list of libraries into a directory. Only the bundled copy of Hearsay has one. */
  void copyListTo(Path directory) throws IOException {
    if (main.endsWith(BUNDLED)) {
      copy(locate(LIST), directory.resolve(LIST));
    }
  }

  private List<String> libraries() throws IOException {
    try (JarInputStream jar = new JarInputStream(open(main), false)) {
      return List.of(
          jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH).split(" "));
    }
  }

  private String locate(String library) {
    return main.substring(0, main.lastIndexOf('/') + 1) + library;
  }

  private static long checksum(String location) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(open(location), new CRC32())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  private static void copy(String location, Path target) throws IOException {
    Files.createDirectories(Objects.requireNonNull(target.getParent()));
    try (InputStream in = open(location)) {
      Files.copy(in, target);
    }
  }

  private static InputStream open(String location) throws IOException {
    try {
      URLConnection connection = URI.create(location).toURL().openConnection();
      // A cached JAR would stay open, and Windows cannot replace an open file.
      connection.setUseCaches(false);
      return connection.getInputStream();
    } catch (FileNotFoundException missing) {
      throw new IllegalStateException(
          "the node image needs %s, which does not exist: %s".formatted(location, FIX), missing);
    }
  }
}
