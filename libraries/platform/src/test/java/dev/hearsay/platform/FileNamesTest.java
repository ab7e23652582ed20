// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FileNamesTest {

  @Test
  void nameThatJustFitsIsUnchanged() {
    assertThat(FileNames.withSuffix("a".repeat(248), ".blocks"))
        .isEqualTo("a".repeat(248) + ".blocks");
  }

  /** The hash is the one that {@code sha256sum} prints. */
  @Test
  void longerNameIsShortenedInTheDocumentedWay() {
    assertThat(FileNames.withSuffix("a".repeat(249), ".blocks"))
        .isEqualTo("a".repeat(32) + "_d2cdb8b708fa2ff728a3e8b21437f18a.blocks");
  }

  @Test
  void lengthIsMeasuredInBytesAndNoCharacterIsSplit() {
    String clef = Character.toString(0x1D11E);

    String name = FileNames.withSuffix("a" + clef.repeat(63), "s".repeat(64));

    assertThat(name).startsWith("a" + clef.repeat(31) + "_");
    assertThat(name.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(255);
  }
}
