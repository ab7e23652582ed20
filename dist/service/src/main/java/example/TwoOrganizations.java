// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

public class TwoOrganizations {
  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  static GossipService start(GossipModule module, Module... overrides) {
    module.settings(NodeSettings.defaults().faster(5));
    var injector = Guice.createInjector(Modules.override(module).with(overrides));
    return injector.getInstance(GossipService.class);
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

    try (var a = start(first);
        var b = start(second.bootstrap(a.selfMembershipInfo().externalEndpoint().text()));
        var c = start(third)) {
      var blocks = c.accept(MessageFilter.blocksOf(CHANNEL));
      var messages =
          a.acceptPassThrough(
              MessageFilter.<IncomingMessage>everything().saying(PrivateDataMessage.class));
      var channel = network.channel(CHANNEL, a.selfMembershipInfo().externalEndpoint().text());
      for (var node : List.of(a, b, c)) {
        Await.result(node.joinChan(channel), TIMEOUT);
        node.updateLedgerHeight(1, CHANNEL);
      }

      var block = network.orderer(CHANNEL).next("hello");
      a.gossipBlock(CHANNEL, block.number(), block.serialized());
      a.updateLedgerHeight(block.number() + 1, CHANNEL);
      var data = (DataMessage) blocks.poll(TIMEOUT).orElseThrow().content();
      System.out.println("c received block " + data.payload().number());
      c.updateLedgerHeight(data.payload().number() + 1, CHANNEL);

      var payload = new PrivatePayload("notes", "app", "tx1", Bytes.utf8("thanks"), 0, Bytes.EMPTY);
      c.send(GossipMessage.of(new PrivateDataMessage(payload)), a.selfMembershipInfo().address());
      var message = (PrivateDataMessage) messages.poll(TIMEOUT).orElseThrow().content();
      System.out.println("a received " + message.payload().rwset().toUtf8());
    }
  }
}
