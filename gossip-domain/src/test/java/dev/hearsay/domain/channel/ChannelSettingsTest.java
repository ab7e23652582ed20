// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.block.BlockSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ChannelSettingsTest {

  @Test
  void defaultsAreThoseOfFabric() {
    ChannelSettings settings = ChannelSettings.defaults();

    assertThat(settings.publishStateInfoInterval()).isEqualTo(Duration.ofSeconds(4));
    assertThat(settings.requestStateInfoInterval()).isEqualTo(Duration.ofSeconds(4));
    assertThat(settings.pullPeerNum()).isEqualTo(3);
    assertThat(settings.membershipTrackerInterval()).isEqualTo(Duration.ofSeconds(5));
    assertThat(settings.sweepInterval()).isEqualTo(Duration.ofSeconds(20));
    assertThat(settings.leadershipMemory()).isEqualTo(Duration.ofSeconds(100));
    assertThat(settings.unknownChannelMemory()).isEqualTo(Duration.ofSeconds(400));
  }

  @Test
  void fasterScalesAllIntervalsAndNoLimit() {
    ChannelSettings fast = ChannelSettings.defaults().faster(10);

    assertThat(fast.publishStateInfoInterval()).isEqualTo(Duration.ofMillis(400));
    assertThat(fast.announcement().maxDelay()).isEqualTo(Duration.ofMillis(40));
    assertThat(fast.blocks()).isEqualTo(BlockSettings.defaults().faster(10));
    assertThat(fast.limits()).isEqualTo(ChannelLimits.defaults());
  }

  @Test
  void invalidSettingsAreRejectedByName() {
    assertRejected(
        "requestStateInfoInterval", settings -> settings.requestStateInfoInterval = Duration.ZERO);
    assertRejected("pullPeerNum", settings -> settings.pullPeerNum = 0);
    assertRejected(
        "earlyRequestGap", settings -> settings.earlyRequestGap = Duration.ofMillis(4_001));
    assertThatThrownBy(() -> ChannelLimits.defaults().with(limits -> limits.maxLeaders = 0))
        .hasMessageContaining("maxLeaders");
  }

  @Test
  void everyLimitOfZeroIsRejectedByName() {
    var parts = ChannelLimits.class.getRecordComponents();
    for (var zero : parts) {
      Object[] values = Arrays.stream(parts).map(part -> part.equals(zero) ? 0 : 1).toArray();
      assertThatThrownBy(() -> ChannelLimits.class.getConstructors()[0].newInstance(values))
          .cause()
          .hasMessageStartingWith(zero.getName());
    }
  }

  private static void assertRejected(String name, Consumer<ChannelSettings.Builder> change) {
    assertThatThrownBy(() -> ChannelSettings.defaults().with(change)).hasMessageStartingWith(name);
  }
}
