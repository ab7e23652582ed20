// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A row of {@code components.txt}, whose header describes the columns. */
record Component(
    List<String> artifacts,
    String name,
    String version,
    String license,
    String holder,
    String source) {

  private static final int COLUMNS = 6;

  /** Reads the whole table. */
  static List<Component> all() throws IOException {
    try (InputStream table =
        Objects.requireNonNull(Component.class.getResourceAsStream("components.txt"))) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(Component::parse)
          .toList();
    }
  }

  static Component parse(String row) {
    List<String> cells = Stream.of(row.split("\\|", -1)).map(String::strip).toList();
    if (cells.size() != COLUMNS || cells.contains("")) {
      throw new IllegalArgumentException("components.txt needs " + COLUMNS + " columns in: " + row);
    }
    return new Component(
        List.of(cells.get(0).split(" ")),
        cells.get(1),
        cells.get(2),
        cells.get(3),
        cells.get(4),
        cells.get(5));
  }

  boolean isIn(String artifact) {
    return artifacts.stream()
        .anyMatch(id ->
            id.endsWith("*")
                ? artifact.startsWith(id.substring(0, id.length() - 1))
                : artifact.equals(id));
  }

  /** Returns whether this component is the JAR itself, and not something inside it. */
  boolean isWholeJar() {
    return version.equals("jar");
  }

  boolean isNative() {
    return name.endsWith("(native)");
  }

  /** Returns the SPDX identifiers of the licenses that have a text, unlike the public domain. */
  List<String> licenseIds() {
    return Stream.of(license.split(" AND ")).filter(id -> !id.startsWith("LicenseRef-")).toList();
  }
}
