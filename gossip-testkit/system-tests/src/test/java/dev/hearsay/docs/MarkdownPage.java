// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The headings, links and code of a Markdown file, as GitHub shows them. */
final class MarkdownPage {
  private static final String FENCE = "```";
  private static final Pattern HEADING = Pattern.compile("#{1,6} +(.+)");
  private static final Pattern NUMBERED = Pattern.compile("((?:[A-Z]\\.)?\\d+(?:\\.\\d+)*)\\.? .+");
  private static final Pattern ITEM = Pattern.compile("(?:\\| )?(\\d+)(?:\\.| \\|) .+");
  private static final Pattern CODE = Pattern.compile("`[^`]*`");
  private static final Pattern LINK =
      Pattern.compile("\\[((?:[^\\[\\]]|\\[[^\\[\\]]*])*)]\\(([^)\\s]+)\\)");

  private final Set<String> anchors = new HashSet<>();
  private final Map<String, String> sections = new HashMap<>();
  private final List<Link> links = new ArrayList<>();
  private final List<CodeBlock> blocks = new ArrayList<>();
  private final List<String> inlineCode;

  MarkdownPage(String text) {
    StringBuilder prose = new StringBuilder();
    boolean fenced = false;
    String section = "";
    for (String line : text.lines().toList()) {
      if (line.strip().startsWith(FENCE)) {
        fenced = !fenced;
        if (fenced) {
          String language = line.strip().substring(FENCE.length()).split(" ", 2)[0];
          blocks.add(new CodeBlock(language, new ArrayList<>()));
        }
      } else if (fenced) {
        blocks.getLast().lines().add(line.strip());
      } else {
        prose.append(line).append('\n');
        section = readLine(line, section);
      }
    }
    inlineCode =
        CODE.matcher(prose)
            .results()
            .map(code -> code.group().replace("`", "").replace('\n', ' '))
            .toList();
    LINK.matcher(CODE.matcher(prose).replaceAll("code"))
        .results()
        .map(Link::new)
        .forEach(links::add);
  }

  /** What links can lead to, without the {@code #}. */
  Set<String> anchors() {
    return anchors;
  }

  /**
   * The anchors of numbered sections by their numbers, such as {@code 5.4} or {@code A.2}. Where
   * sections have letters, their items count too: {@code A.2.3} is item 3 of section {@code A.2}.
   */
  Map<String, String> sections() {
    return sections;
  }

  /** All links, also to other sites. */
  List<Link> links() {
    return links;
  }

  List<CodeBlock> blocks() {
    return blocks;
  }

  /** The code in paragraphs and tables, without the backticks. */
  List<String> inlineCode() {
    return inlineCode;
  }

  /** Returns the number of the section that the next line belongs to. */
  private String readLine(String line, String section) {
    var heading = HEADING.matcher(line);
    if (heading.matches()) {
      String anchor = addAnchor(heading.group(1));
      var numbered = NUMBERED.matcher(heading.group(1));
      if (!numbered.matches()) {
        return "";
      }
      sections.put(numbered.group(1), anchor);
      return numbered.group(1);
    }
    var item = ITEM.matcher(line);
    if (item.matches() && !section.isEmpty() && Character.isLetter(section.charAt(0))) {
      sections.put(section + "." + item.group(1), sections.getOrDefault(section, ""));
    }
    return section;
  }

  private String addAnchor(String heading) {
    String name =
        LINK.matcher(heading)
            .replaceAll("$1")
            .strip()
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^\\p{L}\\p{N}_ -]", "")
            .replace(' ', '-');
    String anchor = name;
    for (int copy = 1; !anchors.add(anchor); copy++) {
      anchor = name + "-" + copy;
    }
    return anchor;
  }

  /** A fenced block without its indentation. The language may be empty. */
  record CodeBlock(String language, List<String> lines) {}

  /** A link with its text and its target, as written. */
  record Link(String text, String target) {
    private Link(MatchResult found) {
      this(found.group(1), found.group(2));
    }
  }
}
