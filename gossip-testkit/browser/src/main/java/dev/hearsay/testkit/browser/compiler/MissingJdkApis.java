// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.model.CallLocation;
import org.teavm.model.FieldReference;
import org.teavm.model.MethodReference;

/**
 * Reports which JDK APIs the TeaVM compiler is missing, which code uses them, and where to add
 * substitutes.
 */
final class MissingJdkApis {

  private static final String SOURCES = "gossip-testkit/browser/src/main/java/";

  private MissingJdkApis() {}

  /** Returns one message for each missing API. */
  static List<String> describe(List<Problem> problems) {
    Map<String, List<Problem>> byText =
        problems.stream()
            .collect(
                Collectors.groupingBy(MissingJdkApis::text, TreeMap::new, Collectors.toList()));
    return byText.entrySet().stream()
        .map(entry ->
            "%s when compiling to JavaScript.%n  Used by: %s%n  Add it to: %s"
                .formatted(
                    entry.getKey(),
                    entry.getValue().stream()
                        .map(problem -> user(problem.getLocation()))
                        .distinct()
                        .collect(Collectors.joining(", ")),
                    place(entry.getValue().getFirst())))
        .toList();
  }

  private static String text(Problem problem) {
    DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
    problem.render(text);
    return text.getText();
  }

  private static String user(@Nullable CallLocation location) {
    if (location == null) {
      return "unknown";
    }
    String method = location.getMethod().getClassName() + "." + location.getMethod().getName();
    return location.getSourceLocation() == null
        ? method
        : method + " (line " + location.getSourceLocation().getLine() + ")";
  }

  private static String place(Problem problem) {
    Object part = problem.getParams().length == 0 ? "" : problem.getParams()[0];
    return switch (part) {
      case MethodReference method -> source(method.getClassName(), SubstituteMethods.SUFFIX);
      case FieldReference field -> source(field.getClassName(), "");
      default -> source(part.toString(), "");
    };
  }

  /**
   * Returns the source file in which to add a substitute. If the whole class has already been
   * replaced by a substitute class, new methods go directly into that class.
   */
  private static String source(String className, String suffix) {
    String path = (SubstituteClasses.PREFIX + "." + className).replace('.', '/');
    boolean isSubstitute =
        MissingJdkApis.class.getClassLoader().getResource(path + ".class") != null;
    return SOURCES + path + (isSubstitute ? "" : suffix) + ".java";
  }
}
