// SPDX-License-Identifier: Apache-2.0
package course.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Grades a submission with the instructor's checks. Each part runs in its own process, so code that
 * exits, hangs or runs out of memory loses only the marks for that part.
 *
 * <p>Not promised: protection from malicious code. A submission runs with the user's permissions.
 */
public final class Grader {
  private static final String PASS = "PASS";
  private static final String RESULT = "result.txt";
  private static final String SOURCES = "src/main/java";

  /** The files that come from the instructor's project, whatever the submission contains. */
  private static final List<String> GIVEN =
      List.of(
          "src/test/java/course",
          SOURCES + "/course/Message.java",
          SOURCES + "/course/Node.java",
          SOURCES + "/course/Protocol.java");

  /** A process may take this many times the timeout of a test, which does not cover its setup. */
  private static final long TIMEOUT_FACTOR = 10;

  private final Path project;
  private final List<Part> parts;

  /**
   * The outcome of one part.
   *
   * @param verdict {@code PASS}, or {@code FAIL} with the reason
   */
  record Result(Part part, String verdict) {
    boolean passed() {
      return verdict.equals(PASS);
    }

    int marks() {
      return passed() ? part.marks() : 0;
    }
  }

  Grader(Path project, List<Part> parts) {
    this.project = project;
    this.parts = parts;
    Runtime.getRuntime().addShutdownHook(new Thread(Grader::killChildProcesses));
  }

  /**
   * Grades a submission, and prints one line for each part, and the total.
   *
   * @throws IllegalArgumentException if the directory is not a submission
   * @throws IllegalStateException if this process is exiting, for example after Ctrl+C
   */
  List<Result> grade(Path submission, PrintStream out) throws IOException, InterruptedException {
    if (!Files.isDirectory(submission.resolve(SOURCES))) {
      throw new IllegalArgumentException(submission + " is not a submission: it has no " + SOURCES);
    }
    List<Result> results = new ArrayList<>();
    for (Part part : parts) {
      Result result = check(part, submission);
      out.printf("%-5s %s/%s  %s%n", part.name(), result.marks(), part.marks(), result.verdict());
      results.add(result);
    }
    out.printf(
        "Total %s/%s%n",
        results.stream().mapToInt(Result::marks).sum(), parts.stream().mapToInt(Part::marks).sum());
    return results;
  }

  private Result check(Part part, Path submission) throws IOException, InterruptedException {
    TemporaryDirectory combined = new TemporaryDirectory();
    try {
      combine(submission, combined.path());
      return new Result(part, verdictOf(part, combined.path()));
    } finally {
      // After Ctrl+C, this throws, so a check that was cut short is not blamed on the student.
      combined.delete();
    }
  }

  /** Creates a project with the student's sources and the instructor's checks. */
  private void combine(Path submission, Path combined) throws IOException {
    Files.copy(project.resolve(Part.FILE), combined.resolve(Part.FILE));
    copySources(project, combined, Grader::isGiven);
    copySources(submission, combined, file -> !isGiven(file));
  }

  private static boolean isGiven(Path file) {
    return GIVEN.stream().anyMatch(file::startsWith);
  }

  private static void copySources(Path from, Path to, Predicate<Path> wanted) throws IOException {
    try (Stream<Path> files = Files.walk(from.resolve("src"))) {
      for (Path file :
          files.filter(Grader::isSource).map(from::relativize).filter(wanted).toList()) {
        Files.createDirectories(to.resolve(file).getParent());
        Files.copy(from.resolve(file), to.resolve(file));
      }
    }
  }

  /** Excludes symbolic links, which could lead to the instructor's solutions. */
  private static boolean isSource(Path file) {
    return file.toString().endsWith(".java")
        && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  private static String verdictOf(Part part, Path project)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(
        List.of("-Djava.io.tmpdir=" + project, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Grader.class.getName(), part.name()));
    Process process =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    // The secret distinguishes the check's result from a file that the submission wrote.
    String secret = UUID.randomUUID().toString();
    try (Writer input = process.outputWriter(UTF_8)) {
      input.write(secret);
    }
    long seconds = TIMEOUT_FACTOR * Integer.getInteger("check.seconds");
    if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      killChildProcesses();
      // Windows cannot delete the working directory of a running process.
      process.waitFor();
      return "FAIL: timed out after " + seconds + " s";
    }
    Path file = project.resolve(RESULT);
    String result = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    return result.startsWith(secret)
        ? result.substring(secret.length())
        : "FAIL: the process exited before the check finished";
  }

  private static void killChildProcesses() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
  }

  /** The child process: checks one part of the project in the working directory. */
  public static void main(String[] args) throws IOException {
    String secret = new String(System.in.readAllBytes(), UTF_8);
    Path project = Path.of("").toAbsolutePath();
    Optional<String> failure =
        new Checker(project).failureOf(Part.select(project, args[0]).getFirst());
    String result = failure.map(reason -> "FAIL: " + reason).orElse(PASS);
    Files.write(project.resolve(RESULT), (secret + result).getBytes(UTF_8));
    // Skips the submission's shutdown hooks. The parent process deletes the temporary files.
    Runtime.getRuntime().halt(0);
  }
}
