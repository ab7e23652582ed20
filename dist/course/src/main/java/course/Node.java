// SPDX-License-Identifier: Apache-2.0
package course;

import java.time.Duration;
import java.util.List;

/** The node on which a {@link Protocol} runs: its network, clock and application. */
public interface Node {

  /** Returns this node's ID. The IDs in a network are 0, 1, 2, and so on. */
  int id();

  /** Returns the IDs of all other nodes in ascending order, including nodes that have failed. */
  List<Integer> peers();

  /** Returns {@code count} different nodes from {@link #peers}, chosen at random. */
  List<Integer> randomPeers(int count);

  /**
   * Sends a message to one of the {@link #peers}. It arrives after 20 to 80 ms, unless it is lost.
   */
  void send(int to, Message message);

  /**
   * Runs an action repeatedly, at most once per millisecond. The first run is at a random time
   * within the first period.
   */
  void every(Duration period, Runnable action);

  /** Returns the simulated time in milliseconds since this node started. */
  long millis();

  /** Passes a value to the application. Call this once for each value. */
  void deliver(long value);
}
