// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps in {@code docs/howto/membership.md}. */
@Timeout(300)
class TrackMembershipTest {

  @Test
  void nodesWithoutAChannelShareMetadataAndDetectAFailure(@TempDir Path directory)
      throws InterruptedException {
    Path keys = directory.resolve("keys");
    List<String> generate = HowToPage.of("membership.md").commands().getFirst();
    Cli.run(generate.stream().skip(1).map(word -> word.replace("keys", keys.toString())).toList())
        .expectSuccess();

    BlockingQueue<Endpoint> failed = new LinkedBlockingQueue<>();
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.MemberDead dead) {
            failed.add(dead.endpoint());
          }
        };
    Path peers = keys.resolve("peerOrganizations/org1/peers");
    NodeSettings settings = NodeSettings.defaults().faster(5);
    try (EmbeddedNode a =
        EmbeddedNode.member("Org1MSP", peers.resolve("peer0.org1"))
            .endpoint("localhost:0")
            .settings(settings)
            .metrics(listener)
            .start()) {
      String address;
      try (EmbeddedNode b =
          EmbeddedNode.member("Org1MSP", peers.resolve("peer1.org1"))
              .endpoint("localhost:0")
              .settings(settings)
              .bootstrap(a.endpoint())
              .start()) {
        b.service().updateMetadata(Bytes.utf8("role=cache")).toCompletableFuture().join();

        address = b.endpoint();
        await()
            .atMost(Duration.ofMinutes(3))
            .until(() -> describe(a).contains(address + " role=cache"));
        failed.clear();
      }

      assertThat(failed.take().text()).isEqualTo(address);
      await().atMost(Duration.ofMinutes(3)).until(() -> describe(a).isEmpty());
    }
  }

  private static List<String> describe(EmbeddedNode node) {
    return node.service().peers().stream()
        .map(peer -> peer.preferredEndpoint().text() + " " + peer.metadata().toUtf8())
        .toList();
  }
}
