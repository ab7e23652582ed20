// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.util.List;

/** Creates the transports for all nodes in a network. */
public interface LinkSource extends AutoCloseable {

  /** Returns the name of the transport. */
  String name();

  /** Finds free local ports for {@code count} nodes. */
  List<Integer> ports(int count);

  /**
   * Returns a module that binds a node's {@code TransportAdapter}. The node trusts the TLS CAs of
   * its own organization and of the organizations in its channels.
   */
  Module moduleFor(NodeSlot slot);

  /** Closes the resources that the nodes share. Call this after closing the nodes. */
  @Override
  void close();
}
