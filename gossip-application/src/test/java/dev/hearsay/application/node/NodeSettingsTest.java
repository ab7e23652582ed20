// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.ConnectionSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NodeSettingsTest {

  private static final NodeSettings DEFAULTS = NodeSettings.defaults();

  @Test
  void fasterNodesWaitLessAfterFailedDials() {
    ConnectionSettings.Dialing fast = DEFAULTS.faster(10).connections().dialing();

    assertThat(fast.firstBackOff()).isEqualTo(Duration.ofMillis(25));
    assertThat(fast.longestBackOff()).isEqualTo(Duration.ofMillis(2_500));
  }

  @Test
  void fasterNodesHaveTheSameTimeoutsOfConnections() {
    ConnectionSettings fast = DEFAULTS.faster(10).connections();

    assertThat(fast.handshakeTimeout()).isEqualTo(DEFAULTS.connections().handshakeTimeout());
    assertThat(fast.dialing().timeout()).isEqualTo(DEFAULTS.connections().dialing().timeout());
  }
}
