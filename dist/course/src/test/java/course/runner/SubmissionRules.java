// SPDX-License-Identifier: Apache-2.0
package course.runner;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Watches the compiler for student code that would end a check, or replace or modify its classes.
 */
final class SubmissionRules implements TaskListener {
  private static final Set<String> STUDENT_PACKAGES = Set.of("course", "detector");
  private static final List<String> FORBIDDEN =
      List.of(
          "System.exit",
          "setAccessible",
          "trySetAccessible",
          "privateLookupIn",
          "org.junit.platform",
          "sun.misc");

  private final Path tests;
  private final Path sources;
  private final List<String> violations = new ArrayList<>();

  SubmissionRules(Path tests, Path sources) {
    this.tests = tests;
    this.sources = sources;
  }

  Optional<String> firstViolation() {
    return violations.stream().findFirst();
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() == TaskEvent.Kind.PARSE) {
      Path file = Path.of(event.getSourceFile().getName());
      if (!file.startsWith(tests.resolve("course"))) {
        inspect(file, event.getCompilationUnit());
      }
    }
  }

  private void inspect(Path file, CompilationUnitTree source) {
    Path directory = Path.of(String.valueOf(source.getPackageName()).replace('.', '/'));
    boolean belongsToChecks =
        directory.startsWith("course/hexagon") || directory.startsWith("course/runner");
    if (belongsToChecks || STUDENT_PACKAGES.stream().noneMatch(directory::startsWith)) {
      violations.add(file.getFileName() + ": move this file to the package course or detector");
    }
    FORBIDDEN.stream()
        .filter(source.toString()::contains)
        .forEach(name -> violations.add(file.getFileName() + ": do not use " + name));
    for (Tree declaration : source.getTypeDecls()) {
      if (declaration instanceof ClassTree type
          && isTaken(type.getSimpleName().toString(), directory, file)) {
        violations.add(
            file.getFileName()
                + ": rename "
                + type.getSimpleName()
                + ", because it hides another class");
      }
    }
  }

  private boolean isTaken(String name, Path directory, Path file) {
    return Class.forName(Object.class.getModule(), "java.lang." + name) != null
        || Stream.of(tests, sources)
            .map(root -> root.resolve(directory).resolve(name + ".java"))
            .anyMatch(other -> !other.equals(file) && Files.exists(other));
  }
}
