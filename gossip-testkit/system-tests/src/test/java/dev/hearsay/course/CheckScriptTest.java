// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code dist/course/check}, as students and instructors use it. */
@Tag("slow")
class CheckScriptTest {
  private static final String SOURCES = "src/main/java/course/";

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
  void launcherOfTheWindowsScriptGivesTheSameResult() throws IOException {
    CourseProject project = CourseProject.unsolved(directory);
    Path launcher = project.file("src/test/java/course/runner/CheckLauncher.java");

    CommandResult result =
        ChildProcess.jvm(launcher.toString(), project.directory().toString(), "3.1").run();

    assertThat(reasonOf(result)).isEqualTo(reasonOf(project.check("3.1")));
  }

  @Test
  void wrongUsageIsExplained() throws IOException {
    CourseProject project = CourseProject.unsolved(directory);

    assertCannotRun(project.script("1.9"), "no exercise or part '1.9'");
    assertCannotRun(project.script("9.1", "--run", "4"), "one of the three runs");
    assertCannotRun(project.script("--grade", "target"), "target is not a submission");
    assertCannotRun(
        project.script("1").environment(Map.of("CHECK_SECONDS", "1m")), "CHECK_SECONDS");
    assertCannotRun(project.script("1").environment(Map.of("JAVA_HOME", "missing")), "JDK 21");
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
  @Tag("nightly")
  void starterCodeGetsNoMarksAndTheSolutionsGetAll() throws IOException {
    CourseProject starter = CourseProject.unsolved(directory);
    String solutions = CourseProject.solved(directory).directory().toString();

    assertThat(starter.script("--grade", ".").run().expectSuccess()).endsWith("Total 0/100\n");
    assertThat(starter.script("--grade", solutions).run().expectSuccess())
        .endsWith("Total 100/100\n");
  }
}
