// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import dev.hearsay.bootstrap.Repository;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page in {@code docs/howto} whose code and commands can be tested. A code block is an excerpt of
 * a file if the comment {@code <!-- excerpt: FILE -->} stands above it; a line {@code …} in it
 * stands for lines that are left out.
 */
public record HowToPage(String text) {
  private static final Pattern FENCE = Pattern.compile("(?m)^```(\\w+)\\n((?s:.*?))^```$");
  private static final Pattern EXCERPT =
      Pattern.compile("(?m)^<!-- excerpt: (\\S+) -->\\n```\\w+\\n((?s:.*?))^```$");
  private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");
  private static final String OMISSION = "…";

  /** Lines of the page that must be in a file of the repository. */
  public record Excerpt(String file, List<String> lines) {

    /** Whether the file has these lines in this order, apart from indentation and omissions. */
    public boolean isInSource() {
      List<String> rest = stripped(Repository.read(file));
      for (List<String> part : parts()) {
        int index = Collections.indexOfSubList(rest, part);
        if (index < 0) {
          return false;
        }
        rest = rest.subList(index + part.size(), rest.size());
      }
      return true;
    }

    private List<List<String>> parts() {
      List<List<String>> parts = new ArrayList<>();
      parts.add(new ArrayList<>());
      for (String line : lines) {
        if (line.equals(OMISSION)) {
          parts.add(new ArrayList<>());
        } else {
          parts.getLast().add(line);
        }
      }
      return parts;
    }
  }

  /** Reads the page with this file name. */
  public static HowToPage of(String name) {
    return new HowToPage(Repository.read("docs/howto/" + name));
  }

  private static List<String> stripped(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** All excerpts of the page. */
  public List<Excerpt> excerpts() {
    List<Excerpt> excerpts = new ArrayList<>();
    Matcher excerpt = EXCERPT.matcher(text);
    while (excerpt.find()) {
      excerpts.add(new Excerpt(excerpt.group(1), stripped(excerpt.group(2))));
    }
    return excerpts;
  }

  /** The lines of each code block in this language, without indentation and empty lines. */
  public List<List<String>> fences(String language) {
    List<List<String>> fences = new ArrayList<>();
    Matcher fence = FENCE.matcher(text);
    while (fence.find()) {
      if (fence.group(1).equals(language)) {
        fences.add(stripped(fence.group(2)));
      }
    }
    return fences;
  }

  /** The words of each command in the console blocks. */
  public List<List<String>> commands() {
    return fences("console").stream().flatMap(List::stream).map(HowToPage::words).toList();
  }

  /** Splits a command as a shell does, and removes the double quotes around words. */
  public static List<String> words(String command) {
    return WORD.matcher(command).results().map(word -> word.group().replace("\"", "")).toList();
  }
}
