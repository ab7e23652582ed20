// SPDX-License-Identifier: Apache-2.0

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.Topic;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A channel's topic with the default settings. */
record HearsayGroup(Topic topic) implements Group {
  private static final ChannelId CHANNEL = ChannelId.of("topics");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  static void main(String[] args) throws Exception {
    var network = new ExampleNetwork(Path.of(args[0], "keys"), NODES);
    GossipService first = module(network, 0).start();
    String seed = first.selfMembershipInfo().externalEndpoint().text();
    Topic topic = open(first, network);
    for (int index = 1; index < NODES; index++) {
      open(module(network, index).bootstrap(seed).start(), network);
    }
    topic.awaitMembers(NODES - 1, TIMEOUT);
    new HearsayGroup(topic).report();
    Runtime.getRuntime().halt(0);
  }

  private static GossipModule module(ExampleNetwork network, int index) {
    return new GossipModule("Org1MSP", network.peer("Org1MSP", index), "localhost:0");
  }

  private static Topic open(GossipService node, ExampleNetwork network) {
    node.follow(network.channel(CHANNEL), new InMemoryChannelStore(), (_, _) -> {});
    return node.topic(CHANNEL, "benchmark", (_, _) -> {}, (_, question) -> question);
  }

  @Override
  public CompletionStage<Integer> send(byte[] message, boolean isQuestion) {
    Bytes data = Bytes.wrap(message);
    return (isQuestion ? topic.askAll(data, TIMEOUT) : topic.broadcast(data))
        .thenApply(report -> report.recipients().size());
  }
}
