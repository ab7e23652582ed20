// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks of the course in this JVM. In a new JVM, warming up the compiler and the
 * simulator takes longer than most checks. Each check still loads the student's classes again.
 */
final class InProcessChecks {
  private static final Path RUNNER = Repository.file("dist/course/src/test/java/course/runner");

  private static @Nullable Method command;

  private InProcessChecks() {}

  /** Does what {@code ./check NAME} does in a project. */
  static CommandResult run(Path project, String name) {
    PrintStream terminal = System.out;
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    System.setProperty("check.seconds", CourseProject.CHECK_SECONDS);
    try {
      int exitCode = (int) command().invoke(null, project, List.of(name));
      return new CommandResult(exitCode, output.toString(UTF_8), "");
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("cannot run the check " + name, e);
    } finally {
      System.clearProperty("check.seconds");
      System.setOut(terminal);
      Thread.currentThread().setContextClassLoader(loader);
    }
  }

  /** Compiles the runner when it is first needed. The course is not a module of this build. */
  private static Method command() throws IOException, ReflectiveOperationException {
    if (command == null) {
      Path directory =
          Files.createTempDirectory(
              Repository.file("gossip-testkit/system-tests/target"), "runner");
      Path jar =
          new PluginJar(directory)
              .withSources(RUNNER, UnaryOperator.identity())
              .build(directory.resolve("runner.jar"));
      command =
          new URLClassLoader(new URL[] {jar.toUri().toURL()})
              .loadClass("course.runner.CheckCommand")
              .getMethod("run", Path.class, List.class);
    }
    return command;
  }
}
