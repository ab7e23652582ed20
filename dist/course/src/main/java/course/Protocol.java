// SPDX-License-Identifier: Apache-2.0
package course;

import java.util.Set;

/** A gossip protocol. Each node has its own instance, whose methods are called one at a time. */
public interface Protocol {

  /** Called when this node's application has a new value for all nodes. */
  void publish(long value);

  /** Called when a message from another node arrives. */
  void receive(int from, Message message);

  /** Returns the IDs of the nodes that this node currently considers dead. */
  Set<Integer> suspects();
}
