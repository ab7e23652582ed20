// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.Dialer.BackOff;
import dev.hearsay.domain.testing.TestRandomness;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackOffTest {

  private final BackOff backOff =
      new BackOff(ConnectionSettings.defaults().dialing(), new TestRandomness(7));

  @Test
  void firstDelayIsRandomBetweenHalfOfTheFirstBackOffAndAllOfIt() {
    assertThat(IntStream.range(0, 100).mapToObj(i -> backOff.afterFailures(1)).distinct())
        .hasSizeGreaterThan(50)
        .allMatch(delay -> delay.toMillis() >= 125 && delay.toMillis() <= 250);
  }

  @Test
  void delayIsLimitedAfterAnyNumberOfFailures() {
    for (int failures : new int[] {8, 64, 1_000_000, Integer.MAX_VALUE}) {
      assertThat(backOff.afterFailures(failures))
          .isBetween(Duration.ofMillis(12_500), Duration.ofSeconds(25));
    }
  }

  @Test
  void lostLinkIsReplacedAfterAFewMilliseconds() {
    assertThat(backOff.afterLoss()).isBetween(Duration.ofMillis(1), Duration.ofMillis(20));
  }
}
