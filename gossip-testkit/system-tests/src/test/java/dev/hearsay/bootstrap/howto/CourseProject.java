// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.domain.routing.StrategyProvider;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The project {@code dist/course}, compiled: as students get it, or with the classes of {@code
 * docs/course/solutions} in place of its own.
 *
 * @param jar its classes and tests
 */
record CourseProject(Path jar) {
  private static final Path SOURCES = Repository.file("dist/course/src");
  private static final Path SOLUTIONS = Repository.file("docs/course/solutions");

  /** Compiles the project as it is at the beginning of the course. */
  static CourseProject unsolved(Path folder) throws IOException {
    return new CourseProject(sources(folder).build(folder.resolve("course.jar")));
  }

  /** Compiles the project with all solutions. */
  static CourseProject solved(Path folder) throws IOException {
    return solved(folder, UnaryOperator.identity());
  }

  /** Compiles the project with all solutions, after {@code edit} has changed the text of each. */
  static CourseProject solved(Path folder, UnaryOperator<String> edit) throws IOException {
    PluginJar project = sources(folder);
    try (Stream<Path> files = Files.list(SOLUTIONS)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        project.with("course." + name, edit.apply(Files.readString(file)));
      }
    }
    return new CourseProject(project.build(folder.resolve("course.jar")));
  }

  /**
   * Compiles the project with these sources, by class name, in addition to or in place of its own.
   */
  static CourseProject with(Path folder, Map<String, String> classes) throws IOException {
    PluginJar project = sources(folder);
    classes.forEach((name, source) -> project.with("course." + name, source));
    return new CourseProject(project.build(folder.resolve("course.jar")));
  }

  private static PluginJar sources(Path folder) throws IOException {
    PluginJar project =
        new PluginJar(folder)
            .withSources(SOURCES.resolve("main/java"), UnaryOperator.identity())
            .withSources(SOURCES.resolve("test/java"), UnaryOperator.identity());
    Files.readAllLines(
            SOURCES
                .resolve("main/resources/META-INF/services")
                .resolve(StrategyProvider.class.getName()))
        .forEach(provider -> project.providing(StrategyProvider.class, provider));
    return project;
  }

  /**
   * Runs tests of the project, and returns why they fail; nothing if all pass.
   *
   * @param tests names of test classes, or of a method in the form {@code OwnPushTest#time}
   * @param seconds how long each of its methods may take
   */
  List<Throwable> failures(List<String> tests, int seconds)
      throws IOException, ClassNotFoundException {
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    try (URLClassLoader classes = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
      // ArchUnit finds class files through the context class loader.
      thread.setContextClassLoader(classes);
      List<DiscoverySelector> selectors = new ArrayList<>();
      for (String test : tests) {
        String[] names = test.split("#", 2);
        Class<?> type = classes.loadClass("course." + names[0]);
        selectors.add(names.length == 1 ? selectClass(type) : selectMethod(type, names[1]));
      }
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectors)
                  .configurationParameter("check.seconds", String.valueOf(seconds))
                  .build(),
              summary);
    } finally {
      thread.setContextClassLoader(previous);
    }
    if (summary.getSummary().getTestsStartedCount() == 0) {
      throw new IllegalStateException(tests + " are no tests");
    }
    return summary.getSummary().getFailures().stream()
        .map(failure -> failure.getException())
        .toList();
  }
}
