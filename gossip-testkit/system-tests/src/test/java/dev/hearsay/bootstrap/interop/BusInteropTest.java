// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.domain.id.Bytes;
import example.Bus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The events and questions in {@code docs/howto/membership.md} leave Fabric peers alone. */
class BusInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static GossipService start(FabricNetwork network) {
    Path member = network.unusedMember(1).mspFolder().resolveSibling("");
    GossipModule module =
        new GossipModule(network.organization(1).plan().mspId(), member, "localhost:0")
            .bootstrap(network.peer(1, 0).endpoint().text());
    return Guice.createInjector(module).getInstance(GossipService.class);
  }

  @FabricTest
  void instancesThatMeetThroughAFabricPeerSendItNothing(FabricNetwork network) throws Exception {
    Bytes key = Bytes.utf8("key");
    List<Bytes> events = new CopyOnWriteArrayList<>();
    try (GossipService a = start(network);
        GossipService b = start(network)) {
      Bus bus = new Bus(a, "cache", _ -> {}, text -> text);
      new Bus(b, "cache", events::add, _ -> Bytes.utf8("value"));
      await().atMost(TIMEOUT).until(() -> bus.instances().size() == 1 && a.peers().size() > 1);

      AckReport report = Await.result(bus.broadcast(key), TIMEOUT);

      assertThat(report).isEqualTo(new AckReport(1, new TreeMap<>()));
      assertThat(events).containsExactly(key);
      assertThat(Await.result(bus.ask(bus.instances().getFirst(), key), TIMEOUT).toUtf8())
          .isEqualTo("value");
    }
  }
}
