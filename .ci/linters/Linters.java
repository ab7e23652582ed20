// SPDX-License-Identifier: Apache-2.0

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A tool that runs a Java compiler plugin over the sources of all modules. Usage: {@code Linters
 * ROOT CLASSPATH PLUGIN}. The build runs it from source, with the plugin on the tool's class path.
 * It prints all of the plugin's findings and fails if there are any.
 *
 * <p>The modules are compiled in parallel, in one group per processor. Using few groups is cheaper
 * than using many, because each group has to warm up the plugin.
 */
public final class Linters {
  private final Path root;
  private final List<String> options;

  private Linters(Path root, String classPath, String plugin) {
    this.root = root;
    options =
        List.of(
            "-classpath",
            classPath,
            // The course's checks need its starter code, whose unfinished methods are not linted.
            // The system tests need the service's sample.
            "-sourcepath",
            root.resolve("dist/course/src/main/java")
                + File.pathSeparator
                + root.resolve("docs/examples/gossip-service/src/main/java"),
            "-implicit:none",
            "-processorpath",
            System.getProperty("java.class.path"),
            "-proc:none",
            "-Xlint:none",
            "-Xmaxerrs",
            "1000",
            "-Xmaxwarns",
            "1000",
            "-XDcompilePolicy=simple",
            // Class files are not needed.
            "--should-stop=ifError=FLOW",
            "--should-stop=ifNoError=FLOW",
            "-XDaddTypeAnnotationsToSymbol=true",
            "-Xplugin:" + plugin);
  }

  public static void main(String[] args) throws IOException {
    Linters linters = new Linters(Path.of(args[0]), args[1], args[2]);
    List<String> findings =
        linters.groups(Runtime.getRuntime().availableProcessors()).parallelStream()
            .flatMap(sources -> linters.findingsIn(sources).stream())
            .toList();
    findings.forEach(System.err::println);
    System.exit(findings.isEmpty() ? 0 : 1);
  }

  /**
   * Splits the sources of all modules into groups of similar size, keeping each module together.
   */
  private List<List<Path>> groups(int count) throws IOException {
    List<List<Path>> groups = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      groups.add(new ArrayList<>());
    }
    modules().stream()
        .sorted(Comparator.comparingInt(List<Path>::size).reversed())
        .forEach(module ->
            groups.stream().min(Comparator.comparingInt(List::size)).orElseThrow().addAll(module));
    return groups.stream().filter(group -> !group.isEmpty()).toList();
  }

  private List<List<Path>> modules() throws IOException {
    List<List<Path>> modules = new ArrayList<>();
    try (Stream<Path> folders = Files.find(root, 3, (path, attributes) -> path.endsWith("src"))) {
      for (Path folder : folders.sorted().toList()) {
        if (!folder.startsWith(root.resolve("dist"))
            || folder.startsWith(root.resolve("dist/licenses"))) {
          modules.add(sources(folder));
        }
      }
    }
    modules.add(course());
    return modules;
  }

  /** Returns the checks of the course, the sample solutions, and the Vault example. */
  private List<Path> course() throws IOException {
    try (Stream<Path> checks = Files.walk(root.resolve("dist/course/src/test/java/course"));
        Stream<Path> solutions = Files.walk(root.resolve("docs/course"));
        Stream<Path> vault = Files.walk(root.resolve("docs/examples/vault-signer/src"))) {
      return Stream.concat(Stream.concat(checks, solutions), vault)
          .filter(file -> file.toString().endsWith(".java"))
          .toList();
    }
  }

  private static List<Path> sources(Path module) throws IOException {
    Path tests = module.resolve("test");
    try (Stream<Path> files = Files.walk(module)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .filter(file -> file.startsWith(tests) || file.startsWith(module.resolve("main")))
          // Skip the package-info files of the tests. Otherwise, a package with both main and test
          // sources would have two of them.
          .filter(file -> !(file.startsWith(tests) && file.endsWith("package-info.java")))
          .toList();
    }
  }

  private List<String> findingsIn(List<Path> sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(found, null, null)) {
      compiler
          .getTask(null, files, found, options, null, files.getJavaFileObjectsFromPaths(sources))
          .call();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found.getDiagnostics().stream()
        .filter(each -> each.getKind() != Diagnostic.Kind.NOTE)
        .map(this::text)
        .toList();
  }

  private String text(Diagnostic<? extends JavaFileObject> finding) {
    JavaFileObject source = finding.getSource();
    String place =
        source == null
            ? ""
            : root.relativize(Path.of(source.toUri())) + ":" + finding.getLineNumber() + ": ";
    return place + finding.getMessage(Locale.ROOT);
  }
}
