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
 *
 * <p>A node carries out calls in order, so there is no need to wait for their results. It pushes a
 * block only within its organization. Other organizations fetch the block by state transfer, and
 * only if the ledger heights show that they are behind. With more than one block, the receiver must
 * therefore report its height too; see {@code docs/howto/use-the-service.md}.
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
    out.accept(app.exchange("127.0.0.1:0", "127.0.0.1:0", /* inMemory= */ false));
    out.accept(app.exchange("alice:7051", "bob:7051", /* inMemory= */ true));
  }

  private String exchange(String from, String to, boolean inMemory) throws InterruptedException {
    Injector receiver = wire(1, to, inMemory);
    try (var a = wire(0, from, inMemory).getInstance(GossipService.class);
        var b = receiver.getInstance(GossipService.class)) {
      return "received block %s from %s over %s"
          .formatted(
              passBlock(a, b).payload().number(),
              b.peers().getFirst().externalEndpoint(),
              receiver.getInstance(Comm.class).getClass().getSimpleName());
    }
  }

  private Injector wire(int peer, String endpoint, boolean inMemory) {
    Module node = new GossipModule(ORG, network.peer(ORG, peer), endpoint);
    Module swap = binder -> binder.bind(TransportAdapter.class).toInstance(memoryLinks(endpoint));
    return Guice.createInjector(inMemory ? Modules.override(node).with(swap) : node);
  }

  private TransportAdapter memoryLinks(String endpoint) {
    Endpoint address = Endpoint.parse(endpoint);
    return TransportAdapter.withoutTls(links.join(endpoint, address), address::port);
  }

  private DataMessage passBlock(GossipService a, GossipService b) throws InterruptedException {
    var blocks = b.accept(MessageFilter.blocksOf(CHANNEL));
    for (GossipService node : List.of(a, b)) {
      node.joinChan(network.channel(CHANNEL));
      node.updateLedgerHeight(1, CHANNEL); // The node has one block, which is number 0.
    }
    b.connect(new Seed.Bootstrap(a.selfMembershipInfo().externalEndpoint()));

    var block = network.orderer(CHANNEL).next("hello");
    a.gossipBlock(CHANNEL, block.number(), block.serialized());
    a.updateLedgerHeight(block.number() + 1, CHANNEL);
    return (DataMessage) blocks.poll(Duration.ofSeconds(60)).orElseThrow().content();
  }
}
