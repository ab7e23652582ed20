// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of {@code THIRD-PARTY.txt}: the components in each bundled JAR, followed by their
 * license texts and notices. Identical texts appear once.
 */
final class ThirdPartyList {
  static final String FILE = "THIRD-PARTY.txt";

  private static final String RULE = "=".repeat(100);
  private static final String HEADER =
      """
      Third-party components

      Hearsay is licensed under the Apache License, Version 2.0. This distribution also contains the
      components below. Their license texts and notices follow the list. Where a standard text has a
      placeholder or names another copyright holder, the holder in the list applies.
      """;

  /** A text, and the components or files that it belongs to. */
  private record Text(String content, Set<String> owners) {}

  private final List<Component> table;
  private final StringBuilder list = new StringBuilder(HEADER);

  /** The texts, by their content without white space. */
  private final Map<String, Text> texts = new LinkedHashMap<>();

  private final List<String> problems = new ArrayList<>();

  ThirdPartyList(List<Component> table) {
    this.table = table;
  }

  /** Adds a JAR, and returns the third-party components in it. */
  List<Component> add(BundledJar jar) throws IOException {
    List<Component> components = table.stream().filter(row -> row.isIn(jar.artifact())).toList();
    check(jar, components);
    if (!components.isEmpty()) {
      list.append('\n').append(jar.location()).append('\n');
      jar.legalTexts().forEach((name, text) -> addText(text, jar.location() + ": " + name));
    }
    for (Component component : components) {
      addEntry(jar, component);
      if (!component.isWholeJar() || !jar.hasLicense()) {
        addStandardTexts(component);
      }
    }
    return components;
  }

  private void check(BundledJar jar, List<Component> components) {
    if (jar.isHearsay() && !jar.hasLicense()) {
      addProblem(jar.location() + " lacks META-INF/LICENSE");
    }
    if (!jar.isHearsay() && components.stream().noneMatch(Component::isWholeJar)) {
      addProblem(jar.location() + " has no entry in components.txt");
    }
    if (jar.hasNativeCode() && components.stream().noneMatch(Component::isNative)) {
      addProblem("the native code in " + jar.location() + " has no entry in components.txt");
    }
  }

  private void addEntry(BundledJar jar, Component component) throws IOException {
    Optional<String> version = jar.versionOf(component);
    if (version.isEmpty()) {
      addProblem(jar.location() + " does not record the version of " + component.name());
    }
    list.append(
        """
          %s
            Version:   %s
            License:   %s
            Copyright: %s
            Source:    %s
        """
            .formatted(
                component.name(),
                version.orElse("unknown"),
                component.license(),
                component.holder(),
                component.source()));
  }

  private void addStandardTexts(Component component) throws IOException {
    for (String id : component.licenseIds()) {
      SpdxTexts.of(id)
          .ifPresentOrElse(
              text ->
                  addText(
                      text,
                      "%s (%s), copyright %s".formatted(component.name(), id, component.holder())),
              () -> addProblem("there is no text for the license " + id));
    }
  }

  private void addText(String content, String owner) {
    texts
        .computeIfAbsent(
            content.replaceAll("\\s", ""), key -> new Text(content, new LinkedHashSet<>()))
        .owners()
        .add(owner);
  }

  /** Records a way in which the distribution fails to say what it contains. */
  void addProblem(String problem) {
    problems.add(problem);
  }

  List<String> problems() {
    return List.copyOf(problems);
  }

  String text() {
    StringBuilder file = new StringBuilder(list);
    for (Text text : texts.values()) {
      file.append('\n').append(RULE).append('\n');
      text.owners().forEach(owner -> file.append(owner).append('\n'));
      file.append(RULE)
          .append("\n\n")
          .append(text.content().replace("\r", "").stripTrailing())
          .append('\n');
    }
    return file.toString();
  }

  /**
   * Writes the file into a directory, and prints the problems. A problem fails the build, unless
   * the system property {@code lenient} is true, as it is in the default build.
   */
  void writeTo(Path directory) throws IOException {
    Files.writeString(Files.createDirectories(directory).resolve(FILE), text());
    problems.forEach(problem -> System.err.println("dist/licenses: " + problem));
    if (!problems.isEmpty() && !Boolean.getBoolean("lenient")) {
      System.exit(1);
    }
  }
}
