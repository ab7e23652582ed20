// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.HomeDirectory;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Where the jars of plugins are.
 *
 * @param folder all jars in it are used; it may not exist
 * @param classPath further jars and folders with classes, in the syntax of Java's class path;
 *     {@code folder/*} stands for all jars in a folder
 */
record PluginPath(Path folder, String classPath) {
  private static final String VARIABLE = "HEARSAY_CLASSPATH";
  private static final String ALL_JARS = "*";

  /** The folder {@code plugins} beside the program's jar, and {@code HEARSAY_CLASSPATH}. */
  static PluginPath ofProgram() {
    String more = System.getenv(VARIABLE);
    return new PluginPath(program().resolveSibling("plugins"), more == null ? "" : more);
  }

  private static Path program() {
    try {
      return Path.of(PluginPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the program does not know where its jar is", e);
    }
  }

  /**
   * The jars and folders with classes, as a class loader takes them.
   *
   * @throws SetupException if one of them does not exist or is no jar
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
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new SetupException(
          "%s cannot be read (%s): give this user the right to read it"
              .formatted(folder, e.getClass().getSimpleName()),
          e);
    }
  }

  /** Class loaders ignore what they cannot read, so it is tried here. */
  private static URL url(Path file) {
    if (Files.notExists(file)) {
      throw new SetupException("%s: there is no %s; correct the path".formatted(VARIABLE, file));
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
          "%s is no jar that can be read (%s): build it again, or remove it"
              .formatted(file, e.getMessage()),
          e);
    }
  }

  /** Tells the operator where to put a jar. */
  String advice(String jar) {
    return "put %s into %s, or name it in %s".formatted(jar, folder, VARIABLE);
  }
}
