// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference explains every JVM option that Hearsay passes or recommends. */
class JvmOptionsTest {
  private static final String PAGE = "docs/reference/jvm-options.md";

  private static final List<String> FILES =
      List.of(
          "dist/archive/src/hearsay",
          "dist/archive/src/hearsay.cmd",
          "Dockerfile",
          "bootstrap/src/image/ImageFiles.java",
          "bootstrap/src/main/java/dev/hearsay/bootstrap/ImageCache.java",
          "gossip-testkit/containers/src/main/java/dev/hearsay/testkit/containers/HearsayContainer.java",
          "docs/howto/package.md");

  /** Without values. The sign of a switch belongs to its name, since one of both may be unsafe. */
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<![\\w-])(?:-XX:[+-]?\\w+|-X(?:log|m[sx])|--[a-z-]+-access|-D(?:io|com)\\.[\\w.]+\\w)");

  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]+`) \\|");

  @Test
  void everyOptionThatJavaGetsIsExplained() {
    Set<String> given = new TreeSet<>();
    FILES.forEach(file -> given.addAll(options(Repository.read(file))));

    Set<String> explained = new TreeSet<>();
    FIRST_CELL
        .matcher(Repository.read(PAGE))
        .results()
        .forEach(cell -> explained.addAll(options(cell.group(1))));

    assertThat(given).hasSizeGreaterThan(20).isEqualTo(explained);
  }

  private static List<String> options(String text) {
    return OPTION.matcher(text).results().map(MatchResult::group).toList();
  }
}
