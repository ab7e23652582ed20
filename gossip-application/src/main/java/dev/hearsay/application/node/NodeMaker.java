// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalSettings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.domain.time.Now;

/**
 * A factory for nodes: either {@code GossipNode::new} or a factory that wraps each node it creates.
 */
@FunctionalInterface
public interface NodeMaker {

  /** Creates a node without starting it, like {@link GossipNode#GossipNode}. */
  DrivenNode make(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created);

  /**
   * Returns a factory for nodes that use a custom block push strategy, regardless of the strategy
   * in their settings.
   *
   * @param strategies creates the strategy for each node
   */
  static NodeMaker withStrategy(StrategyProvider strategies) {
    return BuiltInMaker.of(settings -> strategies, InternalSettings.defaults());
  }
}
