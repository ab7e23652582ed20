// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.SetupException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class OutputTargetTest {
  private final StringWriter out = new StringWriter();

  @Test
  void dashMeansStandardOutput() {
    target("-").writeJson(result(), new PrintWriter(out));

    assertThat(out.toString().strip())
        .isEqualTo("{\"name\":\"a \\\"b\\\"\\n\",\"missing\":null,\"sums\":{\"p50\":8.1}}");
  }

  @Test
  void existingFileIsReplaced(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("result.json");
    Files.writeString(file, "an older and longer result ".repeat(100));

    OutputTarget target = target(file.toString());
    target.check();
    target.writeJson(result(), new PrintWriter(out));

    assertThat(Files.readString(file)).startsWith("{\"name\"").endsWith("}}\n");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void withoutOptionNothingIsWritten() {
    target(null).check();
    target(null).writeJson(result(), new PrintWriter(out));

    assertThat(out.toString()).isEmpty();
  }

  @Test
  void missingFolderIsRejectedByTheCheck(@TempDir Path folder) {
    OutputTarget target = target(folder.resolve("none/result.json").toString());

    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(target::check)
        .withMessageContaining(
            "--json "
                + folder.resolve("none/result.json")
                + ": directory "
                + folder.resolve("none")
                + " does not exist");
  }

  @Test
  void whatCannotBeWrittenIsRejectedByTheCheck(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "x");

    assertRejected(folder.toString(), "this is a directory; specify a file");
    assertRejected("", "this is a directory; specify a file");
    assertRejected(file.resolve("result.json").toString(), "directory " + file + " does not exist");
    assertRejected(folder.resolve("n".repeat(300)).toString(), "cannot be written (");
  }

  @Test
  void nameThatNoFileCanHaveIsRejected() {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> target("a\0b"))
        .withMessageStartingWith("--json a\0b: ");
  }

  @Test
  void checkLeavesNothingBehind(@TempDir Path folder) throws IOException {
    Path old = Files.writeString(folder.resolve("old.json"), "old");

    target(old.toString()).check();
    target(folder.resolve("new.json").toString()).check();

    assertThat(old).hasContent("old");
    assertThat(folder).isDirectoryNotContaining("glob:**new.json");
  }

  @Test
  void failureAfterTheWorkIsOneLine(@TempDir Path folder) {
    OutputTarget target = target(folder.resolve("none/result.json").toString());

    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> target.writeJson(result(), new PrintWriter(out)))
        .withMessageContaining("cannot be written");
  }

  @Test
  void reportGivesWayToAResultOnStandardOutput() {
    CommandLine command =
        new CommandLine(CommandLine.Model.CommandSpec.create())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out));

    assertThat(OutputTarget.report(command, target(null), target("-"))).isSameAs(command.getErr());
    assertThat(OutputTarget.report(command, target("file"))).isSameAs(command.getOut());
  }

  private static void assertRejected(String argument, String problem) {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(target(argument)::check)
        .withMessageStartingWith("--json " + argument + ": ")
        .withMessageContaining(problem);
  }

  private static OutputTarget target(@Nullable String argument) {
    return OutputTarget.fileOrStandardOutput("--json", argument);
  }

  private static Map<String, @Nullable Object> result() {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("name", "a \"b\"\n");
    result.put("missing", null);
    result.put("sums", Map.of("p50", 8.1));
    return result;
  }
}
