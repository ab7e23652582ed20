// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.docs;

import static java.util.stream.Collectors.joining;

import dev.hearsay.conventions.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What sources and documentation refer to: types, the targets of links, and sections of the
 * protocol's description. Such a citation is the name of a page, a section sign and a number;
 * several numbers may follow one name. Sections with letters, such as A.8, need no sign.
 *
 * <p>The table in {@code docs/protocol/README.md} says which name stands for which page.
 */
final class DocumentationReferences {
  private static final Path PROTOCOL = Path.of("docs", "protocol");
  private static final String ABOUT_RULES = "hearsay/docs/DocumentationReferencesTest";
  private static final MarkdownPage NO_PAGE = new MarkdownPage("");

  private static final Pattern PAGE_ROW =
      Pattern.compile("(?m)^\\| ([a-z ]+) \\| \\[[^]]+]\\(([a-z-]+\\.md)\\) \\|");
  private static final String SECTION = "(?:§(?:[A-Z]\\.)?|[A-Z]\\.)\\d+(?:\\.\\d+)*";
  private static final String SECTIONS = SECTION + "(?:(?:,? and | to | or |, )" + SECTION + ")*";
  private static final Pattern SECTION_START = Pattern.compile("§|[A-Z]\\.\\d");
  private static final Pattern SEPARATOR = Pattern.compile("§|,? and | to | or |, ");

