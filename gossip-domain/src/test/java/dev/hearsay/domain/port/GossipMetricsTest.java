// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GossipMetricsTest {

  @Test
  void combinedListenerForwardsEveryCallAndReplacesTheLogIfAnyListenerDoes() {
    List<String> calls = new ArrayList<>();
    // Records each call, and answers true when asked whether it replaces the log.
    InvocationHandler recorder = (proxy, method, arguments) -> calls.add(method.getName());
    Class<?>[] types = {GossipMetrics.class};
    var last = (GossipMetrics) Proxy.newProxyInstance(types[0].getClassLoader(), types, recorder);
    GossipMetrics all = GossipMetrics.all(List.of(event -> {}, last));

    all.on(new SeedUnavailable(Endpoint.NONE, SeedKind.BOOTSTRAP, "refused"));
    all.seedReached(Endpoint.NONE, SeedKind.BOOTSTRAP, PkiId.NONE);
    all.seedRemoved(Endpoint.NONE, SeedKind.BOOTSTRAP);
    all.fetching(ChannelId.NONE, Endpoint.NONE, Instant.EPOCH);
    all.ordererFailed(ChannelId.NONE, Endpoint.NONE, DeliveryEnd.LAGGING);
    all.backfilling(ChannelId.NONE, 1);

    assertThat(String.join(" ", calls))
        .isEqualTo("on seedReached seedRemoved fetching ordererFailed backfilling");
    assertThat(all.replacesLog()).isTrue();
    assertThat(GossipMetrics.all(List.of(event -> {})).replacesLog()).isFalse();
  }
}
