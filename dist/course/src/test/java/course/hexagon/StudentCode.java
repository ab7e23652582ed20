// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.Source;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import detector.domain.HeartbeatDetector;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the bytecode of the student's classes, to verify that they keep away from real time and
 * I/O.
 */
final class StudentCode {
  private static final Set<String> DOMAIN_PACKAGES =
      Set.of(
          "java.lang",
          "java.math",
          "java.time",
          "java.time.temporal",
          "java.util",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.function",
          "java.util.stream",
          "org.jspecify.annotations");
  private static final Set<String> TEST_PACKAGES =
      Set.of(
          "org.assertj.core.api",
          "org.junit.jupiter.api",
          "org.junit.jupiter.api.function",
          "org.junit.jupiter.params",
          "org.junit.jupiter.params.provider");

  /** The ways in which those packages reach the clock, threads or the checks themselves. */
  private static final Set<String> IMPURE_CLASSES =
      Set.of(
          "Calendar",
          "Class",
          "ClassLoader",
          "Clock",
          "CompletableFuture",
          "Date",
          "Executors",
          "GregorianCalendar",
          "InstantSource",
          "ProcessBuilder",
          "ResourceBundle",
          "Runtime",
          "ServiceLoader",
          "StackWalker",
          "System",
          "Thread",
          "Timer");

  private static final Set<String> IMPURE_METHODS = Set.of("getStackTrace", "now", "sleep", "wait");

  /** Members of impure classes that {@code assert} and debugging output need. */
  private static final Set<String> HARMLESS =
      Set.of("arraycopy", "desiredAssertionStatus", "err", "out");

  private final JavaClasses classes = new ClassFileImporter().importPackages("detector");

  /** Asserts that the detector uses only the domain and the pure parts of the JDK. */
  void assertPureDomain() {
    assertPure(HeartbeatDetector.class, "the domain", name -> name.startsWith("detector.domain"));
  }

  /** Asserts that a test uses only pure classes of the student, and the test libraries. */
  void assertPureTest(Class<?> test) {
    assertPure(
        test,
        "a test in virtual time",
        name -> name.startsWith("detector") || TEST_PACKAGES.contains(name));
  }

  /** Asserts the same for a contract, which must not know the adapters either. */
  void assertPureContract(Class<?> contract) {
    assertPure(
        contract,
        "a contract",
        name ->
            name.equals("detector")
                || name.startsWith("detector.domain")
                || TEST_PACKAGES.contains(name));
  }

  /** Returns these classes, and all of the student's classes that they use, even indirectly. */
  Set<JavaClass> reachableFrom(Class<?>... roots) {
    Set<JavaClass> found = new LinkedHashSet<>();
    Arrays.stream(roots).forEach(root -> visit(classes.get(root), found));
    return found;
  }

  private void visit(JavaClass type, Set<JavaClass> found) {
    if (classes.contain(type.getName()) && found.add(type)) {
      usedBy(type).forEach(used -> visit(used, found));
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

  private void assertPure(Class<?> root, String role, Predicate<String> otherPackages) {
    Predicate<String> allowed = otherPackages.or(DOMAIN_PACKAGES::contains);
    for (JavaClass type : reachableFrom(root)) {
      Stream<String> types =
          usedBy(type)
              .filter(used ->
                  !allowed.test(used.getPackageName()) && !used.isEquivalentTo(PrintStream.class))
              .map(JavaClass::getName);
      Stream<String> members =
          type.getAccessesFromSelf().stream()
              .filter(StudentCode::isImpure)
              .map(access -> access.getTarget().getFullName());
      Optional<String> forbidden = Stream.concat(types, members).sorted().findFirst();
      if (forbidden.isPresent()) {
        throw new AssertionError(
            "%s must not use %s, but %s does".formatted(role, forbidden.get(), type.getName()));
      }
    }
  }

  private static Stream<JavaClass> usedBy(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
        .sorted(Comparator.comparing(JavaClass::getName));
  }

  private static boolean isImpure(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return owner.getPackageName().startsWith("java.")
        && !HARMLESS.contains(access.getName())
        && (IMPURE_CLASSES.contains(owner.getSimpleName())
            || IMPURE_METHODS.contains(access.getName()));
  }
}
