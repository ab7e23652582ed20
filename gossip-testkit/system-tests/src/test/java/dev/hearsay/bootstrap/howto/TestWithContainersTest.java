// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage.Excerpt;
import org.junit.jupiter.api.Test;

/** The code in {@code docs/howto/test-with-containers.md}. */
class TestWithContainersTest {
  private static final HowToPage PAGE = HowToPage.of("test-with-containers.md");

  @Test
  void allCodeIsInItsSource() {
    assertThat(PAGE.excerpts())
        .hasSize(PAGE.fences("java").size() + PAGE.fences("xml").size())
        .isNotEmpty()
        .allMatch(Excerpt::isInSource);
  }
}
