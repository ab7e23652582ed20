// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/configuration.md} lists exactly the keys that a node uses. */
class DocumentedKeysTest {
  private static final Pattern OWN_KEY = Pattern.compile("`([\\w.]+)` \\| (?:`([^`]+)` )?\\|.*");
  private static final Pattern FABRIC_ROW = Pattern.compile("[^|]+\\| `([\\w.]+)` \\| (.+) \\|");
  private static final Pattern FABRIC_KEY = Pattern.compile("`([\\w.]+)`(?: \\(([^)]+)\\))?");

  @Test
  void theManualHasAllOwnKeysWithTheirDefaults() {
    assertDocumented(
        PeerKeys.all().stream().filter(DocumentedKeysTest::isOwn).toList(),
        rows("| Key | Default | Description |").map(row -> entry("", match(OWN_KEY, row))));
  }

  @Test
  void theManualHasAllFabricKeysWithTheirDefaults() {
    assertDocumented(
        PeerKeys.all().stream().filter(key -> !isOwn(key)).toList(),
        rows("| Topic | Section | Keys and defaults |").flatMap(DocumentedKeysTest::fabricKeys));
  }

  private static boolean isOwn(Key<?> key) {
    return key.path().startsWith("hearsay.") || key.equals(PeerKeys.METRICS_ADDRESS);
  }

  private static void assertDocumented(
      List<Key<?>> keys, Stream<Map.Entry<String, String>> entries) {
    Map<String, String> defaults = entries.collect(toMap(Map.Entry::getKey, Map.Entry::getValue));

    assertThat(defaults).containsOnlyKeys(keys.stream().map(Key::path).toList());
    keys.forEach(key -> assertDefault(key, defaults.getOrDefault(key.path(), "")));
  }

  private static <T> void assertDefault(Key<T> key, String documented) {
    if (documented.equals("required")) {
      assertThat(key).isEqualTo(PeerKeys.TLS_ENABLED);
    } else if (documented.isEmpty()) {
      assertThat(key.meansDefault(key.fallback()))
          .withFailMessage("the manual omits the default of %s: %s", key.path(), key.fallback())
          .isTrue();
    } else {
      assertThat(key.parser().parse(documented))
          .as("the documented default of %s", key.path())
          .isEqualTo(new ValueParser.Result.Valid<>(key.fallback()));
    }
  }

  /** Returns the rows of the table with this header, each without its leading bar. */
  private static Stream<String> rows(String header) {
    return HowToPage.of("../reference/configuration.md")
        .text()
        .lines()
        .dropWhile(line -> !line.equals(header))
        .skip(2)
        .takeWhile(line -> !line.isEmpty())
        .map(line -> line.substring("| ".length()));
  }

  private static Stream<Map.Entry<String, String>> fabricKeys(String row) {
    MatchResult cells = match(FABRIC_ROW, row);
    return Stream.of(cells.group(2).split(", ", -1))
        .map(key -> entry(cells.group(1) + ".", match(FABRIC_KEY, key)));
  }

  private static Map.Entry<String, String> entry(String prefix, MatchResult key) {
    return Map.entry(prefix + key.group(1), requireNonNullElse(key.group(2), ""));
  }

  private static MatchResult match(Pattern pattern, String text) {
    assertThat(text).matches(pattern);
    return pattern.matcher(text).results().findFirst().orElseThrow();
  }
}
