// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.lab.bench.SoakResult.Sample;
import dev.hearsay.testkit.lab.load.DeliveryTracker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoakResultTest {

  private final DeliveryTracker deliveries = new DeliveryTracker(List.of("peer0"));

  private boolean goalMet(Sample... samples) {
    return new SoakResult(List.of(samples), deliveries.report(1)).goalMet();
  }

  @ParameterizedTest
  @CsvSource({"500, true", "504, false"})
  void residentMemoryMayGrowByTwentyFivePercent(long last, boolean isFlat) {
    assertThat(goalMet(new Sample(1, 400, 100), new Sample(2, last, 300))).isEqualTo(isFlat);
  }

  @Test
  void largestHeapCountsIfResidentMemoryIsUnknown() {
    assertThat(goalMet(new Sample(1, 0, 100), new Sample(2, 0, 200), new Sample(3, 0, 100)))
        .isFalse();
  }

  @Test
  void lostBlockMissesTheGoal() {
    deliveries.published(1, 0);

    assertThat(goalMet(new Sample(1, 400, 100))).isFalse();
  }
}
