// SPDX-License-Identifier: Apache-2.0
package detector.adapter;

import detector.domain.Network;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** A network of queues in memory. Heartbeats arrive immediately. */
public final class QueueNetwork {
  private final Map<String, Queue<String>> inboxes = new HashMap<>();

  /** Starts the node with this name, and returns its connection to the other nodes. */
  public Network join(String name) {
    Queue<String> inbox = new ArrayDeque<>();
    inboxes.put(name, inbox);
    return new Network() {
      @Override
      public void send(String peer) {
        if (inboxes.containsKey(peer)) {
          inboxes.get(peer).add(name);
        }
      }

      @Override
      public Optional<String> receive() {
        return Optional.ofNullable(inbox.poll());
      }
    };
  }
}
