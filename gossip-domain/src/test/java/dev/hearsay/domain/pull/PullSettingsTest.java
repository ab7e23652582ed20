// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PullSettingsTest {

  @Test
  void invalidSettingsAreRejectedByName() {
    assertRejected("pullInterval", settings -> settings.pullInterval = Duration.ofSeconds(3));
    assertRejected("requestWaitTime", settings -> settings.requestWaitTime = Duration.ofSeconds(1));
    assertRejected("digestWaitTime", settings -> settings.digestWaitTime = Duration.ZERO);
    assertRejected("responseWaitTime", settings -> settings.responseWaitTime = Duration.ZERO);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LoweredPullLimits.with(limits -> limits.maxDigests = 0));
  }

  private static void assertRejected(String name, Consumer<PullSettings.Builder> change) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PullSettings.defaults().with(change))
        .withMessageStartingWith(name);
  }
}
