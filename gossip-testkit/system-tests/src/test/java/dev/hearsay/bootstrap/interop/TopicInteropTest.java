// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.TopicReport;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Topic;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Topics leave Fabric peers alone. */
class TopicInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static GossipService start(FabricNetwork network) {
    Path member = network.unusedMember(1).mspFolder().resolveSibling("");
    GossipModule module =
        new GossipModule(network.organization(1).plan().mspId(), member, "localhost:0")
            .bootstrap(network.peer(1, 0).endpoint().text());
    return module.start();
  }

  @FabricTest
  void membersThatMeetThroughAFabricPeerSendItNothing(FabricNetwork network) throws Exception {
    Bytes key = Bytes.utf8("key");
    Bytes value = Bytes.utf8("value");
    List<Bytes> events = new CopyOnWriteArrayList<>();
    try (GossipService a = start(network);
        GossipService b = start(network)) {
      Topic topic = a.topic(ChannelId.NONE, "cache", (_, _) -> {}, (_, text) -> text);
      var _ = b.topic(ChannelId.NONE, "cache", (_, event) -> events.add(event), (_, _) -> value);
      var member = topic.awaitMembers(1, TIMEOUT).getFirst();
      await().atMost(TIMEOUT).until(() -> a.peers().size() > 1);

      TopicReport report = Await.result(topic.broadcast(key), TIMEOUT);

      assertThat(report).isEqualTo(new TopicReport(Map.of(member, Bytes.EMPTY), Map.of()));
      assertThat(events).containsExactly(key);
      assertThat(Await.result(topic.ask(member, key, TIMEOUT), TIMEOUT)).isEqualTo(value);
    }
  }
}
