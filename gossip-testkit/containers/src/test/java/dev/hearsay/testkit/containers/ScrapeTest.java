// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ScrapeTest {
  private final Scrape scrape =
      Scrape.parse(
          """
          # HELP height number of blocks
          height{channel="a b"} 3.0
          height{channel="other"} 1e+01

          limit +Inf
          """);

  @Test
  void seriesAreFoundOnlyByTheirWholeText() {
    assertThat(scrape.find(Scrape.series("height", "a b"))).hasValue(3);
    assertThat(scrape.find(Scrape.series("height", "other"))).hasValue(10);
    assertThat(scrape.find("limit")).hasValue(Double.POSITIVE_INFINITY);
    assertThat(scrape.find("height")).isEmpty();
  }

  @Test
  void closestSeriesShareTheLongestPrefix() {
    assertThat(scrape.closestTo("heigth")).hasSize(2);
    assertThat(scrape.closestTo(Scrape.series("height", "otter")))
        .containsExactly("height{channel=\"other\"}");
    assertThat(scrape.closestTo("x")).isEmpty();
  }
}
