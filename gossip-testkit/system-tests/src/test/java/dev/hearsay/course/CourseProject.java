// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** A student's copy of {@code dist/course}, whose checks use the classes of this build. */
record CourseProject(Path directory) {
  static final String CHECK_SECONDS = "180";

  private static final Path STARTER = Repository.file("dist/course");
  private static final Path SOLUTIONS = Repository.file("docs/course/solutions");
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** Creates the project as students get it, in a new subdirectory with a space in its name. */
  static CourseProject unsolved(Path parent) throws IOException {
    Path directory = Files.createTempDirectory(parent, "my course");
    copy(STARTER, directory, file -> !file.startsWith("target"));
    return new CourseProject(directory).write("target/class-path", ChildProcess.CLASS_PATH);
  }

  /** Creates the project with all sample solutions. */
  static CourseProject solved(Path parent) throws IOException {
    CourseProject project = unsolved(parent);
    copy(
        SOLUTIONS,
        project.file("src/main/java/course"),
        file -> file.getNameCount() == 1 && isJava(file));
    copy(SOLUTIONS, project.directory, file -> file.startsWith("src"));
    return project;
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Creates or replaces a file. */
  CourseProject write(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    Files.writeString(file(name), text);
    return this;
  }

  /** Replaces a text in all files below a path. The text must occur at least once. */
  CourseProject edit(String path, String text, String replacement) throws IOException {
    boolean found = false;
    for (Path file : filesIn(file(path))) {
      String source = Files.readString(file);
      if (source.contains(text)) {
        Files.writeString(file, source.replace(text, replacement));
        found = true;
      }
    }
    assertThat(found).as("%s contains %s", path, text).isTrue();
    return this;
  }

  /** Checks an exercise or a part. A test of the script or of a timeout needs {@link #script}. */
  CommandResult check(String name) {
    return InProcessChecks.run(directory, name);
  }

  /** Returns the check script, ready to run. */
  ChildProcess script(String... arguments) {
    return ChildProcess.of(file(OS.WINDOWS.isCurrentOs() ? "check.cmd" : "check").toString())
        .arguments(arguments)
        .directory(directory)
        .timeout(TIMEOUT)
        .environment(
            Map.of("JAVA_HOME", System.getProperty("java.home"), "CHECK_SECONDS", CHECK_SECONDS));
  }

  /** Runs {@code hearsay} with the project's strategies, once for each command line. */
  CommandResult hearsay(List<String> commands) throws IOException {
    PluginJar jar =
        new PluginJar(file("target"))
            .withSources(file("src/main/java/course"), UnaryOperator.identity());
    Files.readAllLines(
            file("src/main/resources/META-INF/services/" + StrategyProvider.class.getName()))
        .forEach(provider -> jar.providing(StrategyProvider.class, provider));
    return ChildProcess.jvm(CommandSequence.class)
        .arguments(commands)
        .directory(directory)
        .timeout(TIMEOUT)
        .environment(Map.of("HEARSAY_CLASSPATH", jar.build(file("target/course.jar")).toString()))
        .run();
  }

  /** Asserts that a check has failed, and returns its last line. */
  static String reasonOf(CommandResult result) {
    assertThat(result.exitCode()).as("the exit code after:%n%s", result.out()).isEqualTo(1);
    String reason = result.out().lines().toList().getLast();
    assertThat(reason).startsWith("FAIL ");
    return reason;
  }

  private static boolean isJava(Path file) {
    return file.toString().endsWith(".java");
  }

  private static void copy(Path from, Path to, Predicate<Path> wanted) throws IOException {
    for (Path file : filesIn(from).stream().map(from::relativize).filter(wanted).toList()) {
      Files.createDirectories(to.resolve(file).getParent());
      Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  static List<Path> filesIn(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
