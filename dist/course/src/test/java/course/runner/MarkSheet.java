// SPDX-License-Identifier: Apache-2.0
package course.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.summingInt;

import course.runner.Grader.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The marks of a class in CSV format (RFC 4180). Each row is written in one piece as soon as it is
 * added, so an interrupted run keeps its finished rows.
 */
final class MarkSheet {
  /** Without this mark, Excel reads the file in the code page of Windows instead of UTF-8. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The start of a formula, or an apostrophe that a spreadsheet might drop. */
  private static final Pattern FORMULA = Pattern.compile("[\\s\\p{Cc}]*+[-=+@']");

  /** What a spreadsheet converts to a number, a date or a Boolean: 007, 1e5, 3-4, jan2 or true. */
  private static final Pattern VALUE =
      Pattern.compile(
          "(?i)(?=\\D*+\\d)((jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*+)?[\\P{L}e]*+"
              + "|true|false");

  private final OutputStream out;

  /** The possible marks of each exercise, in the order of the columns. */
  private final Map<String, Integer> possible;

  /** Writes the header. The stream must not be buffered, and the caller closes it. */
  MarkSheet(OutputStream out, List<Part> parts) throws IOException {
    this.out = out;
    possible =
        parts.stream()
            .collect(groupingBy(Part::exercise, LinkedHashMap::new, summingInt(Part::marks)));
    List<String> header = new ArrayList<>(List.of(BYTE_ORDER_MARK + "Submission"));
    possible.forEach((name, marks) -> header.add("Exercise " + name + " (out of " + marks + ")"));
    header.add("Total (out of " + parts.stream().mapToInt(Part::marks).sum() + ")");
    header.add("Reasons");
    write(header);
  }

  /** Adds the marks of a submission, and the reason for each part that failed. */
  void add(String submission, List<Result> results) throws IOException {
    Map<String, Integer> earned =
        results.stream()
            .collect(groupingBy(result -> result.part().exercise(), summingInt(Result::marks)));
    List<String> marks = new ArrayList<>();
    possible.keySet().forEach(exercise -> marks.add(String.valueOf(earned.get(exercise))));
    marks.add(String.valueOf(results.stream().mapToInt(Result::marks).sum()));
    writeRow(
        submission,
        marks,
        results.stream()
            .filter(result -> !result.passed())
            .map(result -> result.part().name() + " " + result.verdict())
            .collect(joining(" | ")));
  }

  /** Adds a row whose marks are empty, so that nobody mistakes them for zeros. */
  void addUngraded(String submission, String reason) throws IOException {
    writeRow(submission, Collections.nCopies(possible.size() + 1, ""), reason);
  }

  private void writeRow(String submission, List<String> marks, String reasons) throws IOException {
    List<String> cells = new ArrayList<>(List.of(text(submission)));
    cells.addAll(marks);
    cells.add(text(reasons));
    write(cells);
  }

  private void write(List<String> cells) throws IOException {
    out.write((String.join(",", cells) + "\r\n").getBytes(UTF_8));
  }

  /** Quotes a cell. Quotes do not stop a spreadsheet from evaluating it, but an apostrophe does. */
  private static String text(String cell) {
    boolean evaluated = FORMULA.matcher(cell).lookingAt() || VALUE.matcher(cell).matches();
    return (evaluated ? "\"'" : "\"") + cell.replace("\"", "\"\"") + "\"";
  }
}
