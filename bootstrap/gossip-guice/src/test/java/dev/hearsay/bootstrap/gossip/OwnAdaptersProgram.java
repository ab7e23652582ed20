// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.Stage;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A program with its own transport, crypto and metrics, which passes a block between two nodes. */
public final class OwnAdaptersProgram implements Callable<String> {
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final ChannelId CHANNEL = ChannelId.of("trade");

  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private final KeylessAuthority authority = new KeylessAuthority("test");

  private GossipService start(String name, GossipMetrics listener) {
    Endpoint endpoint = Endpoint.of(name, 7051);
    var transport = TransportAdapter.withoutTls(links.join(name, endpoint), endpoint::port);
    var crypto = authority.newCrypto(ORG, name);
    var service = new ServiceModule(endpoint.text()).bootstrap("a:7051").metrics(listener);
    Module adapters =
        binder -> {
          binder.bind(TransportAdapter.class).toInstance(transport);
          binder.bind(CryptoAdapter.class).toInstance(crypto);
        };
    service.settings(NodeSettings.defaults().faster(20));
    return Guice.createInjector(Stage.PRODUCTION, service, adapters)
        .getInstance(GossipService.class);
  }

  @Override
  public String call() throws Exception {
    CompletableFuture<Endpoint> discovered = new CompletableFuture<>();
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.MemberAlive alive) {
            discovered.complete(alive.endpoint());
          }
        };
    try (var a = start("a", event -> {});
        var b = start("b", listener);
        var blocks = b.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (GossipService node : List.of(a, b)) {
        node.joinChan(authority.newChannel(CHANNEL, ORG));
        node.updateLedgerHeight(1, CHANNEL);
      }
      a.gossipBlock(CHANNEL, 1, authority.newBlock(CHANNEL, 1, Bytes.utf8("hello")));

      var _ = blocks.poll(Duration.ofMinutes(1)).orElseThrow();
      return "received a block from " + discovered.get(1, TimeUnit.MINUTES);
    }
  }
}
