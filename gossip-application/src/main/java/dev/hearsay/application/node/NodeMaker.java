// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.time.Now;

/**
 * A factory for nodes: either {@code GossipNode::new} or a factory that records each node it
 * creates.
 */
@InternalApi
@FunctionalInterface
public interface NodeMaker {

  /** Creates a node without starting it, like {@link GossipNode#GossipNode}. */
  DrivenNode make(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created);
}
