// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.CryptoAdapter;

/** A gossip node with its adapters, ready to be started once. It commits no blocks. */
public final class AssembledNode {
  private final NodeSettings settings;
  private final SelfDescription self;
  private final NodePorts ports;
  private final NodeRuntime runtime;
  private final LoopPorts loop;

  AssembledNode(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeRuntime runtime,
      LoopPorts loop) {
    this.settings = settings;
    this.self = self;
    this.ports = ports;
    this.runtime = runtime;
    this.loop = loop;
  }

  /** How the node describes itself. */
  public SelfDescription self() {
    return self;
  }

  /** The adapters of the node. */
  public NodePorts ports() {
    return ports;
  }

  /** The crypto service of the node. */
  public MessageCryptoService crypto() {
    return ports.crypto();
  }

  /** All crypto ports of the node. */
  public CryptoAdapter cryptoAdapter() {
    return new CryptoAdapter(ports.crypto(), ports.advisor(), ports.channels());
  }

  /**
   * Starts the node. It serves when this method returns; the caller closes it.
   *
   * @throws dev.hearsay.domain.port.CommException if the transport cannot serve
   */
  public GossipService start() {
    return start(GossipNode::new);
  }

  /** Like {@link #start()}, with a node created by {@code maker}. */
  public GossipService start(NodeMaker maker) {
    try {
      return RunningNode.start(settings, self, ports, runtime, maker, loop);
    } catch (RuntimeException e) {
      ports.comm().close();
      throw e;
    }
  }
}
