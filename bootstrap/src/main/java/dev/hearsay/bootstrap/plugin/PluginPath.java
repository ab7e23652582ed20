// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.wire.der.FileManagerFiles;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The locations of plugin JARs.
 *
 * @param folder the directory from which all JARs are loaded; it does not have to exist
 * @param classPath additional JARs and class directories, in Java class path syntax; {@code
 *     folder/*} matches all JARs in a directory
 */
record PluginPath(Path folder, String classPath) {
  private static final String VARIABLE = "HEARSAY_CLASSPATH";
  private static final String ALL_JARS = "*";

  /**
   * Returns the default locations: the {@code plugins} directory next to Hearsay's JAR, and {@code
   * HEARSAY_CLASSPATH}.
   */
  static PluginPath defaults() {
    String more = System.getenv(VARIABLE);
    return new PluginPath(program().resolveSibling("plugins"), more == null ? "" : more);
  }

  private static Path program() {
    try {
      return Path.of(PluginPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the Hearsay JAR", e);
    }
  }

  /**
   * Returns the JARs and class directories as URLs for a class loader.
   *
   * @throws SetupException if an entry does not exist or is not a JAR
   */
  URL[] urls() {
    List<Path> files = new ArrayList<>(jarsIn(folder));
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.endsWith(ALL_JARS)) {
        files.addAll(
            jarsIn(HomeDirectory.expand(entry.substring(0, entry.length() - ALL_JARS.length()))));
      } else if (!entry.isBlank()) {
        files.add(HomeDirectory.expand(entry));
      }
    }
    return files.stream().map(PluginPath::url).toArray(URL[]::new);
  }

  private static List<Path> jarsIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".jar") && !FileManagerFiles.includes(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new SetupException(
          "%s cannot be read (%s): give this user permission to read it"
              .formatted(folder, e.getClass().getSimpleName()),
          e);
    }
  }

  /**
   * Returns the URL of an entry after checking that it is readable, because class loaders silently
   * ignore unreadable entries.
   */
  private static URL url(Path file) {
    if (Files.notExists(file)) {
      throw new SetupException("%s: %s does not exist; correct the path".formatted(VARIABLE, file));
    }
    try {
      if (!Files.isDirectory(file)) {
        new JarFile(file.toFile()).close();
      }
      return file.toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalArgumentException(file.toString(), impossible);
    } catch (IOException e) {
      throw new SetupException(
          "%s is not a readable JAR (%s): rebuild or remove it".formatted(file, e.getMessage()), e);
    }
  }

  /**
   * Returns the JARs and class directories that contain a class, in the order in which the loader
   * searches them. A file that is reachable through several paths is listed once.
   */
  static List<String> locationsOf(Class<?> type, ClassLoader loader) {
    String file = type.getName().replace('.', '/') + ".class";
    return loader.resources(file).map(url -> locationOf(url.toString(), file)).distinct().toList();
  }

  private static String locationOf(String url, String file) {
    String root =
        url.startsWith("jar:")
            ? url.substring("jar:".length(), url.lastIndexOf("!/"))
            : url.substring(0, url.length() - file.length());
    try {
      return Path.of(URI.create(root)).toRealPath().toString();
    } catch (IOException | IllegalArgumentException | FileSystemNotFoundException notAFile) {
      return root; // For example, a JAR that is nested in an application's JAR.
    }
  }

  /** Returns advice for the operator on where to put a JAR. */
  String advice(String jar) {
    return "put %s in %s, or list it in %s".formatted(jar, folder, VARIABLE);
  }
}
