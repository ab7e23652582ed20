// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a self-contained page that can be opened from disk. Usage: {@code PageAssembler PAGE
 * FOLDER...}. The directories contain {@code index.html} and the files that it references. A file
 * in an earlier directory overrides files with the same name in later ones.
 *
 * <p>All scripts become inline scripts, so that the page also runs under a content security policy
 * that allows nothing else. Unlike a module script, a bundled module runs as soon as it is parsed,
 * so its tag belongs at the end of the body.
 */
public final class PageAssembler {

  private static final Pattern ICON = reference("<link rel=\"icon\" href=", ">");
  private static final Pattern STYLE = reference("<link rel=\"stylesheet\" href=", ">");
  private static final Pattern SCRIPT = reference("<script src=", "></script>");
  private static final Pattern MODULE = reference("<script type=\"module\" src=", "></script>");
  private static final Pattern TEXT = reference("<pre data-src=", "></pre>");

  private final PageFiles files;

  private PageAssembler(PageFiles files) {
    this.files = files;
  }

  /**
   * Returns a pattern that matches a file reference in a tag, ignoring the directory part of the
   * path.
   */
  private static Pattern reference(String before, String after) {
    return Pattern.compile(before + "\"(?!data:)(?:[^\"]*/)?([^\"/]+)\"" + after);
  }

  /** Writes the page. */
  public static void main(String[] args) throws IOException {
    PageFiles files = PageFiles.in(Arrays.stream(args).skip(1).map(Path::of).toList());
    Files.writeString(Path.of(args[0]), new PageAssembler(files).page());
  }

  private String page() throws IOException {
    String page = files.text("index.html");
    page = replace(page, ICON, name -> iconTag(files.text(name)));
    page = replace(page, STYLE, name -> "<style>\n" + files.text(name) + "</style>");
    page = replace(page, TEXT, name -> preTag(files.text(name)));
    page = replace(page, SCRIPT, name -> scriptTag(files.text(name)));
    return replace(page, MODULE, name -> scriptTag(ModuleBundle.of(name, files)));
  }

  @FunctionalInterface
  private interface Replacement {
    String of(String name) throws IOException;
  }

  private static String replace(String page, Pattern tag, Replacement replacement)
      throws IOException {
    Matcher matcher = tag.matcher(page);
    StringBuilder replaced = new StringBuilder();
    while (matcher.find()) {
      String text = replacement.of(matcher.group(1));
      matcher.appendReplacement(replaced, Matcher.quoteReplacement(text));
    }
    return matcher.appendTail(replaced).toString();
  }

  private static String preTag(String text) {
    return "<pre>" + text.replace("&", "&amp;").replace("<", "&lt;") + "</pre>";
  }

  private static String iconTag(String svg) {
    return "<link rel=\"icon\" href=\"" + DataUrl.of("image/svg+xml", svg) + "\">";
  }

  /**
   * Wraps a script in a {@code script} tag. Character sequences that would close the tag early can
   * occur only inside string literals, so they can be escaped safely.
   */
  private static String scriptTag(String script) {
    String text = script.replace("</script", "<\\/script").replace("<!--", "<\\!--");
    return "<script>" + text + "</script>";
  }
}
