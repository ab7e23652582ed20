// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.TrustSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.pull.PullSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ClosedMemberTest {
  /** No periodic message is due during the test, so only the closed link can reveal the exit. */
  private static NodeSettings withoutPeriodicMessages() {
    Duration never = Duration.ofHours(10);
    PullSettings pull = PullSettings.defaults().with(values -> values.pullInterval = never);
    DiscoverySettings discovery =
        DiscoverySettings.defaults()
            .with(values -> {
              values.aliveTimeInterval = never;
              values.aliveExpirationTimeout = never.multipliedBy(5);
              values.pullInterval = never;
            });
    return NodeSettings.defaults()
        .with(discovery)
        .with(TrustSettings.defaults().withPull(CertStoreSettings.defaults().withPull(pull)));
  }

  @Test
  void closedMemberIsReportedWithoutWaitingForAMessage(@TempDir Path keys) {
    SampleChannel network = SampleChannel.create(keys);
    NodeSettings settings = withoutPeriodicMessages();
    CompletableFuture<String> reported = new CompletableFuture<>();
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.MemberDead dead) {
            reported.complete(dead.endpoint().text());
          }
        };
    EmbeddedNode leaving = network.first().settings(settings).start();
    String address = leaving.endpoint();
    try (EmbeddedNode staying =
        network.second(leaving).settings(settings).metrics(listener).start()) {
      try (leaving) {
        await().forever().until(() -> !staying.service().peers().isEmpty());
      }

      assertThat(reported).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(address);
    }
  }
}
