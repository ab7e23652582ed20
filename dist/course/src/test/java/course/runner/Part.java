// SPDX-License-Identifier: Apache-2.0
package course.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of an exercise, as listed in {@code checks.txt}.
 *
 * @param name the exercise and the part, such as {@code 1.2}
 * @param method the test method, or an empty string to run the whole class
 */
record Part(String name, int marks, String testClass, String method) {
  static final String FILE = "checks.txt";

  private static final Pattern LINE =
      Pattern.compile("(\\d{1,3}\\.\\d{1,3})\\s++(\\d{1,4})\\s++([\\w.]++)#?(\\w*+)");

  /** Reads all parts of a project. */
  static List<Part> in(Path project) throws IOException {
    return new String(Files.readAllBytes(project.resolve(FILE)), UTF_8)
        .replace("\uFEFF", "")
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> parse(line).requireTestIn(project))
        .toList();
  }

  /** Returns the part with this name, or all parts of the exercise with this number. */
  static List<Part> select(Path project, String name) throws IOException {
    return in(project).stream().filter(part -> part.belongsTo(name)).toList();
  }

  private static Part parse(String line) {
    Matcher fields = LINE.matcher(line);
    if (!fields.matches()) {
      throw new IllegalArgumentException(
          FILE + ": expected a part, a whole number of marks and a test, but found: " + line);
    }
    return new Part(
        fields.group(1),
        Integer.parseInt(fields.group(2)),
        "course." + fields.group(3),
        fields.group(4));
  }

  /** Rejects a typo in the file, which must not cost a student any marks. */
  private Part requireTestIn(Path project) {
    Path source = sourceIn(project.resolve("src/test/java"));
    try {
      if (Files.exists(source)
          && (method.isEmpty() || Files.readString(source).contains("void " + method + "("))) {
        return this;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new IllegalArgumentException(FILE + ": the test for part " + name + " does not exist");
  }

  /** Returns the file of the test class, given the root of the test sources. */
  Path sourceIn(Path tests) {
    return tests.resolve(testClass.replace('.', '/') + ".java");
  }

  /** Returns whether the selection is this part's name or the number of its exercise. */
  boolean belongsTo(String selection) {
    return name.equals(selection) || exercise().equals(selection);
  }

  String exercise() {
    return name.substring(0, name.indexOf('.'));
  }
}
