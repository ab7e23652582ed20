// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.recording.Replay;
import dev.hearsay.recording.ReplayReport;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;

/** Runs two nodes that exchange blocks, and records one or both. */
final class RecordedNodes {

  private static final int BLOCKS = 30;
  private static final int BLOCK_BYTES = 5_000;

  private RecordedNodes() {}

  /** Runs a node that publishes blocks and one that reads them. */
  static void run(NodeMaker publisher, NodeMaker reader) {
    try (RunningNodes nodes = new RunningNodes()) {
      RunningNode first = nodes.start("first", ServiceSettings.defaults(), publisher);
      RunningNode second = nodes.start("second", ServiceSettings.defaults(), reader);
      nodes.joinChannel();
      Subscription<ChainNews> subscription = second.acceptChain(CHANNEL);
      for (int number = 1; number <= BLOCKS; number++) {
        done(first.gossip(nodes.block(number, BLOCK_BYTES)));
      }
      awaitUntil(() -> nodes.eventsOf(second).count(GossipEvent.BlockDelivered.class) == BLOCKS);
      subscription.close();
    }
  }

  /** Runs a reader, with a publisher that is not recorded. */
  static void run(NodeMaker reader) {
    run(GossipNode::new, reader);
  }

  static ReplayReport replay(Path file) {
    return Replay.of(file, new ProtobufCodec(), Replay.ALL);
  }
}
