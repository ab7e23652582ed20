// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Module;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.DiskStore;
import dev.hearsay.wire.TransactionPayloads;
import java.nio.file.Files;
import java.time.Duration;

public class TwoOrganizations {
  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  static GossipService start(GossipModule module, Module... overrides) {
    return module.settings(NodeSettings.defaults().faster(5)).start(overrides);
  }

  public static void main(String[] args) throws Exception {
    var network = new ExampleNetwork(Files.createTempDirectory("keys"), 2, 1);
    var first = new GossipModule("Org1MSP", network.peer("Org1MSP", 0), "localhost:0");
    var second = new GossipModule("Org1MSP", network.peer("Org1MSP", 1), "localhost:0");
    var third = new GossipModule("Org2MSP", network.peer("Org2MSP", 0), "localhost:0");
    first.metrics(event -> {
      if (event instanceof GossipEvent.MemberAlive alive) {
        System.out.println("a discovered " + alive.endpoint());
      }
    });

    try (var store = DiskStore.open(Files.createTempDirectory("blocks"));
        var a = start(first);
        var b = start(second.bootstrap(a.selfMembershipInfo().externalEndpoint().text()));
        var c = start(third)) {
      var channel = network.channel(CHANNEL, a.selfMembershipInfo().externalEndpoint().text());
      var log = a.follow(channel, store, (number, block) -> {});
      b.follow(channel, new InMemoryChannelStore(), (number, block) -> {});
      c.follow(channel, new InMemoryChannelStore(), (number, block) -> print("c", textOf(block)));

      var orderer = network.orderer(CHANNEL); // Each orderer creates a chain of its own.
      log.publish(1, orderer.next("hello").serialized());
      log.awaitCopies(2, TIMEOUT);

      a.topic(CHANNEL, "notes", (from, event) -> print("a", event), (from, question) -> question);
      var notes = c.topic(CHANNEL, "notes", (from, event) -> {}, (from, question) -> question);
      notes.awaitMembers(1, TIMEOUT);
      Await.result(notes.broadcast(Bytes.utf8("thanks")), TIMEOUT);
    }
  }

  static Bytes textOf(Bytes block) {
    return TransactionPayloads.in(block).getFirst();
  }

  static void print(String node, Bytes text) {
    System.out.println(node + " received " + text.toUtf8());
  }
}
