// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.Source;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import detector.domain.HeartbeatDetector;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the bytecode of the student's classes, to enforce the limits that the exercise states.
 * Everything else is allowed.
 */
final class StudentCode {
  /** A test may install the module and override its bindings, so its adapters do not count. */
  private static final String MODULE = "detector.DetectorModule";

  private final JavaClasses classes = new ClassFileImporter().importPackages("detector");

  /** Asserts that the domain reaches the outside world only through its ports. */
  void assertPureDomain() {
    assertAvoids(HeartbeatDetector.class, "the domain", Technology.values());
    assertIndependent("an adapter", name -> name.startsWith("detector.adapter"));
  }

  void assertDomainWithoutGuice() {
    assertIndependent("Guice", name -> name.matches("(com.google|jakarta|javax).inject.*"));
  }

  /** Asserts that a class, and the student's classes that it calls, avoid some technologies. */
  void assertAvoids(Class<?> root, String role, Technology... forbidden) {
    for (JavaClass type : calledBy(root)) {
      for (Technology technology : forbidden) {
        Optional<JavaAccess<?>> call =
            type.getAccessesFromSelf().stream()
                .filter(technology::isUsedBy)
                .min(Comparator.comparingInt(JavaAccess::getLineNumber));
        if (call.isPresent()) {
          throw new AssertionError(
              "%s must not %s, but %s calls %s %s"
                  .formatted(
                      role,
                      technology.action(),
                      type.getName(),
                      call.get().getTarget().getFullName(),
                      call.get().getSourceCodeLocation()));
        }
      }
    }
  }

  private void assertIndependent(String subject, Predicate<String> isItsPackage) {
    for (JavaClass type : domain()) {
      Optional<String> used =
          type.getDirectDependenciesFromSelf().stream()
              .map(dependency -> dependency.getTargetClass().getBaseComponentType())
              .filter(target -> isItsPackage.test(target.getPackageName()))
              .map(JavaClass::getName)
              .sorted()
              .findFirst();
      if (used.isPresent()) {
        throw new AssertionError(
            "the domain must not depend on %s, but %s uses %s"
                .formatted(subject, type.getSimpleName(), used.get()));
      }
    }
  }

  /** Returns the classes in {@code detector.domain} that the check has compiled. */
  List<JavaClass> domain() {
    return classes.stream()
        .filter(type -> type.getPackageName().startsWith("detector.domain"))
        .sorted(Comparator.comparing(JavaClass::getName))
        .toList();
  }

  private Set<JavaClass> calledBy(Class<?> root) {
    Set<JavaClass> found = new LinkedHashSet<>();
    visit(classes.get(root), found);
    return found;
  }

  /** Includes superclasses and the rest of each file, which JUnit may run without any call. */
  private void visit(JavaClass type, Set<JavaClass> found) {
    if (classes.contain(type.getName()) && !type.getName().startsWith(MODULE) && found.add(type)) {
      type.getAccessesFromSelf().stream()
          .map(JavaAccess::getTargetOwner)
          .sorted(Comparator.comparing(JavaClass::getName))
          .forEach(owner -> visit(owner, found));
      type.getAllClassesSelfIsAssignableTo().forEach(parent -> visit(parent, found));
      classes.stream()
          .filter(other -> fileOf(other).equals(fileOf(type)))
          .forEach(neighbor -> visit(neighbor, found));
    }
  }

  private static Optional<String> fileOf(JavaClass type) {
    return type.getSource()
        .flatMap(Source::getFileName)
        .map(name -> type.getPackageName() + "." + name);
  }
}
