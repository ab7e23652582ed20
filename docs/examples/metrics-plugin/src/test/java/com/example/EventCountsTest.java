// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.testkit.contracts.GossipMetricsContract;

class EventCountsTest extends GossipMetricsContract {

  @Override
  protected GossipMetrics listener() {
    return new EventCounts();
  }

  @Override
  protected long messagesSent(GossipMetrics listener) {
    return ((EventCounts) listener).getCounts().getOrDefault("MessageSent", 0L);
  }
}
