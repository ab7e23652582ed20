// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.util.function.Function;

/**
 * A gossip node together with its adapters. The node can be started only once and does not commit
 * blocks.
 */
public final class AssembledNode {
  private final SelfDescription self;
  private final NodePorts ports;
  private final Function<NodeMaker, RunningNode> starter;

  AssembledNode(SelfDescription self, NodePorts ports, Function<NodeMaker, RunningNode> starter) {
    this.self = self;
    this.ports = ports;
    this.starter = starter;
  }

  /** Returns the node's description of itself. */
  public SelfDescription self() {
    return self;
  }

  /** Returns the node's adapters. */
  public NodePorts ports() {
    return ports;
  }

  /** Returns the node's crypto service. */
  public MessageCryptoService crypto() {
    return ports.crypto();
  }

  /** Returns all of the node's crypto ports. */
  public CryptoAdapter cryptoAdapter() {
    return new CryptoAdapter(ports.crypto(), ports.advisor(), ports.channels());
  }

  /**
   * Starts the node, which is accepting connections when this method returns. The caller must close
   * it.
   *
   * @throws dev.hearsay.domain.port.CommException if the transport cannot start
   */
  public GossipService start() {
    return start(BuiltInMaker.STANDARD);
  }

  /** Starts the node like {@link #start()}, using {@code maker} to create it. */
  public GossipService start(NodeMaker maker) {
    return run(maker);
  }

  RunningNode run(NodeMaker maker) {
    return starter.apply(maker);
  }
}
