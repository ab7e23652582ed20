// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.Endpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GossipMetricsTest {

  @Test
  void combinedListenerPassesEachEventToAllListenersInOrder() {
    List<String> calls = new ArrayList<>();
    GossipMetrics first = event -> calls.add("first " + event);
    GossipMetrics last = event -> calls.add("last " + event);
    GossipEvent event = new SeedUnavailable(Endpoint.NONE, SeedKind.BOOTSTRAP, "refused");

    GossipMetrics.all(List.of(first, GossipMetrics.all(List.of(last)))).on(event);

    assertThat(calls).containsExactly("first " + event, "last " + event);
  }
}
