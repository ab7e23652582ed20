// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.cache.Cache;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CachesTest {

  @ParameterizedTest
  @CsvSource({"1, 10", "100, 10", "250, 4", "1001, 0"})
  void cacheKeepsTheNewestEntriesWithinBothLimits(int bytes, int expected) {
    Cache<Integer, String> cache = Caches.bounded(10, 1_000, String::length);

    IntStream.range(0, 100).forEach(key -> cache.put(key, "x".repeat(bytes)));

    assertThat(cache.asMap())
        .containsOnlyKeys(IntStream.range(100 - expected, 100).boxed().toList());
  }
}
