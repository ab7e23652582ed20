// SPDX-License-Identifier: Apache-2.0
package example;

import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Passes a block between two gossip nodes: first over gRPC, and then over a transport that replaces
 * gRPC. {@link GossipModule} corresponds to Fabric's {@code gossip.New}.
 */
public final class Minimal {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private final ExampleNetwork network; // Stands in for a CA and an orderer.

  private Minimal(Path directory) {
    network = new ExampleNetwork(directory, /* peers...= */ 2);
  }

  public static void main(String[] args) throws Exception {
    var app = new Minimal(Files.createTempDirectory("minimal"));
    app.passBlock("127.0.0.1:0", "127.0.0.1:0", /* inMemory= */ false);
    app.passBlock("alice:7051", "bob:7051", /* inMemory= */ true);
  }

  private void passBlock(String from, String to, boolean inMemory) throws Exception {
    try (var a = start(0, from, inMemory);
        var b = start(1, to, inMemory)) {
      var channel = network.channel(CHANNEL);
      var received = new CompletableFuture<Long>();
      var log = a.follow(channel, new InMemoryChannelStore(), (number, block) -> {});
      b.follow(channel, new InMemoryChannelStore(), (number, block) -> received.complete(number));
      var sender = a.selfMembershipInfo().externalEndpoint();
      b.connect(new Seed.Bootstrap(sender));

      log.publish(1, network.orderer(CHANNEL).next("hello").serialized());
      System.out.println("received block " + received.get(1, MINUTES) + " from " + sender);
    }
  }

  private GossipService start(int peer, String endpoint, boolean inMemory) {
    Module node = new GossipModule("Org1MSP", network.peer("Org1MSP", peer), endpoint);
    if (inMemory) {
      var address = Endpoint.parse(endpoint);
      var transport = TransportAdapter.withoutTls(links.join(endpoint, address), address::port);
      Module swap = binder -> binder.bind(TransportAdapter.class).toInstance(transport);
      node = Modules.override(node).with(swap);
    }
    return Guice.createInjector(node).getInstance(GossipService.class);
  }
}
