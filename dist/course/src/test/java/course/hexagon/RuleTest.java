// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Inject;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import course.EndlessLoops;
import detector.ArchitectureTest;
import detector.domain.Detector;
import detector.domain.HeartbeatDetector;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks exercise 10, part 5. It adds one class at a time to the domain, and applies the student's
 * rule. The classes have random names and come in random order, so only their code tells them
 * apart.
 */
@ExtendWith(EndlessLoops.class)
class RuleTest {
  private static final List<String> HARMLESS =
      List.of(
          "long f(long a) { return Math.max(a, 0); }",
          "long f() { return java.time.Duration.ofSeconds(5).toMillis(); }",
          "Object f(long a) { return java.time.Instant.ofEpochMilli(a); }",
          "Object f() { return new java.util.HashMap<String, Long>(); }",
          "Object f(java.util.List<String> a) { return a.stream().map(String::strip).toList(); }",
          "Object f(Detector a) { return a.suspects(); }",
          "void f() { throw new IllegalStateException(); }",
          "Clock clock; Network network;");
  private static final List<String> FORBIDDEN =
      List.of(
          "Object f() throws Exception { return new java.net.DatagramSocket(); }",
          "Object f() throws Exception { return java.nio.channels.DatagramChannel.open(); }",
          "Object f() { return new java.net.Socket(); }",
          "java.net.InetSocketAddress address;",
          "Object f() { return new detector.adapter.SampleAdapter(); }",
          "@com.google.inject.Inject Clock clock;",
          "long f() { return System.nanoTime(); }",
          "long f() { return System.currentTimeMillis(); }",
          "Object f() { return java.time.Instant.now(); }",
          "Object f() { return java.time.LocalTime.now(); }",
          "long f() { return java.time.Clock.systemUTC().millis(); }",
          "java.util.function.LongSupplier f() { return System::nanoTime; }",
          "void f() throws Exception { Thread.sleep(100); }",
          "void f(java.time.Duration a) throws Exception { Thread.sleep(a); }");

  /** Stands in for the student's adapters and module, so that this part does not depend on them. */
  private static final String ADAPTER =
      """
      package detector.adapter;
      public class SampleAdapter {
        @com.google.inject.Inject java.net.DatagramSocket socket;
        long f() { return System.nanoTime(); }
      }
      """;

  @TempDir private Path directory;

  @Test
  void ruleRejectsOnlyBrokenDomains() throws Exception {
    ArchRule rule = ArchitectureTest.rule();
    Map<String, String> samples = compileSamples();
    JavaClasses classes =
        new ClassFileImporter().importPaths(directory, locationOf(Detector.class));
    Set<String> design = domainClasses();
    List<String> violations =
        rule.evaluate(only(classes, design::contains)).getFailureReport().getDetails();
    assertThat(violations)
        .withFailMessage(() -> "your code violates your rule: " + violations.getFirst())
        .isEmpty();

    assertThat(
            rule.evaluate(
                    only(classes, each -> design.contains(each) || each.endsWith("SampleAdapter")))
                .hasViolation())
        .withFailMessage("your rule must restrict only the domain, but it rejects an adapter")
        .isFalse();

    Set<String> rejected = new HashSet<>();
    samples.forEach((name, code) -> {
      if (rule.evaluate(only(classes, each -> design.contains(each) || each.equals(name)))
          .hasViolation()) {
        rejected.add(code);
      }
    });
    List<String> mistakes =
        Stream.concat(
                HARMLESS.stream()
                    .filter(rejected::contains)
                    .map("rejects this harmless code in the domain: "::concat),
                FORBIDDEN.stream()
                    .filter(code -> !rejected.contains(code))
                    .map("accepts this code in the domain: "::concat))
            .toList();
    if (mistakes.size() > 1) {
      mistakes.forEach(mistake -> System.out.println("your rule " + mistake));
    }
    assertThat(mistakes)
        .withFailMessage(() ->
            "your rule "
                + mistakes.getFirst()
                + (mistakes.size() > 1
                    ? " (the first of the %s mistakes above)".formatted(mistakes.size())
                    : ""))
        .isEmpty();
    assertGuardsTheDetector(rule, classes, design);
    System.out.printf("your rule rejected all %s broken domains%n", FORBIDDEN.size());
  }

  /** Replaces the student's detector with one that reads the system clock. */
  private void assertGuardsTheDetector(ArchRule rule, JavaClasses classes, Set<String> design)
      throws Exception {
    compile("class HeartbeatDetector { long f() { return System.nanoTime(); } }");
    List<Location> files = new ArrayList<>();
    files.add(Location.of(directory.resolve("detector/domain/HeartbeatDetector.class")));
    design.stream()
        .filter(name -> !name.startsWith(HeartbeatDetector.class.getName()))
        .forEach(
            name -> files.add(Location.of(classes.get(name).getSource().orElseThrow().getUri())));

    assertThat(
            rule.allowEmptyShould(true)
                .evaluate(new ClassFileImporter().importLocations(files))
                .hasViolation())
        .withFailMessage("your rule accepts System.nanoTime() in HeartbeatDetector")
        .isTrue();
  }

  private static Set<String> domainClasses() {
    return new StudentCode().domain().stream().map(JavaClass::getName).collect(Collectors.toSet());
  }

  private static JavaClasses only(JavaClasses classes, Predicate<String> name) {
    return classes.that(
        DescribedPredicate.describe("are selected", type -> name.test(type.getName())));
  }

  /** Returns the code of each sample by the name of its class. */
  private Map<String, String> compileSamples() throws IOException, URISyntaxException {
    Map<String, String> samples = new TreeMap<>();
    StringBuilder source = new StringBuilder();
    for (String code : Stream.concat(HARMLESS.stream(), FORBIDDEN.stream()).toList()) {
      String name = randomName();
      samples.put("detector.domain." + name, code);
      source.append(" class %s { %s }".formatted(name, code));
    }
    compile(source.toString());
    return samples;
  }

  private static String randomName() {
    return new Random()
        .ints(12, 'A', 'Z' + 1)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  private void compile(String domainClasses) throws IOException, URISyntaxException {
    Path file =
        Files.writeString(
            directory.resolve("Samples.java"), "package detector.domain;" + domainClasses);
    Path adapter = Files.writeString(directory.resolve("SampleAdapter.java"), ADAPTER);
    String classPath = locationOf(Detector.class) + File.pathSeparator + locationOf(Inject.class);
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                classPath,
                "-d",
                directory.toString(),
                file.toString(),
                adapter.toString());
    assertThat(exitCode).withFailMessage("the samples do not compile with your classes").isZero();
  }

  private static Path locationOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}
