// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** 25 s is the default, and 50 s is what an interval of 10 s implies. */
  @ParameterizedTest
  @ValueSource(ints = {25, 26, 50})
  void timeoutsThatWereSetEarlierKeepAnyValue(int seconds) {
    Duration chosen = Duration.ofSeconds(seconds);
    DiscoverySettings expiration =
        DEFAULTS.discovery().with(values -> values.aliveExpirationTimeout = chosen);
    DiscoverySettings reconnect =
        DEFAULTS.discovery().with(values -> values.reconnectInterval = chosen);

    assertThat(every(every(expiration, 10), 20).aliveExpirationTimeout()).isEqualTo(chosen);
    assertThat(every(every(reconnect, 10), 20).reconnectInterval()).isEqualTo(chosen);
    assertThat(every(reconnect, 20).aliveExpirationTimeout()).hasSeconds(100);
  }

  @Test
  void assigningTheCurrentValueSetsATimeout() {
    DiscoverySettings defaults = DEFAULTS.discovery();
    DiscoverySettings pinned =
        defaults.with(values -> values.aliveExpirationTimeout = defaults.aliveExpirationTimeout());

    assertThat(every(pinned, 10).aliveExpirationTimeout()).hasSeconds(25);
  }

  @Test
  void changeCanReadAnUnsetTimeout() {
    DiscoverySettings doubled =
        DEFAULTS
            .discovery()
            .with(values ->
                values.aliveExpirationTimeout = values.aliveExpirationTimeout.multipliedBy(2));

    assertThat(doubled.aliveExpirationTimeout()).hasSeconds(50);
    assertThat(doubled.reconnectInterval()).hasSeconds(25);
  }

  @Test
  void unsetTimeoutStillGrowsAfterItsIntervalWasShortened() {
    DiscoverySettings shortened = every(every(DEFAULTS.discovery(), 10), 2);

    assertThat(every(shortened, 20).aliveExpirationTimeout()).hasSeconds(100);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void fasterSettingsLeaveTimeoutsUnset(int factor) {
    NodeSettings fast = DEFAULTS.faster(factor);

    assertThat(every(fast.discovery(), 10).aliveExpirationTimeout()).hasSeconds(50);
    assertThat(every(fast.discovery(), 10).reconnectInterval()).hasSeconds(50);
    assertThat(slowed(fast.channels()).unknownChannelMemory()).hasSeconds(1_000);
    assertThat(slowed(fast.channels()).blocks().store().ttl()).hasSeconds(1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void channelTimeoutsThatWereSetToTheirDefaultsDoNotGrow(int factor) {
    Duration usual = Duration.ofSeconds(400);
    BlockSettings blocks =
        BlockSettings.defaults()
            .with(values -> values.store = new BlockSettings.Store(1, usual, 0));
    ChannelSettings channels =
        DEFAULTS.channels().withBlocks(blocks).with(values -> values.unknownChannelMemory = usual);

    ChannelSettings changed = slowed(channels.faster(factor));

    assertThat(changed.unknownChannelMemory()).isEqualTo(usual.dividedBy(factor));
    assertThat(changed.blocks().store().ttl()).isEqualTo(usual.dividedBy(factor));
  }

  @Test
  void fasterSettingsDivideEachMembershipTimeout() {
    DiscoverySettings fast =
        DEFAULTS
            .discovery()
            .with(values -> values.aliveExpirationTimeout = Duration.ofSeconds(60))
            .faster(5);

    assertThat(fast.reconnectInterval()).hasSeconds(5);
    assertThat(every(fast, 10).aliveExpirationTimeout()).hasSeconds(12);
  }

  /** Sets the intervals of StateInfos and of block pulls to 10 s. */
  private static ChannelSettings slowed(ChannelSettings settings) {
    Duration interval = Duration.ofSeconds(10);
    PullSettings pull = settings.blocks().pull().with(values -> values.pullInterval = interval);
    return settings
        .withBlocks(settings.blocks().withPull(pull))
        .with(values -> values.publishStateInfoInterval = interval);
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
