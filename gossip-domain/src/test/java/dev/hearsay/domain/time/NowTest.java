// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NowTest {

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -5, 0, Long.MAX_VALUE})
  void durationOfAnyLengthPassesExactlyAtItsEnd(long start) {
    Now now = new Now(start + 10, Instant.EPOCH);

    assertThat(now.hasPassed(Duration.ofNanos(10), start)).isTrue();
    assertThat(now.hasPassed(Duration.ofNanos(11), start)).isFalse();
    assertThat(now.hasPassed(ChronoUnit.FOREVER.getDuration(), start)).isFalse();
  }
}
