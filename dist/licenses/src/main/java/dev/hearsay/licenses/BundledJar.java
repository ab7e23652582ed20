// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a JAR in a distribution says about itself.
 *
 * @param location where the distribution has the JAR
 * @param artifact the artifact ID
 * @param files the JAR's license, notice and properties files, by name
 */
record BundledJar(
    String location,
    String artifact,
    String version,
    boolean hasNativeCode,
    Map<String, String> files) {

  private static final Pattern VERSIONED = Pattern.compile("(.+?)-(\\d.*)\\.jar");
  private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
  private static final Pattern LEGAL =
      Pattern.compile("META-INF/.*(LICENSE|NOTICE)(?!.*\\.class$).*");

  /** Reads {@code hearsay.jar} and the libraries that its manifest lists. */
  static List<BundledJar> ofProgram(Path directory) throws IOException {
    List<String> locations = new ArrayList<>(List.of("hearsay.jar"));
    try (JarFile main = new JarFile(directory.resolve("hearsay.jar").toFile(), false)) {
      String libraries =
          main.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      Stream.of(libraries.split(" ")).sorted().forEach(locations::add);
    }
    List<BundledJar> jars = new ArrayList<>();
    for (String location : locations) {
      jars.add(read(location, directory.resolve(location)));
    }
    return jars;
  }

  static BundledJar read(String location, Path file) throws IOException {
    Map<String, String> files = new TreeMap<>();
    boolean hasNativeCode = false;
    try (JarFile jar = new JarFile(file.toFile(), false)) {
      for (JarEntry entry : jar.stream().filter(each -> !each.isDirectory()).toList()) {
        String name = entry.getName();
        hasNativeCode |= NATIVE.matcher(name).matches();
        if (LEGAL.matcher(name).matches() || name.endsWith(".properties")) {
          files.put(
              name, new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return of(location, String.valueOf(file.getFileName()), hasNativeCode, files);
  }

  /** Describes a JAR whose classes were compiled into another file. */
  static BundledJar compiledInto(String location, String fileName) throws IOException {
    return of(location + " (" + fileName + ")", fileName, false, Map.of());
  }

  private static BundledJar of(
      String location, String fileName, boolean hasNativeCode, Map<String, String> files)
      throws IOException {
    Matcher name = VERSIONED.matcher(fileName);
    if (name.matches()) {
      return new BundledJar(
          location,
          name.group(1),
          name.group(2).replaceFirst("-(classes|linux-.*)", ""),
          hasNativeCode,
          files);
    }
    String artifact = fileName.substring(0, fileName.lastIndexOf('.'));
    String version = "";
    for (Map.Entry<String, String> file : files.entrySet()) {
      if (file.getKey().endsWith("/" + artifact + "/pom.properties")) {
        version = property(file.getValue(), "version").orElse("");
      }
    }
    return new BundledJar(location, artifact, version, hasNativeCode, files);
  }

  private static Optional<String> property(String file, String key) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(file));
    return Optional.ofNullable(properties.getProperty(key));
  }

  boolean isHearsay() {
    return files.containsKey("META-INF/maven/dev.hearsay/" + artifact + "/pom.properties");
  }

  /** Returns the license and notice files, by name. */
  Map<String, String> legalTexts() {
    Map<String, String> texts = new TreeMap<>(files);
    texts.keySet().removeIf(name -> !LEGAL.matcher(name).matches());
    return texts;
  }

  /** Returns whether the JAR contains the text of its own license. */
  boolean hasLicense() {
    return legalTexts().keySet().stream().anyMatch(name -> name.startsWith("META-INF/LICENSE"));
  }

  /** Returns the version of a component in this JAR, or empty if it is not where the table says. */
  Optional<String> versionOf(Component component) throws IOException {
    if (component.isWholeJar()) {
      return Optional.of(version).filter(known -> !known.isEmpty());
    }
    int separator = component.version().indexOf('#');
    if (separator < 0) {
      return Optional.of("as included in this JAR");
    }
    return property(
        files.getOrDefault(component.version().substring(0, separator), ""),
        component.version().substring(separator + 1));
  }
}
