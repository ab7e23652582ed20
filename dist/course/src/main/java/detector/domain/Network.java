// SPDX-License-Identifier: Apache-2.0
package detector.domain;

/**
 * A driven port that connects one node to the others. Every adapter keeps these promises, unless
 * the network loses a heartbeat:
 *
 * <ul>
 *   <li>A heartbeat reaches its recipient, and no other node.
 *   <li>The recipient learns the sender's name.
 *   <li>Heartbeats wait until the recipient takes them, and each one is taken only once.
 *   <li>Sending to a node that has not started is not an error.
 *   <li>No method blocks, even if no heartbeat has arrived.
 * </ul>
 *
 * <p>Not promised: that heartbeats arrive immediately or in order.
 */
public interface Network {
  // TODO exercise 10, part 1
}
