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

/** Watches the compiler for a student's class that would replace a class that the checks use. */
final class ReservedNames implements TaskListener {
  private static final Set<String> STUDENT_PACKAGES = Set.of("course", "detector");

  private final Path tests;
  private final Path sources;
  private final List<String> violations = new ArrayList<>();

  ReservedNames(Path tests, Path sources) {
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
