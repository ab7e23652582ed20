// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleMeterTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void measuresOnlyIfRequested() {
    IdleMeter meter = new IdleMeter(Duration.ZERO);

    assertThat(meter.measure(1)).isTrue();
    assertThat(meter.cost()).isNull();
  }

  @Test
  void isDoneAfterItsPeriod() {
    IdleMeter meter = new IdleMeter(Duration.ofSeconds(10));

    assertThat(meter.measure(100 * SECOND)).as("just started").isFalse();
    assertThat(meter.measure(109 * SECOND)).isFalse();
    assertThat(meter.cost()).isNull();
    assertThat(meter.measure(110 * SECOND)).isTrue();
    assertThat(meter.cost()).isNotNegative();
  }
}
