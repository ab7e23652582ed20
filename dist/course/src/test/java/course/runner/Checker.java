// SPDX-License-Identifier: Apache-2.0
package course.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * Compiles and runs the checks of a project. It compiles only the classes that a check uses, so a
 * syntax error in one exercise does not affect the others.
 */
final class Checker {
  private static final int MAX_REASON_LENGTH = 600;

  private final Path tests;
  private final Path sources;

  /** The compiled checks. Parts that share a class also share its cached simulations. */
  private final Map<String, ClassLoader> compiled = new HashMap<>();

  Checker(Path project) {
    tests = project.resolve("src/test/java");
    sources = project.resolve("src/main/java");
  }

  /** Returns one line that says why a part fails, or empty if the part passes. */
  Optional<String> failureOf(Part part) throws IOException {
    return compile(part).or(() -> run(part)).map(Checker::oneLine);
  }

  /** Compiles a check unless it is already compiled, and returns the first error. */
  private Optional<String> compile(Part part) throws IOException {
    if (compiled.containsKey(part.testClass())) {
      return Optional.empty();
    }
    Path classes = new TemporaryDirectory().path();
    List<String> options =
        List.of(
            "-g",
            "-proc:none",
            "--release",
            "25", // As in pom.xml.
            "-d",
            classes.toString(),
            "-sourcepath",
            tests + File.pathSeparator + sources);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    SubmissionRules rules = new SubmissionRules(tests, sources);
    // The file manager would complain about comments that are not in UTF-8, which do no harm.
    try (StandardJavaFileManager files = compiler.getStandardFileManager(_ -> {}, null, UTF_8)) {
      var check = files.getJavaFileObjects(part.sourceIn(tests));
      JavacTask task = (JavacTask) compiler.getTask(null, files, found, options, null, check);
      task.addTaskListener(rules);
      if (task.call() && rules.firstViolation().isEmpty()) {
        compiled.put(part.testClass(), new URLClassLoader(new URL[] {classes.toUri().toURL()}));
        return Optional.empty();
      }
    }
    return found.getDiagnostics().stream()
        .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
        .map(Checker::describe)
        .findFirst()
        .or(rules::firstViolation)
        .or(() -> Optional.of("the compiler crashed"));
  }

  private static String describe(Diagnostic<? extends JavaFileObject> error) {
    JavaFileObject file = error.getSource();
    String place =
        file == null
            ? ""
            : Path.of(file.toUri()).getFileName() + ":" + error.getLineNumber() + ": ";
    return place + error.getMessage(Locale.ROOT);
  }

  private Optional<String> run(Part part) {
    // JUnit and ArchUnit find classes through the context class loader.
    Thread.currentThread().setContextClassLoader(compiled.get(part.testClass()));
    return TestRun.firstFailure(
            part.method().isEmpty()
                ? DiscoverySelectors.selectClass(part.testClass())
                : DiscoverySelectors.selectMethod(part.testClass(), part.method()))
        .map(failure -> failure.reason() + placeOf(failure.cause()));
  }

  /** Returns the innermost line of the student's code in a stack trace, if there is one. */
  private String placeOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .flatMap(cause -> Arrays.stream(cause.getStackTrace()))
        .filter(this::isStudentCode)
        .map(frame -> " (at " + frame.getFileName() + ":" + frame.getLineNumber() + ")")
        .findFirst()
        .orElse("");
  }

  private boolean isStudentCode(StackTraceElement frame) {
    Path file =
        Path.of(frame.getClassName().replace('.', '/'))
            .resolveSibling(String.valueOf(frame.getFileName()));
    return Files.exists(sources.resolve(file))
        || (!file.startsWith("course") && Files.exists(tests.resolve(file)));
  }

  /** Removes line breaks and control characters, and the middle of a long text. */
  static String oneLine(String text) {
    String line = text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
    int half = MAX_REASON_LENGTH / 2;
    return line.length() <= MAX_REASON_LENGTH
        ? line
        : line.substring(0, half) + " ... " + line.substring(line.length() - half);
  }
}
