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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The exercises in {@code docs/course}, their checks and their solutions. */
@Timeout(CourseTest.MOST_SECONDS)
@Tag("slow")
class CourseTest {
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

  /** An edit that breaks the solution of exercise 9, and the complaint of the part's check. */
  private record Mistake(String part, String right, String wrong, String complaint) {}

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake("push", "if (learn(value))", "if (learn(value) | true)", "does not stop"),
          new Mistake("push", "if (isNew)", "if (true)", "delivered a value twice"),
          new Mistake("push", "-> publish(", "-> learn(", "nodes reached"),
          new Mistake("push", "randomPeers(peers)", "peers().subList(0, peers)", "nodes reached"),
          new Mistake("push", "FAN_OUT = 4", "FAN_OUT = 23", "from one node"),
          new Mistake("repair", "gossip(1, \"sync", "gossip(0, \"sync", "have all values"),
          new Mistake("repair", "gossip(1, \"sync", "gossip(23, \"sync", "per node and second"),
          new Mistake("detect", "8_000", "2_000", "false positives"),
          new Mistake(
              "detect",
              "Arrays.stream(counters)",
              "java.util.stream.IntStream.range(0, 24).mapToLong(i -> i == node.id() ? counters[i]"
                  + " : 0)",
              "false positives"),
          new Mistake("detect", "> counters[peer]", ">= counters[peer]", "all nodes suspect"),
          new Mistake(
              "detect",
              "> counters[peer]",
              "> counters[peer] && node.millis() - heardMillis[peer] <= TIMEOUT_MILLIS",
              "no node suspects"));

  @Test
  void checksOfTheGossipProtocolRejectTheUsualMistakes() throws Exception {
    String solution = Repository.read("docs/course/solutions/OwnGossip.java");
    Map<String, String> classes = new HashMap<>();
    List<String> checks = new ArrayList<>();
    for (Mistake mistake : MISTAKES) {
      String name = "Wrong" + checks.size();
      classes.put(
          name, solution.replace(mistake.right(), mistake.wrong()).replace("OwnGossip", name));
      classes.put(
          name + "Test",
          """
          package course;
          class NAMETest extends OwnGossipTest {
            Protocol start(Node node) { return new NAME(node); }
          }
          """
              .replace("NAME", name));
      checks.add(name + "Test#" + mistake.part());
    }

    assertThat(
            CourseProject.with(folder.resolve("mistakes"), classes).failures(checks, MOST_SECONDS))
        .zipSatisfy(
            MISTAKES,
            (failure, mistake) -> assertThat(failure).hasMessageContaining(mistake.complaint()));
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

  @Test
  void checkOfAnEndlessLoopEndsOnceAndShowsWhereItWas() throws Exception {
    String loop =
        """
        package course;

        public final class Epidemic {
          public static double missed(int nodes, int fanOut, double senders) {
            while (!Thread.currentThread().isInterrupted()) {}
            return 0;
          }

          public static double share(int nodes, int fanOut) {
            return missed(nodes, fanOut, nodes);
          }
        }
        """;

    List<Throwable> failures =
        CourseProject.with(folder.resolve("loop"), Map.of("Epidemic", loop))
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
        .environment(Map.of("HEARSAY_CLASSPATH", unsolved.jar().toAbsolutePath().toString()))
        .run()
        .expectSuccess();
  }
}
