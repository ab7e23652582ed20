// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage.Excerpt;
import org.junit.jupiter.api.Test;

/** The code in {@code docs/howto/get-the-artifacts.md}. */
class GetTheArtifactsTest {
  private static final HowToPage PAGE = HowToPage.of("get-the-artifacts.md");

  @Test
  void allXmlIsInTheExampleProject() {
    assertThat(PAGE.excerpts())
        .hasSameSizeAs(PAGE.fences("xml"))
        .isNotEmpty()
        .allMatch(Excerpt::isInSource);
  }
}
