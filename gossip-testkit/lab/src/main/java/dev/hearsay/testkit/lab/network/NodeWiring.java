// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.startup.NodeStartup;
import dev.hearsay.application.startup.StartupPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.port.GossipMetrics;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Wires the nodes of one network, all with the same transport and crypto. */
public interface NodeWiring extends AutoCloseable {

  /** The name of the transport. */
  String transport();

  /** The algorithm of the identity keys that the crypto adapter expects. */
  SignatureAlgorithm keys();

  /** Finds ports for {@code count} nodes. */
  List<Integer> ports(int count);

  /**
   * Creates a node and its adapters, without starting it.
   *
   * @param blockLog the file for the blocks of its channel; null to store none
   * @param listeners receive its events; those that implement {@link
   *     dev.hearsay.application.commit.CommitListener} also observe its commits
   */
  NodeStartup wire(
      NodeSlot slot,
      NodeSettings settings,
      StartupPlan plan,
      @Nullable Path blockLog,
      List<GossipMetrics> listeners);

  /** Closes what the nodes share. Call this after the nodes are closed. */
  @Override
  void close();
}
