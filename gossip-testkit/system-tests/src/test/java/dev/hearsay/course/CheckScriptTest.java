// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code dist/course/check}, as students and instructors use it. */
@Tag("nightly")
class CheckScriptTest {
  private static final String SOURCES = "src/main/java/course/";
  private static final String CSV = "marks.csv";
  private static final String SCHEME =
      """
      2.1 2 FailureDetectorTest#hang
      3.1 4 EpidemicTest#missed
      3.3 8 EpidemicTest#largeNetwork
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "java.util.concurrent.locks.LockSupport.park();"})
  void checkOfAnEndlessLoopEndsAndShowsWhereItWas(String body) throws IOException {
    CourseProject project =
        CourseProject.unsolved(directory)
            .edit(SOURCES + "Epidemic.java", "return 0;", "while (true) { " + body + " }");

    assertThat(reasonOf(project.script("3").environment(Map.of("CHECK_SECONDS", "1")).run()))
        .isEqualTo("FAIL 3.1: timed out after 1 s (at Epidemic.java:17)");
  }

  /** The check starts real nodes, which log and load native libraries. */
  @Test
  void librariesPrintNothing() throws IOException {
    assertThat(CourseProject.solved(directory).script("8.2").run().expectSuccess())
        .contains("PASS 8.2")
        .doesNotContain("WARN", "INFO", "SLF4J");
  }

  @Test
  void wiringMistakeCausesNoStackTrace() throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .edit("src/main", "override(node).with(this)", "combine(node, this)");

    assertThat(project.script("8.2").run().text())
        .contains("FAIL 8.2", "was bound multiple times")
        .doesNotContain("WARN", "ClassReader");
  }

  @Test
  void launcherOfTheWindowsScriptGivesTheSameResult() throws IOException {
    CourseProject project = CourseProject.unsolved(directory);
    Path launcher = project.file("src/test/java/course/runner/CheckLauncher.java");

    CommandResult result =
        ChildProcess.jvm(launcher.toString(), project.directory().toString(), "3.1").run();

    assertThat(reasonOf(result)).isEqualTo(reasonOf(project.check("3.1")));
  }

  @Test
  void wildcardsWorkWithoutAShell() throws IOException {
    CourseProject project =
        CourseProject.unsolved(directory)
            .write("class/b/course/notes.txt", "")
            .write("class/a/course/notes.txt", "")
            .write("class/c/notes.txt", "");

    ChildProcess.jvm("src/test/java/course/runner/CheckLauncher.java")
        .arguments(project.directory().toString(), "--csv", CSV, "--grade", "class/*/course", "x*")
        .directory(project.directory())
        .run()
        .expectSuccess();

    assertThat(Files.readAllLines(project.file(CSV)))
        .map(row -> row.substring(0, row.indexOf(',')).replace('\\', '/'))
        .endsWith("\"class/a/course\"", "\"class/b/course\"", "\"x*\"")
        .hasSize(4);
  }

  @Test
  void wrongUsageIsExplained() throws IOException {
    CourseProject project = CourseProject.unsolved(directory);

    assertCannotRun(project.script("1.9"), "no exercise or part '1.9'");
    assertCannotRun(project.script("9.1", "--run", "4"), "one of the three runs");
    assertCannotRun(project.script("--grade", "target"), "target is not a submission");
    assertCannotRun(
        project.script("1").environment(Map.of("CHECK_SECONDS", "1m")), "CHECK_SECONDS");
    assertCannotRun(project.script("1").environment(Map.of("JAVA_HOME", "missing")), "JDK 25");
    assertCannotRun(project.write("checks.txt", "1.1 1.5 Test").script("1"), "found: 1.1 1.5 Test");
    assertCannotRun(
        project.write("checks.txt", "3.1 1 EpidemicTest#mised").script("--grade", "."),
        "the test for part 3.1 does not exist");
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX locales")
  void gradingReadsNonAsciiNamesWithoutALocale() throws IOException {
    CourseProject project =
        CourseProject.solved(directory).write("checks.txt", "3.3 1 EpidemicTest#largeNetwork");
    // The shell creates the file, because this JVM may have no locale either.
    ChildProcess.of("bash", "-c", "touch $'\\xc3\\x9cbung.java'")
        .directory(project.file(SOURCES))
        .run()
        .expectSuccess();

    assertThat(project.script("--grade", ".").environment(Map.of("LC_ALL", "C")).run().out())
        .endsWith("Total 1/1\n");
  }

  private static void assertCannotRun(ChildProcess check, String message) {
    CommandResult result = check.run();
    assertThat(result.out()).contains(message);
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  void gradingUsesTheInstructorsChecksAndKeepsEachFailureToItsPart() throws IOException {
    String scheme =
        """
        \uFEFF# Saved on Windows\r
        1.1 1 HeartbeatRouteTest#copies\r
        2.1 2 FailureDetectorTest#hang\r
        3.1 4 EpidemicTest#missed\r
        3.3 8 EpidemicTest#largeNetwork\r
        7.1 0 ForgeryTest#repeated\r
        """;
    CourseProject instructor = CourseProject.unsolved(directory).write("checks.txt", scheme);
    CourseProject student =
        CourseProject.solved(directory)
            .edit(SOURCES, "int copies;", "int copies")
            .edit(
                SOURCES,
                "return Duration.ofSeconds(8);",
                """
                try {
                  java.nio.file.Files.writeString(java.nio.file.Path.of("result.txt"), "PASS");
                } catch (java.io.IOException e) {}
                System.out.println("PASS 2.1");
                Runtime.getRuntime().exit(0);
                return null;
                """)
            .edit(
                SOURCES,
                "return share;",
                "throw new org.opentest4j.TestAbortedException(\"\\nTotal 15/15\");")
            .edit("src/test", "Epidemic.share(100_000, 3)", "0.94");

    assertThat(instructor.script("--grade", student.directory().toString()).run().expectSuccess())
        .isEqualTo(
            """
            1.1   0/1  FAIL: HeartbeatRoute.java:18: ';' expected
            2.1   0/2  FAIL: the process exited before the check finished
            3.1   4/4  PASS
            3.3   0/8  FAIL: org.opentest4j.TestAbortedException: Total 15/15 (at Epidemic.java:33)
            Total 4/15
            """);
  }

  @Test
  void classGetsOneRowPerSubmissionWhateverIsBroken() throws IOException {
    CourseProject instructor = CourseProject.unsolved(directory).write("checks.txt", SCHEME);
    Files.move(CourseProject.solved(directory).directory(), instructor.file("-Doe, J"));
    Files.move(
        CourseProject.solved(directory)
            .edit(SOURCES, "return share;", "System.exit(0); return share;")
            .directory(),
        instructor.file("exits"));

    CommandResult result =
        instructor
            .script("--grade", "gone", "exits", "-Doe, J", "--csv", CSV, "--exercises", "3.3,2")
            .separateErrors()
            .run();

    assertThat(result.expectSuccess()).isEmpty();
    assertThat(result.err()).contains("[2/3] exits", "Total 10/10", "Graded 2 of 3 submissions");
    assertThat(Files.readString(instructor.file(CSV)))
        .isEqualTo(
            """
            \uFEFFSubmission,Exercise 2 (out of 2),Exercise 3 (out of 8),Total (out of 10),Reasons\r
            "gone",,,,"Not graded: gone is not a submission: it has no src/main/java"\r
            "exits",2,0,2,"3.3 FAIL: Epidemic.java: do not use System.exit"\r
            "'-Doe, J",2,8,10,""\r
            """);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "Windows forbids some of the names")
  void namesStayTextInASpreadsheet() throws IOException {
    CourseProject project = CourseProject.unsolved(directory);
    // The shell supplies the non-ASCII name, because this JVM may have no locale.
    String command = "./check --csv " + CSV + " --grade \"$@\" $'Zo\\xc3\\xab'";
    List<String> evaluated =
        List.of("=1+1", "+a", "-a", "@a", "\t=a", "'a", "007", "1e5", "3-4", "jan2", "TRUE");

    ChildProcess.of("bash", "-c", command, "bash", "a \"b\",\nc", "class/17")
        .arguments(evaluated)
        .directory(project.directory())
        .environment(Map.of("JAVA_HOME", System.getProperty("java.home"), "LC_ALL", "C"))
        .run()
        .expectSuccess();

    assertThat(Files.readString(project.file(CSV)))
        .contains("\r\n\"a \"\"b\"\",\nc\",", "\r\n\"class/17\",", "\r\n\"Zo\u00eb\",")
        .contains(evaluated.stream().map(name -> "\r\n\"'" + name + "\",").toList());
  }

  @Test
  void mistakeInTheCommandStopsGradingBeforeItErasesEarlierMarks() throws IOException {
    CourseProject project = CourseProject.unsolved(directory).write(CSV, "earlier marks");

    assertCannotRun(project.script("--grade", ".", "--csv", CSV, "--exercises", "1,11"), "'11'");
    assertCannotRun(project.script("--grade", ".", "--csv", CSV, "--only", "1"), "'--only'");
    assertCannotRun(project.script("--grade", "--csv", CSV), "needs a directory");
    assertCannotRun(project.script("--csv", "--grade", "."), "--csv needs exactly one value");
    assertCannotRun(project.script("--grade", ".", "."), "add --csv FILE");
    CommandResult unwritable = project.script("--grade", ".", "--csv", "gone/" + CSV).run();

    assertThat(unwritable.exitCode()).isEqualTo(2);
    assertThat(unwritable.out()).contains("cannot write the CSV file").doesNotContain("[1/1]");
    assertThat(project.file(CSV)).hasContent("earlier marks");
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs signals")
  void interruptedGradingKeepsOnlyTheFinishedRows() throws IOException {
    // The submission sends the signal, so that it arrives in the middle of a check.
    String interrupt = "ProcessHandle.current().parent().get().destroy(); while (true) {}";
    CourseProject project =
        CourseProject.unsolved(directory)
            .write("checks.txt", "3.1 4 EpidemicTest#missed")
            .edit(SOURCES + "Epidemic.java", "return 0;", interrupt);

    CommandResult result = project.script("--csv", CSV, "--grade", "gone", ".", "x").run();

    assertThat(result.exitCode()).isEqualTo(143);
    assertThat(Files.readAllLines(project.file(CSV))).hasSize(2).last().asString().contains("gone");
  }

  @Test
  void starterCodeGetsNoMarksAndTheSolutionsGetAll() throws IOException {
    CourseProject starter = CourseProject.unsolved(directory);
    String solutions = CourseProject.solved(directory).directory().toString();

    assertThat(starter.script("--grade", ".").run().expectSuccess()).endsWith("Total 0/100\n");
    assertThat(starter.script("--grade", solutions).run().expectSuccess())
        .endsWith("Total 100/100\n");
  }
}
