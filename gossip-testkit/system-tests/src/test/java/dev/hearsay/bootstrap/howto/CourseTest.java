// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.howto.HowToPage.Excerpt;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exercises in {@code docs/course}, their checks and their solutions. */
@Tag("slow")
class CourseTest {
  /** The limit for each check, which excludes time spent waiting for a free CPU. */
  static final int MOST_SECONDS = 180;

  private static final Path COURSE = Repository.file("docs/course");
  private static final String CHECK = "mvn test -Dtest=";

  @TempDir private static Path folder;
  private static CourseProject unsolved;
  private static CourseProject solved;

  @BeforeAll
  static void compile() throws IOException {
    unsolved = CourseProject.unsolved(folder.resolve("unsolved"));
    solved = CourseProject.solved(folder.resolve("solved"));
  }

  /** The names of the pages with an exercise. */
  static List<String> exercises() throws IOException {
    try (Stream<Path> files = Files.list(COURSE)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("\\d.*\\.md"))
          .sorted()
          .toList();
    }
  }

  private static HowToPage page(String name) {
    return HowToPage.of("../course/" + name);
  }

  private static List<String> commands(String exercise) {
    return page(exercise).commands().stream().map(words -> String.join(" ", words)).toList();
  }

  /** The checks of its parts; the first ones may pass from the beginning. */
  @ParameterizedTest
  @MethodSource("exercises")
  void checksFailAtFirstAndPassWithTheSolution(String exercise) throws Exception {
    List<String> checks =
        commands(exercise).stream()
            .filter(command -> command.startsWith(CHECK))
            .map(command -> command.substring(CHECK.length()))
            .toList();
    assertThat(checks).hasSizeGreaterThan(1);

    assertThat(solved.failures(checks, MOST_SECONDS)).isEmpty();
    List<Throwable> failures = new ArrayList<>();
    for (int i = 0; i < checks.size() && failures.isEmpty(); i++) {
      failures.addAll(unsolved.failures(checks.subList(i, i + 1), MOST_SECONDS));
    }
    assertThat(failures).isNotEmpty().allMatch(AssertionError.class::isInstance);
  }

  @Test
  void nodeDoesNotUseASolvedAdapterWithoutTheOverride() throws Exception {
    CourseProject unwired =
        CourseProject.solved(
            folder.resolve("unwired"),
            source -> source.replace("Modules.override(node).with(this)", "node"));

    assertThat(unwired.failures(List.of("FileLedgerModuleTest"), MOST_SECONDS))
        .singleElement(THROWABLE)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the node does not use your ledger");
  }

  /** Makes the edit that the page shows, and expects the message that the page quotes. */
  @Test
  void onlyArchUnitObjectsToTheBrokenBoundary() throws Exception {
    HowToPage exercise = page("8-adapter.md");
    List<String> edited = exercise.fences("java").getFirst();
    CourseProject broken =
        CourseProject.solved(
            folder.resolve("broken"),
            source -> source.replace(edited.getLast(), String.join("\n", edited)));

    assertThat(broken.failures(List.of("FileLedgerTest", "FileLedgerModuleTest"), MOST_SECONDS))
        .isEmpty();
    assertThat(broken.failures(List.of("BoundaryTest"), MOST_SECONDS))
        .singleElement(THROWABLE)
        .isInstanceOf(AssertionError.class)
        .message()
        .isEqualToNormalizingWhitespace(String.join("\n", exercise.fences("text").getFirst()));
  }

  @Test
  void projectUsesTheSameArchUnitVersionAsHearsay() throws IOException {
    String version =
        Repository.read("pom.xml")
            .replaceFirst("(?s).*<archunit.version>(.*)</archunit.version>.*", "$1");

    assertThat(Repository.read("dist/course/pom.xml"))
        .containsIgnoringWhitespaces(
            "<artifactId>archunit</artifactId><version>" + version + "</version>");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "java.util.concurrent.locks.LockSupport.park();"})
  void checkOfAnEndlessLoopEndsOnceAndShowsWhereItWas(String body, @TempDir Path directory)
      throws Exception {
    String loop =
        """
        package course;

        public final class Epidemic {
          public static double missed(int nodes, int fanOut, double senders) {
            while (!Thread.currentThread().isInterrupted()) { BODY }
            return 0;
          }

          public static double share(int nodes, int fanOut) {
            return missed(nodes, fanOut, nodes);
          }
        }
        """;

    List<Throwable> failures =
        CourseProject.with(directory, Map.of("Epidemic", loop.replace("BODY", body)))
            .failures(List.of("EpidemicTest"), 1);

    assertThat(failures).hasSize(1);
    assertThat(failures.getFirst()).hasStackTraceContaining("Epidemic.java:5");
  }

  @ParameterizedTest
  @MethodSource("exercises")
  void codeOfASolutionIsAnExcerptOfItsClass(String exercise) {
    HowToPage solution = page("solutions/" + exercise);

    assertThat(solution.excerpts())
        .hasSameSizeAs(solution.fences("java"))
        .isNotEmpty()
        .allMatch(Excerpt::isInSource);
  }

  /**
   * They run as the page says: in a folder of the student, with the classes of the project. Only
   * the port of a page may be any free one.
   */
  @Test
  @Tag("nightly")
  void commandsOfAllExercisesSucceed() throws Exception {
    List<String> programs = new ArrayList<>();
    for (String exercise : exercises()) {
      for (String command : commands(exercise)) {
        if (command.startsWith("hearsay ")) {
          programs.add(command.substring("hearsay ".length()).replace(" --web 8080", " --web"));
        } else {
          assertThat(command).matches("mvn compile|" + CHECK + "\\w+(#\\w+)?");
        }
      }
    }
    assertThat(programs).hasSizeGreaterThanOrEqualTo(exercises().size());

    ChildProcess.jvm(CommandSequence.class)
        .arguments(programs)
        .directory(folder)
        .timeout(Duration.ofMinutes(20))
        .environment(Map.of("HEARSAY_CLASSPATH", unsolved.jar().toAbsolutePath().toString()))
        .run()
        .expectSuccess();
  }
}
