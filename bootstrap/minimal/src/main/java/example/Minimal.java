// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Starts two gossip nodes and passes a block from one to the other. {@link GossipModule}
 * corresponds to Fabric's {@code gossip.New}, and {@code run} uses the nodes as a Fabric peer uses
 * {@code gossipSvc}.
 */
public final class Minimal {
  private static final String ORG = "Org1MSP";
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private Minimal() {}

  /** Runs the example. The only argument is an empty directory for keys and certificates. */
  public static void main(String[] args) throws InterruptedException {
    run(Path.of(args[0]), System.out::println);
  }

  static void run(Path directory, Consumer<String> out) throws InterruptedException {
    // In a real network, the keys come from a CA, and the channel and its blocks from an orderer.
    var network = new ExampleNetwork(directory, /* peers...= */ 2);
    var metrics = new PrometheusGossipMetrics();

    // The first node has the default adapters. The second node has one binding replaced.
    Module first = new GossipModule(ORG, network.peer(ORG, 0), "127.0.0.1:0");
    Module second =
        Modules.override(new GossipModule(ORG, network.peer(ORG, 1), "127.0.0.1:0"))
            .with(binder -> binder.bind(PrometheusGossipMetrics.class).toInstance(metrics));

    try (var a = Guice.createInjector(first).getInstance(GossipService.class);
        var b = Guice.createInjector(second).getInstance(GossipService.class);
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

      var received = (DataMessage) blocks.poll(Duration.ofSeconds(60)).orElseThrow().content();
      out.accept("b received block " + received.payload().number());
      b.peers().forEach(peer -> out.accept("b knows " + peer.externalEndpoint()));
      String text = PrometheusTextFormatWriter.create().toDebugString(metrics.registry().scrape());
      text.lines().filter(line -> line.startsWith("gossip_comm_messages_")).forEach(out);
    }
  }
}
