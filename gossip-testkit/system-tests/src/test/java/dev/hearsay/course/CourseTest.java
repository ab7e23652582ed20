// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.howto.HowToPage;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages in {@code docs/course} agree with the checks and the sample solutions. */
@Tag("slow")
class CourseTest {
  private static final Path COURSE = Repository.file("docs/course");
  private static final String CHECK = "./check ";
  private static final String HEARSAY = "hearsay ";

  /** The results of checks with the sample solutions, which several tests need. */
  private static final Map<String, CommandResult> RESULTS = new HashMap<>();

  @TempDir private static Path directory;
  private static CourseProject unsolved;
  private static CourseProject solved;

  @BeforeAll
  static void copyProjects() throws IOException {
    unsolved = CourseProject.unsolved(directory);
    solved = CourseProject.solved(directory);
  }

  static List<String> pages() throws IOException {
    return CourseProject.filesIn(COURSE).stream()
        .map(file -> COURSE.relativize(file).toString())
        .filter(name -> name.endsWith(".md"))
        .toList();
  }

  static List<String> exercises() throws IOException {
    return pages().stream().filter(name -> Character.isDigit(name.charAt(0))).toList();
  }

  static Stream<QuotedOutput> quotes() throws IOException {
    return pages().stream().flatMap(name -> QuotedOutput.in(page(name)).stream());
  }

  private static HowToPage page(String name) {
    return HowToPage.of("../course/" + name);
  }

  private static List<String> commands(String exercise) {
    return page(exercise).commands().stream().map(words -> String.join(" ", words)).toList();
  }

  private static String numberOf(String exercise) {
    return exercise.substring(0, exercise.indexOf('-'));
  }

  /** Returns the marks for each part of an exercise. */
  private static Map<String, Integer> marksOf(String exercise) {
    return Repository.read("dist/course/checks.txt")
        .lines()
        .filter(line -> line.startsWith(numberOf(exercise) + "."))
        .map(line -> line.split(" +", 3))
        .collect(Collectors.toMap(fields -> fields[0], fields -> Integer.valueOf(fields[1])));
  }

  private static CommandResult checkSolution(String name) {
    return RESULTS.computeIfAbsent(name, solved::check);
  }

  @ParameterizedTest
  @MethodSource("exercises")
  @Tag("nightly")
  void checksFailAtFirstWithAReadableReason(String exercise) {
    assertThat(reasonOf(unsolved.check(numberOf(exercise)))).doesNotContain("Exception", ".java:");
  }

  @ParameterizedTest
  @MethodSource("exercises")
  void checksPassQuietlyWithTheSolution(String exercise) {
    assertThat(checkSolution(numberOf(exercise)).expectSuccess())
        .contains(marksOf(exercise).keySet().stream().map(part -> "PASS " + part).toList())
        .doesNotContain("WARN", "INFO", "SLF4J");
  }

  @ParameterizedTest
  @MethodSource("exercises")
  @Tag("smoke")
  void pagesShowTheChecksAndTheMarksOfTheMarkingScheme(String exercise) {
    Map<String, Integer> marks = marksOf(exercise);
    int total = marks.values().stream().mapToInt(Integer::intValue).sum();

    assertThat(commands(exercise))
        .filteredOn(
            command -> command.startsWith(CHECK) && !command.equals(CHECK + numberOf(exercise)))
        .hasSameElementsAs(marks.keySet().stream().map(part -> CHECK + part).toList());
    assertThat(page("README.md").text().lines())
        .anyMatch(row -> row.contains("(" + exercise + ")") && row.endsWith("| " + total + " |"));
  }

  @ParameterizedTest
  @MethodSource("quotes")
  @Tag("nightly")
  void commandPrintsTheQuotedOutput(QuotedOutput quote) throws IOException {
    String output = run(quote).out();

    assertThat(quote.isIn(output))
        .withFailMessage(
            "a page quotes%n%s%nbut %s prints%n%s", quote.text(), quote.command(), output)
        .isTrue();
  }

  private static CommandResult run(QuotedOutput quote) throws IOException {
    CourseProject project =
        quote.edit().isEmpty()
            ? solved
            : CourseProject.solved(directory)
                .edit("src/main", quote.edit().getFirst(), quote.edit().getLast());
    if (quote.command().startsWith(HEARSAY)) {
      return project.hearsay(List.of(quote.command().substring(HEARSAY.length())));
    }
    String name = quote.command().substring(CHECK.length());
    return project.equals(solved) ? checkSolution(name) : project.check(name);
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Tag("smoke")
  void everyBlockIsACommandOrCodeOrCheckedOutput(String name) {
    HowToPage page = page(name);
    long blocks = page.text().lines().filter(line -> line.strip().startsWith("```")).count() / 2;
    int input =
        Stream.of("console", "sh", "powershell", "java")
            .mapToInt(kind -> page.fences(kind).size())
            .sum();

    assertThat(blocks - input)
        .as("blocks of output in %s", name)
        .isEqualTo(QuotedOutput.in(page).size());
  }

  @ParameterizedTest
  @MethodSource("exercises")
  @Tag("smoke")
  void codeOfASolutionIsAnExcerptOfItsClass(String exercise) {
    HowToPage solution = page("solutions/" + exercise);

    assertThat(solution.excerpts())
        .hasSameSizeAs(solution.fences("java"))
        .isNotEmpty()
        .allMatch(HowToPage.Excerpt::isInSource);
  }

  @Test
  void projectUsesTheSameArchUnitVersionAsHearsay() {
    String version =
        Repository.read("pom.xml")
            .replaceFirst("(?s).*<archunit.version>(.*)</archunit.version>.*", "$1");

    assertThat(Repository.read("dist/course/pom.xml"))
        .containsIgnoringWhitespaces(
            "<artifactId>archunit</artifactId><version>" + version + "</version>");
  }

  /** The commands run as the pages show them, except that the live map uses any free port. */
  @Test
  @Tag("nightly")
  void commandsOfAllExercisesSucceed() throws IOException {
    List<String> programs = new ArrayList<>();
    for (String exercise : exercises()) {
      for (String command : commands(exercise)) {
        if (command.startsWith(HEARSAY)) {
          programs.add(command.substring(HEARSAY.length()).replace(" --web 8080", " --web"));
        } else if (!command.startsWith(CHECK)) {
          assertThat(command).isEqualTo("mvn compile");
        }
      }
    }
    assertThat(programs).hasSizeGreaterThanOrEqualTo(9);

    unsolved.hearsay(programs).expectSuccess();
  }
}
