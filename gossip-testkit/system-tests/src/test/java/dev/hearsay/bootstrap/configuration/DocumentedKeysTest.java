// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/configuration.md} lists the keys that Fabric does not have. */
class DocumentedKeysTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(hearsay\\.\\w+)` \\| (?:`([^`]+)` )?\\|");

  @Test
  void theManualHasAllOwnKeysWithTheirDefaults() {
    Map<String, String> documented =
        ROW.matcher(HowToPage.of("../reference/configuration.md").text())
            .results()
            .collect(toMap(row -> row.group(1), row -> row.group(2) == null ? "" : row.group(2)));

    List<Key<?>> keys =
        PeerKeys.all().stream().filter(key -> key.path().startsWith("hearsay.")).toList();

    assertThat(documented).containsOnlyKeys(keys.stream().map(Key::path).toList());
    for (Key<?> key : keys) {
      assertThat(key.parser().parse(documented.getOrDefault(key.path(), "")))
          .as("the documented default of %s", key.path())
          .isEqualTo(new ValueParser.Result.Valid<>(key.fallback()));
    }
  }
}
