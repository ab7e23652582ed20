// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.testcontainers.images.builder.Transferable;

/**
 * Packs plugins from the test's class path into JARs for a node's {@code plugins} directory. Equal
 * classes yield equal JARs, so that a network with plugins can be reused.
 */
final class PluginJars {
  private static final String DIRECTORY = "/opt/hearsay/plugins/";
  private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** The subdirectories of Gradle's {@code build} that have one directory for each source set. */
  private static final List<String> GRADLE_OUTPUTS =
      List.of("classes/java", "classes/kotlin", "classes/groovy", "classes/scala", "resources");

  private PluginJars() {}

  /**
   * Returns the JARs by their path in the container. One JAR registers the providers, so a provider
   * in a test needs no entry in {@code META-INF/services}.
   *
   * @param libraries one class from each additional JAR or class directory
   */
  static Map<String, Transferable> of(List<Plugin> plugins, List<Class<?>> libraries) {
    List<Path> locations =
        Stream.<Class<?>>concat(
                plugins.stream().map(plugin -> plugin.provider().getClass()), libraries.stream())
            .map(PluginJars::locationOf)
            .flatMap(PluginJars::withRestOfSourceSet)
            .distinct()
            .toList();
    Map<String, Transferable> jars = new LinkedHashMap<>();
    try {
      for (Path location : locations) {
        String name = DIRECTORY + "test-" + jars.size() + ".jar";
        jars.put(
            name,
            file(
                Files.isDirectory(location)
                    ? pack(filesIn(location))
                    : Files.readAllBytes(location)));
      }
      if (!plugins.isEmpty()) {
        jars.put(DIRECTORY + "test-providers.jar", file(pack(services(plugins))));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the plugins in " + locations, e);
    }
    return jars;
  }

  /** Returns the test's class path, including the location of a class that is not on it. */
  static List<Path> classPathOf(Class<?> type) {
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator);
    return Stream.concat(Stream.of(entries).map(Path::of), withRestOfSourceSet(locationOf(type)))
        .map(entry -> entry.toAbsolutePath().normalize())
        .filter(Files::exists)
        .distinct()
        .toList();
  }

  /**
   * Returns the JAR or class directory that contains a class.
   *
   * @throws IllegalArgumentException if the class is part of the JDK or was not loaded from a file
   */
  static Path locationOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL location = source == null ? null : source.getLocation();
    if (location == null || !location.getProtocol().equals("file")) {
      throw new IllegalArgumentException(
          type.getName() + " is not in a JAR or class directory on the class path");
    }
    try {
      return Path.of(location.toURI());
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(
          type.getName() + " has the invalid location " + location, e);
    }
  }

  /**
   * Returns a location, followed by the other output directories of its source set. Maven writes
   * classes and resources to one directory. Gradle has one for each language and one for resources,
   * and IntelliJ IDEA builds a Gradle project into {@code out/production/classes} and {@code
   * out/production/resources}.
   */
  private static Stream<Path> withRestOfSourceSet(Path location) {
    List<String> gradle =
        GRADLE_OUTPUTS.stream().map(each -> each + "/" + location.getFileName()).toList();
    Stream<Path> others = Stream.empty();
    if (gradle.stream().anyMatch(location::endsWith)) {
      others = gradle.stream().map(location.resolve("../../..").normalize()::resolve);
    } else if (location.endsWith("classes")
        && location.resolve("../..").normalize().endsWith("out")) {
      others = Stream.of(location.resolveSibling("resources"));
    }
    return Stream.concat(Stream.of(location), others.filter(Files::isDirectory));
  }

  private static Transferable file(byte[] content) {
    return Transferable.of(content, Enrollment.READABLE);
  }

  private static Map<String, byte[]> filesIn(Path directory) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = directory.relativize(file).toString().replace(File.separatorChar, '/');
        entries.put(name, Files.readAllBytes(file));
      }
    }
    return entries;
  }

  private static Map<String, byte[]> services(List<Plugin> plugins) {
    Map<String, byte[]> entries = new TreeMap<>();
    for (Plugin.Kind kind : Plugin.Kind.values()) {
      String classes =
          plugins.stream()
              .filter(plugin -> plugin.kinds().contains(kind))
              .map(plugin -> plugin.provider().getClass().getName())
              .collect(Collectors.joining("\n"));
      entries.put(
          "META-INF/services/" + kind.service.getName(), classes.getBytes(StandardCharsets.UTF_8));
    }
    return entries;
  }

  private static byte[] pack(Map<String, byte[]> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : entries.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(FIXED_TIME);
        jar.putNextEntry(entry);
        jar.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }
}