  private static final Pattern TYPE = Pattern.compile("([a-z.]*[A-Z]\\w*)\\.?(.*)");
  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\n\\s*(?:\\*|//)?\\s*");
  private static final Pattern LINK_MARKS = Pattern.compile("]\\([^)\\s]+\\)|\\[");
  private static final Pattern OTHER_STANDARD = Pattern.compile("RFC \\d+ §[\\d.]+");
  private static final Pattern PAGE_IN_SOURCE =
      Pattern.compile("\\{@code (docs/[\\w/.-]+\\.md)(?:#([\\w-]+))?}");
  private static final Pattern OTHER_SITE = Pattern.compile("[a-z][a-z0-9+.-]*:.*");

  private final Path root;
  private final SourceTree sources;
  private final Map<Path, String> texts = new TreeMap<>();
  private final Map<Path, MarkdownPage> pages = new TreeMap<>();
  private final Map<String, MarkdownPage> protocol = new TreeMap<>();
  private final Pattern citation;

  /**
   * Reads all Java sources below {@code root}, its own pages, its upper READMEs, and {@code docs}.
   */
  DocumentationReferences(Path root) {
    this.root = root;
    sources = SourceTree.below(root);
    sources.files().stream()
        .filter(file -> !SourceTree.unixPath(file).contains(ABOUT_RULES))
        .forEach(file -> texts.put(file, sources.text(file)));
    readPages();
    PAGE_ROW
        .matcher(texts.getOrDefault(PROTOCOL.resolve("README.md"), ""))
        .results()
        .forEach(row -> protocol.put(row.group(1), page(PROTOCOL.resolve(row.group(2)))));
    citation = Pattern.compile("(?:\\b(" + anyName() + ") )?(" + SECTIONS + ")");
  }

  /** The pages of the protocol's description by the names under which they are cited. */
  Map<String, MarkdownPage> protocol() {
    return protocol;
  }

  /** Everything in Java sources that cites the protocol's description. */
  List<String> citationsInSources() {
    return texts.entrySet().stream()
        .filter(file -> file.getKey().toString().endsWith(".java"))
        .flatMap(file -> citations(file.getValue()))
        .map(MatchResult::group)
        .toList();
  }

  /** The citations that name no page or no section of it, each with the file that it is in. */
  List<String> brokenCitations() {
    return texts.entrySet().stream()
        .flatMap(file ->
            citations(file.getValue())
                .filter(found -> !exists(found, file.getKey()))
                .map(found -> SourceTree.unixPath(file.getKey()) + ": " + found.group()))
        .toList();
  }

  /** The links that lead to no file or heading, each with the file that it is in. */
  List<String> brokenLinks() {
    return pages.entrySet().stream()
        .flatMap(page ->
            page.getValue().links().stream()
                .filter(link -> !OTHER_SITE.matcher(link.target()).matches())
                .filter(link -> !leadsSomewhere(link, page.getKey()))
                .map(link -> SourceTree.unixPath(page.getKey()) + ": " + link.target()))
        .toList();
  }

  /** The pages and headings that Javadoc names but that do not exist, each with its source file. */
  List<String> brokenLinksInSources() {
    return texts.entrySet().stream()
        .filter(
            file -> file.getKey().toString().endsWith(".java") && file.getValue().contains("docs/"))
        .flatMap(file ->
            PAGE_IN_SOURCE
                .matcher(LINE_BREAK.matcher(file.getValue()).replaceAll(" "))
                .results()
                .filter(link -> !hasHeading(Path.of(link.group(1)), link.group(2)))
                .map(link -> SourceTree.unixPath(file.getKey()) + ": " + link.group()))
        .toList();
  }

  private boolean hasHeading(Path file, @Nullable String anchor) {
    return pages.containsKey(file) && (anchor == null || page(file).anchors().contains(anchor));
  }

  /** The texts of all pages and sources whose paths contain {@code part}. */
  List<String> textsOf(String part) {
    return texts.entrySet().stream()
        .filter(file -> SourceTree.unixPath(file.getKey()).contains(part))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Whether a {@code package.Type}, {@code Type}, {@code Type.Nested} or {@code Type.method}
   * exists.
   */
  boolean hasType(String name) {
    Matcher parts = TYPE.matcher(name);
    if (!parts.matches()) {
      return false;
    }
    String file = "/" + parts.group(1).replace('.', '/') + ".java";
    Pattern member = Pattern.compile("\\b" + parts.group(2) + "\\b");
    return sources.files().stream()
        .filter(source -> SourceTree.unixPath(source).endsWith(file))
        .anyMatch(source -> member.matcher(sources.text(source)).find());
  }

  private Stream<MatchResult> citations(String text) {
    // Most files cite nothing, and the search below is slow.
    if (!SECTION_START.matcher(text).find()) {
      return Stream.empty();
    }
    String line = LINE_BREAK.matcher(text).replaceAll(" ");
    String plain = LINK_MARKS.matcher(line).replaceAll("");
    return citation
        .matcher(OTHER_STANDARD.matcher(plain).replaceAll(""))
        .results()
        .filter(found -> found.group(1) != null || found.group().contains("§"));
  }

  /** Pages of the protocol's description may cite their own sections without a name. */
  private boolean exists(MatchResult found, Path file) {
    MarkdownPage own = file.startsWith(PROTOCOL) ? page(file) : NO_PAGE;
    MarkdownPage cited =
        Optional.ofNullable(found.group(1))
            .map(name -> protocol.getOrDefault(name, NO_PAGE))
            .orElse(own);
    return SEPARATOR
        .splitAsStream(found.group(2))
        .filter(number -> !number.isEmpty())
        .allMatch(cited.sections()::containsKey);
  }

  private boolean leadsSomewhere(MarkdownPage.Link link, Path file) {
    String[] target = link.target().split("#", 2);
    Path other = target[0].isEmpty() ? file : file.resolveSibling(target[0]).normalize();
    if (target.length == 1) {
      return Files.exists(root.resolve(other));
    }
    MarkdownPage page = page(other);
    return page.anchors().contains(target[1])
        && target[1].equals(citedAnchor(link, page, target[1]));
  }

  /** A link whose text cites a section must lead to that section, and not to another one. */
  private static String citedAnchor(MarkdownPage.Link link, MarkdownPage page, String otherwise) {
    int sign = link.text().indexOf('§');
    return sign < 0 ? otherwise : page.sections().getOrDefault(link.text().substring(sign + 1), "");
  }

  private MarkdownPage page(Path file) {
    return pages.getOrDefault(file, NO_PAGE);
  }

  private String anyName() {
    return protocol.keySet().stream()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .collect(joining("|"));
  }

  private void readPages() {
    try (Stream<Path> below = Files.walk(root.resolve("docs"));
        Stream<Path> top = Files.list(root);
        Stream<Path> readmes = Files.find(root, 3, (file, _) -> file.endsWith("README.md"))) {
      for (Path file : Stream.of(top, readmes, below).flatMap(files -> files).toList()) {
        if (file.toString().endsWith(".md")) {
          String text = Files.readString(file);
          texts.put(root.relativize(file), text);
          pages.put(root.relativize(file), new MarkdownPage(text));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
