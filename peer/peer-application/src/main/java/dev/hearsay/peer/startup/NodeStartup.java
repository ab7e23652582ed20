// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The startup sequence of a complete node. It corresponds to Fabric's {@code
 * GossipService.InitializeChannel} and the calls that a Fabric peer makes before it:
 *
 * <ol>
 *   <li>start gossip and connect to the bootstrap peers;
 *   <li>open each channel's ledger and join the channel;
 *   <li>fetch blocks from orderers if the node is a leader.
 * </ol>
 *
 * <p>An instance starts one node, using adapters that the caller has chosen.
 *
 * @param plan the peers to connect to and the channels to join
 * @param gossip starts the gossip node that a {@link NodeMaker} creates, by calling {@link
 *     RunningNode#launch}
 * @param commit the adapters for committing blocks
 * @param orderers creates the orderer client; called only if the node has channels and can become a
 *     leader
 * @param listeners creates the listeners for committed blocks and registers any resources to close;
 *     called only if the node has channels
 */
public record NodeStartup(
    @InternalApi StartupPlan plan,
    @InternalApi Function<NodeMaker, RunningNode> gossip,
    @InternalApi CommitPorts commit,
    @InternalApi Function<GossipService, OrdererClient> orderers,
    @InternalApi BiFunction<CommitService, Closer, List<CommitListener>> listeners) {

  /**
   * Starts the node. When this method returns, the node is accepting connections, has joined its
   * channels, and is connecting to its bootstrap peers.
   *
   * @throws dev.hearsay.application.base.SetupException if a channel cannot be joined
   * @throws dev.hearsay.domain.port.CommException if the address or a TLS file cannot be used
   */
  public FullNode start() {
    FullNode node = serve(GossipNode::new);
    closeOnFailure(node, node::joinChannels);
    return node;
  }

  /**
   * Performs only the first startup step. This is for callers that need to start many nodes before
   * any node contacts its anchor peers. {@link FullNode#joinChannels} performs the remaining steps.
   */
  @InternalApi
  public FullNode serve(NodeMaker maker) {
    RunningNode service = gossip.apply(maker);
    service.listAsFullNode();
    service
        .deliverCallLog()
        .addHint(
            "in core.yaml, remove peer.gossip.externalEndpoint or set"
                + " hearsay.listInServiceDiscovery: false");
    FullNode node = new FullNode(service, this);
    closeOnFailure(
        node,
        () -> plan.bootstrap().forEach(peer -> node.service().connect(new Seed.Bootstrap(peer))));
    return node;
  }

  private static void closeOnFailure(FullNode node, Runnable step) {
    try {
      step.run();
    } catch (Throwable failure) {
      Closer.closeAfter(failure, node);
      throw failure;
    }
  }
}
