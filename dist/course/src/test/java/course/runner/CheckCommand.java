// SPDX-License-Identifier: Apache-2.0
package course.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command line of the {@code check} script. */
public final class CheckCommand {
  private static final String USAGE =
      """
      ./check 1.2                checks part 2 of exercise 1
      ./check 1                  checks all parts of exercise 1
      ./check 9.2 --run 3        repeats only one of the three runs of a part of exercise 9
      ./check --grade DIRECTORY  prints the marks of a submission
      ./check --csv FILE --grade DIRECTORY...
                                 writes one row of marks per submission, replacing FILE
      ./check --exercises 1,4.2 --grade ...
                                 grades only these exercises or parts
      """;

  private static final Pattern REPLAY = Pattern.compile("(9\\.\\d) --run ([1-3])");

  private CheckCommand() {}

  /**
   * The first argument is the project's directory, and the others come from the user. {@link
   * CheckLauncher} passes the user's arguments in an environment variable instead.
   */
  public static void main(String[] args) {
    try {
      String lines = System.getenv(CheckLauncher.ARGUMENTS);
      List<String> arguments =
          lines == null ? List.of(args).subList(1, args.length) : lines.lines().toList();
      System.exit(run(Path.of(args[0]), arguments));
    } catch (IllegalArgumentException | IllegalStateException e) {
      System.err.println("check: " + e.getMessage());
    } catch (IOException | UncheckedIOException | InterruptedException e) {
      System.err.println("check: " + e);
    }
    System.exit(2);
  }

  /** Runs the command without ending the JVM, and returns the exit code. */
  public static int run(Path project, List<String> args) throws IOException, InterruptedException {
    if (Integer.getInteger("check.seconds", 0) <= 0) {
      throw new IllegalArgumentException("CHECK_SECONDS must be a positive whole number");
    }
    if (args.isEmpty() || args.equals(List.of("--help"))) {
      System.out.print(USAGE);
      return 0;
    }
    if (args.contains(GradeCommand.OPTION)) {
      new GradeCommand(args).run(project);
      return 0;
    }
    Matcher replay = REPLAY.matcher(String.join(" ", args));
    String name = replay.matches() ? replay.group(1) : String.join(" ", args);
    String scope = replay.matches() ? ", but only run " + replay.group(2) + " was checked" : "";
    // The checks of exercise 9 read these properties.
    System.setProperty("check.run", replay.matches() ? replay.group(2) : "all");
    System.setProperty("check.project", project.toString());
    List<Part> parts = Part.select(project, name);
    if (parts.isEmpty()) {
      throw wrongUsage("%s has no exercise or part '%s'".formatted(Part.FILE, name));
    }
    PrintStream out = System.out;
    Checker checker = new Checker(project);
    for (Part part : parts) {
      Optional<String> failure = checker.failureOf(part);
      if (failure.isPresent()) {
        // Silences a loop that has timed out but is still printing.
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        out.println("FAIL " + part.name() + ": " + failure.get());
        return 1;
      }
      out.println("PASS " + part.name() + scope);
    }
    return 0;
  }

  static IllegalArgumentException wrongUsage(String problem) {
    return new IllegalArgumentException("%s. Usage:%n%s".formatted(problem, USAGE.strip()));
  }
}
