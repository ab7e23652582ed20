// SPDX-License-Identifier: Apache-2.0
package course;

import java.util.Set;

/** Your gossip protocol. */
public final class OwnGossip implements Protocol {
  private final Node node;

  /** Starts the protocol on a node. */
  public OwnGossip(Node node) {
    this.node = node;
  }

  @Override
  public void publish(long value) {
    // TODO exercise 9, part 1
  }

  @Override
  public void receive(int from, Message message) {
    // TODO exercise 9, part 1
  }

  @Override
  public Set<Integer> suspects() {
    return Set.of(); // TODO exercise 9, part 3
  }
}
