// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Inject;
import com.google.inject.Provider;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Endpoint;
import java.util.List;
import java.util.Set;

/** Starts the node, and closes the {@link NodeResources} when it is closed or fails to start. */
final class NodeProvider implements Provider<GossipService> {
  record BootstrapPeers(List<Endpoint> endpoints) {}

  /** Everything that a node is made of. */
  record Parts(
      NodePorts ports,
      @ForNode NodePorts adapters,
      SelfDescription self,
      NodeSettings settings,
      NodeRuntime runtime,
      LoopPorts loop,
      @ForNode Set<Runnable> beforeStart) {
    @Inject
    Parts {}
  }

  /** A provider, so that if one part cannot be created, this class can close the earlier ones. */
  private final Provider<Parts> parts;

  private final BootstrapPeers peers;
  private final NodeResources resources;
  private final WiringCheck check;

  @Inject
  NodeProvider(
      Provider<Parts> parts, BootstrapPeers peers, NodeResources resources, WiringCheck check) {
    this.parts = parts;
    this.peers = peers;
    this.resources = resources;
    this.check = check;
  }

  @Override
  public GossipService get() {
    resources.requireOpen();
    RunningNode node;
    try {
      node = start(parts.get());
    } catch (Throwable failure) {
      resources.closeAfter(failure);
      throw failure;
    }
    resources.markStarted();
    node.closeLast(resources::close);
    peers.endpoints().stream().map(Seed.Bootstrap::new).forEach(node::connect);
    return node;
  }

  private RunningNode start(Parts from) {
    check.report(from.adapters(), from.loop());
    from.beforeStart().forEach(Runnable::run);
    return RunningNode.launch(
        from.settings(), from.self(), from.ports(), from.runtime(), GossipNode::new, from.loop());
  }
}
