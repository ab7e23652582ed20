// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.startup;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.port.OrdererClient;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The startup sequence of a complete node, which corresponds to Fabric's {@code
 * GossipService.InitializeChannel} and what the peer calls before it:
 *
 * <ol>
 *   <li>start gossip, and connect to the bootstrap peers;
 *   <li>open the ledger of each channel, and join the channel;
 *   <li>fetch blocks from orderers, if the node is a leader.
 * </ol>
 *
 * <p>It starts one node. The caller has chosen the adapters.
 *
 * @param plan what the node connects to and joins
 * @param gossip starts the gossip node that a {@link NodeMaker} creates
 * @param commit the adapters that commit blocks
 * @param orderers creates the orderer client; called only if the node has channels and may lead
 * @param listeners creates the observers of committed blocks, and registers what has to be closed;
 *     called only if the node has channels
 */
public record NodeStartup(
    @InternalApi StartupPlan plan,
    @InternalApi Function<NodeMaker, GossipService> gossip,
    @InternalApi CommitPorts commit,
    @InternalApi Function<GossipService, OrdererClient> orderers,
    @InternalApi BiFunction<GossipService, Closer, List<CommitListener>> listeners) {

  /** Like {@link #start(NodeMaker)}, with the dissemination strategy in the node's settings. */
  public FullNode start() {
    return start(GossipNode::new);
  }

  /**
   * Starts the node. When this method returns, the node serves, has joined its channels, and is
   * connecting to its bootstrap peers.
   *
   * @throws dev.hearsay.application.base.SetupException if a channel cannot be joined
   * @throws dev.hearsay.domain.port.CommException if the address or a TLS file cannot be used
   */
  public FullNode start(NodeMaker maker) {
    FullNode node = serve(maker);
    closeOnFailure(node, node::joinChannels);
    return node;
  }

  /**
   * Carries out only the first step, for callers that start many nodes before any of them looks for
   * its anchor peers. {@link FullNode#joinChannels} carries out the other steps.
   */
  @InternalApi
  public FullNode serve(NodeMaker maker) {
    FullNode node = new FullNode(gossip.apply(maker), this);
    closeOnFailure(
        node,
        () -> plan.bootstrap().forEach(peer -> node.service().connect(new Seed.Bootstrap(peer))));
    return node;
  }

  private static void closeOnFailure(FullNode node, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error failure) {
      node.close();
      throw failure;
    }
  }
}
