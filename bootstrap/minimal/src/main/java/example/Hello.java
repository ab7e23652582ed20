// SPDX-License-Identifier: Apache-2.0
package example;

import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.DiskStore;
import java.nio.file.Files;
import java.time.Duration;

/** Passes a signed block between two nodes, over gRPC with mutual TLS. */
public final class Hello {
  private Hello() {}

  public static void main(String[] args) throws Exception {
    var home = Files.createTempDirectory("hello");
    var network = new ExampleNetwork(home.resolve("keys"), 2); // Stands in for a CA and an orderer.
    var channel = network.genesis(ChannelId.of("mychannel"));
    var memory = new InMemoryChannelStore();
    try (var disk = DiskStore.open(home.resolve("blocks"));
        var a = new GossipModule("Org1MSP", network.peer("Org1MSP", 0), "127.0.0.1:0").start();
        var b = new GossipModule("Org1MSP", network.peer("Org1MSP", 1), "127.0.0.1:0").start()) {
      b.connect(new Seed.Bootstrap(a.selfMembershipInfo().externalEndpoint()));
      var writer = a.follow(channel.config(), disk, (number, block) -> {});
      var reader = b.follow(channel.config(), memory, (n, _) -> IO.println("received block " + n));
      writer.publish(1, channel.orderer().next("hello").serialized());
      reader.awaitConsumed(1, Duration.ofMinutes(1));
    }
  }
}
