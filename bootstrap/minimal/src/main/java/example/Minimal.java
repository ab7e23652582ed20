// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes a block between two gossip nodes: first over gRPC, and then over a transport that replaces
 * gRPC. {@link GossipModule} corresponds to Fabric's {@code gossip.New}, and {@code passBlock} uses
 * the nodes as a Fabric peer uses {@code gossipSvc}.
 */
public final class Minimal {
  private static final String ORG = "Org1MSP";
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final ExampleNetwork network;
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());

  private Minimal(Path directory) {
    // In a real network, the keys come from a CA, and the channel and its blocks from an orderer.
    network = new ExampleNetwork(directory, /* peers...= */ 2);
  }

  /** Runs the example. The optional argument is an empty directory for keys and certificates. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path directory = args.length > 0 ? Path.of(args[0]) : Files.createTempDirectory("minimal");
    run(directory, System.out::println);
  }

  static void run(Path directory, Consumer<String> out) throws InterruptedException {
    var app = new Minimal(directory);
    out.accept(app.passBlock(app.node(0, "127.0.0.1:0"), app.node(1, "127.0.0.1:0")));
    out.accept(app.passBlock(app.inMemory(0, "alice:7051"), app.inMemory(1, "bob:7051")));
  }

  private Module node(int peer, String endpoint) {
    return new GossipModule(ORG, network.peer(ORG, peer), endpoint);
  }

  private Module inMemory(int peer, String endpoint) {
    Endpoint address = Endpoint.parse(endpoint);
    var transport = TransportAdapter.withoutTls(links.join(endpoint, address), address::port);
    return Modules.override(node(peer, endpoint))
        .with(binder -> binder.bind(TransportAdapter.class).toInstance(transport));
  }

  private String passBlock(Module first, Module second) throws InterruptedException {
    Injector receiver = Guice.createInjector(second);
    try (var a = Guice.createInjector(first).getInstance(GossipService.class);
        var b = receiver.getInstance(GossipService.class);
        var blocks = b.accept(MessageFilter.blocksOf(CHANNEL))) {
      // A node carries out calls in order, so there is no need to wait for their results.
      for (GossipService node : List.of(a, b)) {
        node.joinChan(network.channel(CHANNEL));
        node.updateLedgerHeight(1, CHANNEL);
      }
      b.connect(new Seed.Bootstrap(a.selfMembershipInfo().externalEndpoint()));

      // A block is pushed only within its organization. Other organizations fetch it by state
      // transfer, and only if the ledger heights show that they are behind.
      var block = network.orderer(CHANNEL).next("hello");
      a.gossipBlock(CHANNEL, block.number(), block.serialized());
      a.updateLedgerHeight(block.number() + 1, CHANNEL);

      // With more than one block, b must also report its height; see docs/howto/use-the-service.md.
      var received = (DataMessage) blocks.poll(Duration.ofSeconds(60)).orElseThrow().content();
      return "received block %s from %s over %s"
          .formatted(
              received.payload().number(),
              b.peers().getFirst().externalEndpoint(),
              receiver.getInstance(Comm.class).getClass().getSimpleName());
    }
  }
}
