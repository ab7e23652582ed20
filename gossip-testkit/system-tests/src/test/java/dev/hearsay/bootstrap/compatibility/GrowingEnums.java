// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import dev.hearsay.conventions.SourceTree;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the enums whose Javadoc warns of new constants, named as in {@code signatures.txt}. */
final class GrowingEnums {
  /** The warning, the rest of its comment, and the enum declaration that follows the comment. */
  private static final Pattern WARNING =
      Pattern.compile(
          "This enum can grow".replace(" ", "[\\s*]+") + "(?s)(?>.*?\\*/)[^{;]*?\\benum (\\w+)");

  private GrowingEnums() {}

  static Set<String> inRepository() {
    SourceTree sources = SourceTree.ofTheRepository();
    Set<String> enums = new HashSet<>();
    for (Path file : sources.production()) {
      String type = SourceTree.unixPath(file).replaceAll(".*/dev/hearsay/|\\.java$", "");
      enums.addAll(in(type.replace('/', '.'), sources.text(file)));
    }
    return enums;
  }

  /** Searches the source of a top-level type, including the enums that are its direct members. */
  static Set<String> in(String type, String source) {
    Set<String> enums = new HashSet<>();
    Matcher warning = WARNING.matcher(source);
    while (warning.find()) {
      String suffix = "." + warning.group(1);
      enums.add(type.endsWith(suffix) ? type : type + suffix);
    }
    return enums;
  }
}
