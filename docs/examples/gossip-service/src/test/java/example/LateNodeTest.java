// SPDX-License-Identifier: Apache-2.0
package example;

import static org.awaitility.Awaitility.await;

import com.google.inject.Module;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LateNodeTest {
  final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  final KeylessAuthority authority = new KeylessAuthority("test");
  final OrgId org = new OrgId("Org1MSP");
  final ChannelConfig config = authority.newChannel(ChannelId.of("mychannel"), org);

  GossipService start(String name) {
    var endpoint = Endpoint.of(name, 7051);
    var transport = TransportAdapter.withoutTls(network.join(name, endpoint), endpoint::port);
    Module adapters =
        binder -> {
          binder.bind(TransportAdapter.class).toInstance(transport);
          binder.bind(CryptoAdapter.class).toInstance(authority.newCrypto(org, name));
        };
    var service = new ServiceModule(endpoint.text()).bootstrap("a:7051", "b:7051");
    service.settings(NodeSettings.defaults().faster(10));
    return service.start(adapters);
  }

  @Test
  void lateNodeGetsABlockAfterItsPublisherHasFailed() throws Exception {
    try (var a = start("a");
        var b = start("b");
        var c = start("c")) {
      var log = a.follow(config, new InMemoryChannelStore(), (number, block) -> {});
      b.follow(config, new InMemoryChannelStore(), (number, block) -> {});
      log.publish(1, authority.newBlock(config.channel(), 1, Bytes.utf8("hello")));
      log.awaitCopies(1, Duration.ofMinutes(1));
      List.of("b", "c").forEach(other -> network.separate("a", other));

      List<String> received = new CopyOnWriteArrayList<>();
      c.follow(
          config,
          new InMemoryChannelStore(),
          (number, block) -> received.add(KeylessAuthority.dataOf(block).toUtf8()));

      await().atMost(Duration.ofMinutes(1)).until(() -> received.equals(List.of("hello")));
    }
  }
}
