// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RateMeterTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void rateIsTheGrowthOverTheLastSeconds() {
    RateMeter rate = new RateMeter();

    assertThat(rate.perSecond(100, 0)).isZero();
    assertThat(rate.perSecond(150, SECOND)).isEqualTo(50);
    assertThat(rate.perSecond(200, 2 * SECOND)).isEqualTo(50);
    assertThat(rate.perSecond(200, 20 * SECOND)).isLessThan(1);
    assertThat(rate.perSecond(200, 22 * SECOND)).isZero();
  }
}
