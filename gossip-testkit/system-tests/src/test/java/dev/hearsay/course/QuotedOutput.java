// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import dev.hearsay.bootstrap.howto.HowToPage;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A {@code text} block in a page of the course. The comment above it has the form {@code output:
 * COMMAND}, and says which command prints the text with the sample solutions. With {@code output:
 * COMMAND; OLD => NEW}, the solutions are edited first. In the block, {@code …} matches any text.
 *
 * @param edit the old and the new text, or an empty list
 */
record QuotedOutput(String command, List<String> edit, String text) {
  private static final Pattern QUOTE =
      Pattern.compile("<!-- output: (.+) -->\n```text\n([^`]+)\n```");

  static List<QuotedOutput> in(HowToPage page) {
    return QUOTE.matcher(page.text()).results().map(QuotedOutput::of).toList();
  }

  private static QuotedOutput of(MatchResult quote) {
    String[] comment = quote.group(1).split("; ", 2);
    List<String> edit = comment.length == 1 ? List.of() : List.of(comment[1].split(" => ", 2));
    return new QuotedOutput(comment[0], edit, quote.group(2));
  }

  /** Returns whether the output contains the quoted lines in full, and in the same order. */
  boolean isIn(String output) {
    String lines = "\n" + output.replace("\r\n", "\n");
    int position = 0;
    for (String piece : ("\n" + text + "\n").split("…", -1)) {
      position = lines.indexOf(piece, position);
      if (position < 0) {
        return false;
      }
      position += piece.length();
    }
    return true;
  }
}
