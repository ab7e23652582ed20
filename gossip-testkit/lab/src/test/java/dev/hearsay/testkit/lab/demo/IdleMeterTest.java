// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.lab.demo.DemoResult.IdleCost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleMeterTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void measuresOnlyIfRequested() {
    IdleMeter meter = new IdleMeter(Duration.ZERO);
    meter.begin(0);

    assertThat(meter.isDone(1)).isTrue();
    assertThat(meter.cost()).isEqualTo(new IdleCost.Unknown());
  }

  @Test
  void isDoneAfterItsPeriod() {
    IdleMeter meter = new IdleMeter(Duration.ofSeconds(10));

    assertThat(meter.isDone(100 * SECOND)).as("not started").isFalse();
    meter.begin(100 * SECOND);
    meter.begin(105 * SECOND);
    assertThat(meter.isDone(109 * SECOND)).isFalse();
    assertThat(meter.cost()).isEqualTo(new IdleCost.Unknown());
    assertThat(meter.isDone(110 * SECOND)).isTrue();
    assertThat(meter.cost()).isInstanceOf(IdleCost.Measured.class);
  }
}
