// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.util.diff.Delta;
import org.assertj.core.util.diff.DiffUtils;

/**
 * A script in which each command is followed by its output. A line that starts with a time is
 * output, a line that starts with {@code #} is a comment, and any other text is a command.
 *
 * @param name the file name to use in error messages
 */
record Transcript(String name, String text) {

  private static final Pattern TIME = Pattern.compile("\\b\\d{1,6}\\.\\d{3}\\b");

  /**
   * Runs the script, and returns a copy that has the output of this run. Commands, comments and
   * line endings stay as they are.
   *
   * @throws IllegalArgumentException if a command is invalid; the message has the file and line
   */
  Transcript run() {
    Interpreter interpreter = new Interpreter();
    List<String> lines = lines();
    List<String> result = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (isOutput(line)) {
        continue;
      }
      result.add(line);
      if (!line.isBlank() && !isComment(line)) {
        try {
          result.addAll(interpreter.execute(line.strip()));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException(name + ":" + (i + 1) + ": " + e.getMessage(), e);
        }
      }
    }
    String newline = text.contains("\r\n") ? "\r\n" : "\n";
    return new Transcript(name, String.join(newline, result) + newline);
  }

  /** Returns the lines to remove ({@code -}) and to add ({@code +}) to arrive at {@code other}. */
  List<String> diff(Transcript other) {
    List<String> diff = new ArrayList<>();
    for (Delta<String> delta : DiffUtils.diff(lines(), other.lines()).getDeltas()) {
      diff.add(name + ":" + (delta.getOriginal().getPosition() + 1));
      delta.getOriginal().getLines().forEach(line -> diff.add("-" + line));
      delta.getRevised().getLines().forEach(line -> diff.add("+" + line));
    }
    return diff;
  }

  /**
   * Returns the times, such as 5.010, that a comment quotes although no line of output has them.
   */
  List<String> staleTimes() {
    Set<String> printed = times(lines().stream().filter(Transcript::isOutput)).collect(toSet());
    return times(lines().stream().filter(Transcript::isComment))
        .filter(time -> !printed.contains(time))
        .toList();
  }

  private List<String> lines() {
    return text.lines().toList();
  }

  private static Stream<String> times(Stream<String> lines) {
    return lines.flatMap(line -> TIME.matcher(line).results()).map(MatchResult::group);
  }

  private static boolean isOutput(String line) {
    return TIME.matcher(line.strip()).lookingAt();
  }

  private static boolean isComment(String line) {
    return line.strip().startsWith("#");
  }
}
