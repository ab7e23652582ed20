// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.util.List;

/** Creates the transport of all nodes of a network. */
public interface LinkSource extends AutoCloseable {

  /** The name of the transport. */
  String name();

  /** Finds free ports of this machine for {@code count} nodes. */
  List<Integer> ports(int count);

  /**
   * Binds {@link dev.hearsay.domain.port.Comm} for a node. It trusts the TLS authority of its own
   * organization, and those of its channels.
   */
  Module moduleFor(NodeSlot slot);

  /** Closes what the nodes share. To be called after the nodes are closed. */
  @Override
  void close();
}
