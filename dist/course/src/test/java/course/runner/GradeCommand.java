// SPDX-License-Identifier: Apache-2.0
package course.runner;

import course.runner.Grader.Result;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The command {@code check --grade}, for one submission or for a class. */
final class GradeCommand {
  static final String OPTION = "--grade";

  private static final String CSV = "--csv";
  private static final String EXERCISES = "--exercises";
  private static final Set<String> OPTIONS = Set.of(OPTION, CSV, EXERCISES);

  private final Map<String, String> options = new HashMap<>();
  private final List<String> submissions = new ArrayList<>();

  /** Accepts the options and the directories in any order. */
  GradeCommand(List<String> args) {
    for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      if (argument.equals(CSV) || argument.equals(EXERCISES)) {
        String value = rest.hasNext() ? rest.next() : "";
        if (value.isEmpty() || OPTIONS.contains(value) || options.put(argument, value) != null) {
          throw CheckCommand.wrongUsage(argument + " needs exactly one value");
        }
      } else if (!argument.equals(OPTION)) {
        if (argument.startsWith("--") && !Files.exists(Path.of(argument))) {
          throw CheckCommand.wrongUsage("unknown option '" + argument + "'");
        }
        submissions.addAll(args.contains(CSV) ? expand(argument) : List.of(argument));
      }
    }
    if (submissions.isEmpty()) {
      throw CheckCommand.wrongUsage(OPTION + " needs a directory");
    }
    if (submissions.size() > 1 && !options.containsKey(CSV)) {
      throw CheckCommand.wrongUsage("to grade several directories, add " + CSV + " FILE");
    }
  }

  /** Expands each {@code *} in a path as bash does, because the shells of Windows do not. */
  private static List<String> expand(String argument) {
    File file = new File(argument);
    List<String> paths = file.exists() ? List.of() : matches(file);
    return paths.isEmpty() ? List.of(argument) : paths;
  }

  private static List<String> matches(File pattern) {
    if (!pattern.getPath().contains("*")) {
      return pattern.exists() ? List.of(pattern.getPath()) : List.of();
    }
    File parent = pattern.getParentFile();
    List<String> paths = new ArrayList<>();
    for (String directory : parent == null ? List.of("") : matches(parent)) {
      String[] names = new File(directory).getAbsoluteFile().list();
      Stream.of(names == null ? new String[0] : names)
          .filter(name -> !name.startsWith(".") && matches(name, pattern.getName()))
          .sorted()
          .forEach(name -> paths.add(Path.of(directory, name).toString()));
    }
    return paths;
  }

  private static boolean matches(String name, String pattern) {
    String glob = pattern.replaceAll("[\\[{?\\\\]", "\\\\$0");
    return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(name));
  }

  void run(Path project) throws IOException, InterruptedException {
    List<Part> parts = selectedParts(project);
    Grader grader = new Grader(project, parts);
    if (!options.containsKey(CSV)) {
      grader.grade(Path.of(submissions.getFirst()), System.out);
      return;
    }
    // The file is opened last, so that a mistake in the command does not erase earlier marks.
    try (OutputStream file = new FileOutputStream(options.get(CSV))) {
      gradeAll(grader, new MarkSheet(file, parts));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot write the CSV file: " + e.getMessage(), e);
    }
  }

  /** Returns the selected parts that have marks, in the order of {@code checks.txt}. */
  private List<Part> selectedParts(Path project) throws IOException {
    List<Part> parts = Part.in(project).stream().filter(part -> part.marks() > 0).toList();
    if (!options.containsKey(EXERCISES)) {
      return parts;
    }
    List<String> names = List.of(options.get(EXERCISES).split(",", -1));
    for (String name : names) {
      if (parts.stream().noneMatch(part -> part.belongsTo(name.strip()))) {
        throw CheckCommand.wrongUsage(
            Part.FILE + " has no marks for an exercise or part '" + name + "'");
      }
    }
    return parts.stream()
        .filter(part -> names.stream().map(String::strip).anyMatch(part::belongsTo))
        .toList();
  }

  /** Throws an {@link IOException} only if the sheet cannot be written. */
  private void gradeAll(Grader grader, MarkSheet sheet) throws IOException, InterruptedException {
    int started = 0;
    int graded = 0;
    for (String submission : submissions) {
      System.err.printf("[%s/%s] %s%n", ++started, submissions.size(), Checker.oneLine(submission));
      List<Result> results;
      try {
        results = grader.grade(Path.of(submission), System.err);
      } catch (IllegalArgumentException | IOException | UncheckedIOException e) {
        String cause = e instanceof IllegalArgumentException ? e.getMessage() : e.toString();
        String reason = Checker.oneLine("Not graded: " + cause);
        sheet.addUngraded(submission, reason);
        System.err.println(reason);
        continue;
      }
      sheet.add(submission, results);
      graded++;
    }
    System.err.printf("Graded %s of %s submissions: %s%n", graded, started, options.get(CSV));
  }
}
