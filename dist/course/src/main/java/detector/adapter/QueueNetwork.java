// SPDX-License-Identifier: Apache-2.0
package detector.adapter;

import detector.domain.Network;

/** A network of queues in memory. Heartbeats arrive immediately. */
public final class QueueNetwork {

  /** Starts the node with this name, and returns its connection to the other nodes. */
  public Network join(String name) {
    throw new UnsupportedOperationException("TODO exercise 10, part 2");
  }
}
