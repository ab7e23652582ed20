// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code dist/handout}, which copies the last commit for students. */
@Tag("slow")
class HandoutTest {
  @TempDir private Path directory;

  @BeforeAll
  static void requireGit() {
    assumeTrue(Files.exists(Repository.file(".git")), "the sources are not a Git checkout");
  }

  private CommandResult handout(String target) {
    return ChildProcess.of(Repository.file("dist/handout").toString(), target)
        .directory(directory)
        .run();
  }

  @Test
  void copyHasTheCourseButNoTraceOfTheSolutions() throws IOException {
    handout("fall term/hearsay").expectSuccess();

    Path copy = directory.resolve("fall term/hearsay");
    assertThat(copy.resolve("dist/course/check")).isExecutable();
    assertThat(copy.resolve("docs/course/1-heartbeat.md")).content().contains("./check 1.2");
    assertThat(copy.resolve("docs/course/solutions")).doesNotExist();
    assertThat(copy.resolve(".git")).doesNotExist();
    for (Path file : CourseProject.filesIn(copy)) {
      assertThat(new String(Files.readAllBytes(file), UTF_8))
          .withFailMessage("%s quotes a solution or links to one", file)
          .doesNotContain("jumpOfSender", "heardMillis", "(solutions/", "(course/solutions/");
    }
  }

  @Test
  void existingFilesAreLeftAlone() throws IOException {
    Path file = Files.writeString(directory.resolve("README.md"), "mine");

    assertThat(handout(".").exitCode()).isEqualTo(2);
    assertThat(file).hasContent("mine");
  }
}
