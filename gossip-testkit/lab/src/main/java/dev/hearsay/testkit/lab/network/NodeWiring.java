// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Wires the nodes of one network, all with the same transport and crypto adapter. */
public interface NodeWiring extends AutoCloseable {

  /** Returns the name of the transport. */
  String transport();

  /** Returns the identity key algorithm that the crypto adapter expects. */
  SignatureAlgorithm keys();

  /** Finds ports for {@code count} nodes. */
  List<Integer> ports(int count);

  /**
   * Creates a node and its adapters without starting it.
   *
   * @param blockLog the file in which to store the channel's blocks, or null to not store them
   * @param listeners the listeners for the node's events
   * @param commits the listener for its commits
   */
  NodeStartup wire(
      NodeSlot slot,
      NodeSettings settings,
      StrategyProvider strategy,
      StartupPlan plan,
      @Nullable Path blockLog,
      List<GossipMetrics> listeners,
      CommitListener commits);

  /** Closes the resources that the nodes share. Call this method after closing the nodes. */
  @Override
  void close();
}
