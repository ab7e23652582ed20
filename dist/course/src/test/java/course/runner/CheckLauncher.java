// SPDX-License-Identifier: Apache-2.0

package course.runner;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Finds the libraries, compiles the runner and starts it, as the {@code check} script does. {@code
 * check.cmd} runs this file from source, because the class path is too long for a batch file.
 */
public final class CheckLauncher {
  /**
   * The environment variable with the user's arguments, one per line. On a command line, Java for
   * Windows loses the characters that are not in the system's code page, as in students' names.
   */
  static final String ARGUMENTS = "HEARSAY_CHECK_ARGUMENTS";

  private final Path project;
  private final Path sources;
  private final Path classes;

  private CheckLauncher(Path project) {
    this.project = project;
    sources = project.resolve("src/test/java/course/runner");
    classes = project.resolve("target/runner");
  }

  /** The first argument is the project's directory, and the others come from the user. */
  public static void main(String[] args) {
    CheckLauncher launcher = new CheckLauncher(Path.of(args[0]).normalize());
    try {
      System.exit(launcher.run(List.of(args).subList(1, args.length)));
    } catch (IllegalStateException e) {
      System.err.println("check: " + e.getMessage());
    } catch (IOException | InterruptedException e) {
      System.err.println("check: " + e);
    }
    System.exit(2);
  }

  private int run(List<String> arguments) throws IOException, InterruptedException {
    String classPath = classes + File.pathSeparator + libraries();
    compileRunner(classPath);
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + project.resolve("src/test/jvm.options"),
            "-Dcheck.seconds=" + Objects.requireNonNullElse(System.getenv("CHECK_SECONDS"), "60"),
            "-cp",
            classPath,
            "course.runner.CheckCommand",
            project.toString());
    // PowerShell completes a directory as "my course\", which Windows reads as ending in a quote.
    java.environment().put(ARGUMENTS, String.join("\n", arguments).replace("\"", ""));
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(java.environment()::remove);
    return java.inheritIO().start().waitFor();
  }

  private String libraries() throws IOException, InterruptedException {
    Path list = project.resolve("target/class-path");
    // The list is also out of date if the project was copied from another computer.
    if (isOlder(list, project.resolve("pom.xml"))
        || !new File(Files.readString(list).split(File.pathSeparator, 2)[0]).exists()) {
      Files.deleteIfExists(list);
      runMaven(Files.createDirectories(project.resolve("target")).resolve("maven.log"));
    }
    return Files.readString(list).strip();
  }

  private void runMaven(Path log) throws IOException, InterruptedException {
    ProcessBuilder maven = new ProcessBuilder("mvn", "-B", "dependency:build-classpath");
    if (File.separatorChar == '\\') {
      maven.command().addAll(0, List.of("cmd.exe", "/d", "/c"));
    }
    maven.directory(project.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    if (maven.start().waitFor() != 0) {
      String output =
          new String(
              Files.readAllBytes(log), Charset.forName(System.getProperty("native.encoding")));
      if (!output.contains("ERROR") || output.contains("requires Maven version")) {
        output.lines().limit(5).forEach(System.err::println);
        throw new IllegalStateException(
            "Maven did not start, or is too old: install Maven 3.10 or newer, and put it on the"
                + " PATH. See "
                + log);
      }
      throw new IllegalStateException(
          "Maven cannot find the libraries. Did you install Hearsay, as the setup describes? See "
              + log);
    }
  }

  private void compileRunner(String classPath) throws IOException {
    Path marker = classes.resolve("compiled");
    List<Path> files;
    try (Stream<Path> all = Files.list(sources)) {
      files = all.filter(file -> file.getFileName().toString().matches("[^.]+\\.java")).toList();
    }
    if (files.stream().noneMatch(file -> isOlder(marker, file))) {
      return;
    }
    List<String> arguments =
        new ArrayList<>(
            List.of("--release", "25", "-proc:none", "-cp", classPath, "-d", classes.toString()));
    files.forEach(file -> arguments.add(file.toString()));
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))
        != 0) {
      throw new IllegalStateException("cannot compile " + sources);
    }
    Files.deleteIfExists(marker);
    Files.createFile(marker);
  }

  private static boolean isOlder(Path output, Path input) {
    return Files.notExists(output)
        || output.toFile().lastModified() < input.toFile().lastModified();
  }
}
