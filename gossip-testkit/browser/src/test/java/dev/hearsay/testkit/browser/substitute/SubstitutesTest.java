// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.browser.substitute.java.lang.StringMethods;
import dev.hearsay.testkit.browser.substitute.java.security.MessageDigest;
import dev.hearsay.testkit.browser.substitute.java.time.DurationMethods;
import dev.hearsay.testkit.browser.substitute.java.time.InstantMethods;
import dev.hearsay.testkit.browser.substitute.java.util.ArraysMethods;
import dev.hearsay.testkit.browser.substitute.java.util.CollectionsMethods;
import dev.hearsay.testkit.browser.substitute.java.util.HexFormat;
import dev.hearsay.testkit.browser.substitute.java.util.SplittableRandom;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** They do the same as what they replace. */
@Tag("slow")
final class SubstitutesTest {

  private final Random random = new Random(1);

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  @Test
  void digestsAreThoseOfTheJdk() throws NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    var expected = java.security.MessageDigest.getInstance("SHA-256");

    for (int length = 0; length < 200; length++) {
      byte[] bytes = bytes(length);
      assertThat(digest.digest(bytes)).as("%s bytes", length).isEqualTo(expected.digest(bytes));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 100, 1 << 20, (1 << 30) + 1, Integer.MAX_VALUE})
  void randomNumbersAreThoseOfTheJdk(int bound) {
    SplittableRandom numbers = new SplittableRandom(bound);
    var expected = new java.util.SplittableRandom(bound);

    for (int i = 0; i < 1_000; i++) {
      assertThat(numbers.nextInt(bound)).isEqualTo(expected.nextInt(bound));
      assertThat(numbers.nextLong()).isEqualTo(expected.nextLong());
    }
  }

  @Test
  void hexadecimalDigitsAreThoseOfTheJdk() {
    byte[] bytes = bytes(100);
    String digits = java.util.HexFormat.of().formatHex(bytes);

    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(digits);
    assertThat(HexFormat.of().parseHex(digits)).isEqualTo(bytes);
    assertThat(HexFormat.of().toHexDigits(-2L)).isEqualTo("fffffffffffffffe");
    assertThat(HexFormat.of().toHexDigits('\n')).isEqualTo("000a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-01T00:00:00Z",
        "2035-12-30T23:59:01Z",
        "2026-01-01T00:00:00.100Z",
        "2026-01-01T00:00:00.000001Z",
        "1969-12-31T23:59:59.999999999Z"
      })
  void instantsHaveTheTextOfTheJdk(String text) {
    Instant instant = Instant.parse(text);

    assertThat(InstantMethods.toString(instant)).isEqualTo(text);
    assertThat(InstantMethods.parse(text)).isEqualTo(instant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",", "a", "a,b,c", ",a,,b,,"})
  void textIsSplitAsByTheJdk(String text) {
    for (int limit = -1; limit < 5; limit++) {
      assertThat(StringMethods.split(text, ",", limit))
          .as("at most %s parts", limit)
          .isEqualTo(text.split(",", limit));
    }
  }

  @Test
  void textIsFormatted() {
    assertThat(StringMethods.formatted("%s of %d: %s.", "one", 2L, List.of()))
        .isEqualTo("one of 2: [].");
    assertThat(StringMethods.indent("a\n\nb", 2)).isEqualTo("a\n\nb".indent(2));
  }

  @Test
  void durationsAreDividedAsByTheJdk() {
    Duration duration = Duration.ofMillis(-1_234_567);

    assertThat(DurationMethods.toSeconds(duration)).isEqualTo(duration.toSeconds());
    assertThat(DurationMethods.isPositive(duration)).isFalse();
    assertThat(DurationMethods.multipliedBy(duration, 7)).isEqualTo(duration.multipliedBy(7));
    assertThat(DurationMethods.dividedBy(duration, 7)).isEqualTo(duration.dividedBy(7));
    assertThat(DurationMethods.dividedBy(duration, Duration.ofSeconds(7)))
        .isEqualTo(duration.dividedBy(Duration.ofSeconds(7)));
  }

  @Test
  void bytesAreComparedAsByTheJdk() {
    for (int i = 0; i < 1_000; i++) {
      byte[] one = bytes(random.nextInt(3));
      byte[] other = bytes(random.nextInt(3));
      assertThat(ArraysMethods.compareUnsigned(one, 0, one.length, other, 0, other.length))
          .isEqualTo(Arrays.compareUnsigned(one, other));
    }
  }

  @Test
  void listsAreRotatedAsByTheJdk() {
    for (int size = 0; size < 4; size++) {
      for (int distance = -5; distance < 5; distance++) {
        List<Integer> list = new ArrayList<>(IntStream.range(0, size).boxed().toList());
        List<Integer> expected = new ArrayList<>(list);
        CollectionsMethods.rotate(list, distance);
        Collections.rotate(expected, distance);
        assertThat(list).isEqualTo(expected);
      }
    }
  }
}
