// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.peer.startup.FullNode;

/** The driven port through which a peer gets a node for its current keys and certificates. */
public interface NodeFactory {

  /**
   * Reads the keys and certificates, and creates a node's adapters. This does not affect the
   * running node, but discards any earlier result that has not been started.
   *
   * @param port the port on which the node is to listen
   * @throws RuntimeException if the files cannot be used; the one-line message gives the cause
   */
  Prepared prepare(int port);

  /** Reports that the last prepared node has taken over, so its predecessor's adapters are free. */
  void replaced();

  /** A node that has not started. */
  interface Prepared {

    /** Returns the node's description of itself. */
    SelfDescription self();

    /** Makes the node accept connections, and registers it and its resources with the closer. */
    FullNode serve(Closer closer);

    /** Returns the port on which the node listens, once it is serving. */
    int port();
  }
}
