// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrintableTextTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 0x1b, 0x7f, 0x85, 0x9b, 0x200b, 0x2028, 0x2029, 0x202e, 0xd800, 0xe0001})
  void everyFormReplacesTheSameCharacters(int unprintable) {
    String text = "a" + Character.toString(unprintable).repeat(2) + "b";

    assertThat(PrintableText.of(text)).isEqualTo("a??b");
    assertThat(PrintableText.name(text)).isEqualTo("a??b");
    assertThat(PrintableText.oneLine(text)).isEqualTo("a b");
    assertThat(PrintableText.multiline(text)).isEqualTo("a b");
  }

  @Test
  void printableTextIsUnchanged() {
    String text = "Zürich  北京 😀";

    assertThat(PrintableText.of(text)).isEqualTo(text);
    assertThat(PrintableText.oneLine(text)).isEqualTo(text);
  }

  @Test
  void onlyMultilineTextKeepsLineBreaksAndTabs() {
    String text = "a\r\n\tb\nc";

    assertThat(PrintableText.of(text)).isEqualTo("a???b?c");
    assertThat(PrintableText.oneLine(text)).isEqualTo("a b c");
    assertThat(PrintableText.multiline(text)).isEqualTo(text);
  }

  @Test
  void onlyTextBeyondTheLimitIsTruncated() {
    assertThat(PrintableText.name("x".repeat(64))).isEqualTo("x".repeat(64));
    assertThat(PrintableText.name("x".repeat(65))).isEqualTo("x".repeat(64) + "…");
  }

  @Test
  void truncationLeavesNoUnpairedSurrogate() {
    assertThat(PrintableText.of("a😀", 2)).isEqualTo("a?…");
  }
}
