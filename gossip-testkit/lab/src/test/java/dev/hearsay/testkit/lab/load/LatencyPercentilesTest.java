// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LatencyPercentilesTest {

  @Test
  void everyPercentileIsAMeasuredTime() {
    SortedMap<Long, Long> hundred = new TreeMap<>();
    LongStream.rangeClosed(1, 100).forEach(millis -> hundred.put(millis * 1_000_000, 1L));
    LatencyPercentiles times = LatencyPercentiles.of(hundred);
    assertThat(times.count()).isEqualTo(100);
    assertThat(times.millis(50)).isEqualTo(50);
    assertThat(times.millis(99)).isEqualTo(99);
    assertThat(times.millis(99.5)).isEqualTo(100);
    assertThat(times.millis(100)).isEqualTo(100);
  }

  @Test
  void millisecondsHaveThreeDecimalPlaces() {
    assertThat(LatencyPercentiles.of(new TreeMap<>(Map.of(1_234_567L, 1L))).millis(50))
        .isEqualTo(1.235);
  }

  @Test
  void withoutMeasurementsThereAreNoPercentiles() {
    LatencyPercentiles none = LatencyPercentiles.of(new TreeMap<>());
    assertThat(none.toJson()).containsEntry("p50", null).containsEntry("max", null);
    assertThatIllegalStateException().isThrownBy(() -> none.millis(50));
  }
}
