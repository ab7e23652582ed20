// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage.Excerpt;
import java.util.List;
import org.junit.jupiter.api.Test;

class HowToPageTest {

  @Test
  void anExcerptMustBeInItsSourceInTheSameOrder() {
    assertThat(excerpt("<groupId>dev.hearsay</groupId>").isInSource()).isTrue();
    assertThat(excerpt("<packaging>pom</packaging>", "…", "</project>").isInSource()).isTrue();

    assertThat(excerpt("<groupId>dev.other</groupId>").isInSource()).isFalse();
    assertThat(excerpt("</project>", "…", "<packaging>pom</packaging>").isInSource()).isFalse();
  }

  private static Excerpt excerpt(String... lines) {
    return new Excerpt("pom.xml", List.of(lines));
  }
}
