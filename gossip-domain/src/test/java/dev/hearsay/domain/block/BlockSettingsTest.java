// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BlockSettingsTest {

  private static final BlockSettings DEFAULTS = BlockSettings.defaults();

  @Test
  void defaultsAreThoseOfFabric() {
    assertThat(DEFAULTS.pull().pullInterval()).isEqualTo(Duration.ofSeconds(4));
    assertThat(DEFAULTS.store().ttl()).isEqualTo(Duration.ofSeconds(400));
    assertThat(DEFAULTS.checks().maxBlockBytes()).isEqualTo(100 * 1024 * 1024);
  }

  @Test
  void fasterScalesAllIntervalsAndNoLimit() {
    BlockSettings faster = DEFAULTS.faster(10);

    assertThat(faster.pull()).isEqualTo(DEFAULTS.pull().faster(10));
    assertThat(faster.gapTimeout()).isEqualTo(Duration.ofMillis(10));
    assertThat(faster.store().ttl()).isEqualTo(Duration.ofSeconds(40));
    assertThat(faster.store().maxBytes()).isEqualTo(DEFAULTS.store().maxBytes());
  }

  @Test
  void invalidSettingsAreRejectedByName() {
    Duration ttl = Duration.ofSeconds(1);
    assertRejected(() -> new BlockSettings.Store(0, ttl, 0), "maxBytes is 0");
    assertRejected(() -> new BlockSettings.Store(1, Duration.ZERO, 0), "ttl is PT0S");
    assertRejected(() -> new BlockSettings.Store(1, ttl, -1), "maxBlockCount is -1");
    assertRejected(() -> new BlockSettings.Checks(1, 0, 1, 1), "at least 1");
    assertRejected(
        () -> DEFAULTS.with(settings -> settings.gapTimeout = Duration.ofMillis(-1)),
        "gapTimeout is PT-0.001S");
    assertRejected(
        () -> DEFAULTS.with(settings -> settings.rememberedNumbers = 0), "rememberedNumbers is 0");
  }

  private static void assertRejected(Runnable making, String message) {
    assertThatThrownBy(making::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
