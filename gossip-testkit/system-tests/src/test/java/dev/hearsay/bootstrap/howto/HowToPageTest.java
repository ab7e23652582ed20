// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.howto.HowToPage.Excerpt;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HowToPageTest {

  @ParameterizedTest
  @CsvSource({
    "../tour.md, java",
    "../tutorial.md, java",
    "embed.md, java",
    "install.md, xml",
    "membership.md, java",
    "package.md, java",
    "spread-blocks.md, java xml",
    "swap-an-adapter.md, java xml",
    "swap-crypto.md, java",
    "swap-the-transport.md, java",
    "test-with-containers.md, java xml",
    "use-the-service.md, java xml"
  })
  void everyCodeBlockIsAnExcerptOfItsSource(String name, String languages) {
    HowToPage page = HowToPage.of(name);

    assertThat(page.excerpts())
        .hasSize(Stream.of(languages.split(" ")).mapToInt(each -> page.fences(each).size()).sum())
        .isNotEmpty()
        .allMatch(Excerpt::isInSource);
  }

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
