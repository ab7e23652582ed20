// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changing one setting keeps the others, except that unset timeouts follow their intervals. */
class SettingsTreeTest {
  private static final NodeSettings DEFAULTS = NodeSettings.defaults();

  private static DiscoverySettings every(DiscoverySettings settings, int seconds) {
    return settings.with(values -> values.aliveTimeInterval = Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @CsvSource({"1, 25", "5, 25", "6, 30", "24, 120", "600, 3000"})
  void unsetTimeoutGrowsWithItsIntervalAndNeverShrinks(int interval, int timeout) {
    for (DiscoverySettings before : List.of(DEFAULTS.discovery(), every(DEFAULTS.discovery(), 2))) {
      DiscoverySettings changed = every(before, interval);

      assertThat(changed.aliveExpirationTimeout()).hasSeconds(timeout);
      assertThat(changed.reconnectInterval()).hasSeconds(timeout);
    }
  }

  @Test
  void timeoutThatIsSetKeepsItsValue() {
    DiscoverySettings together =
        DEFAULTS
            .discovery()
            .with(values -> {
              values.aliveTimeInterval = Duration.ofSeconds(20);
              values.aliveExpirationTimeout = Duration.ofSeconds(25);
            });
    DiscoverySettings earlier =
        DEFAULTS.discovery().with(values -> values.aliveExpirationTimeout = Duration.ofSeconds(60));

    assertThat(together.aliveExpirationTimeout()).hasSeconds(25);
    assertThat(every(earlier, 20).aliveExpirationTimeout()).hasSeconds(60);
  }

  @Test
  void newPullSettingsKeepTheOtherValues() {
    PullSettings slow =
        PullSettings.defaults().with(values -> values.pullInterval = Duration.ofSeconds(10));
    BlockSettings blocks =
        BlockSettings.defaults()
            .with(values -> values.store = new BlockSettings.Store(1 << 20, values.store.ttl(), 7));
    CertStoreSettings identities = new CertStoreSettings(PullSettings.defaults(), 5, 6, 7);

    assertThat(blocks.withPull(slow).store())
        .isEqualTo(new BlockSettings.Store(1 << 20, Duration.ofSeconds(1_000), 7));
    assertThat(identities.withPull(slow)).isEqualTo(new CertStoreSettings(slow, 5, 6, 7));
  }
}
