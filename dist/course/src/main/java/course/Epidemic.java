// SPDX-License-Identifier: Apache-2.0
package course;

/** Predicts how far a message spreads by push alone. */
public final class Epidemic {

  private Epidemic() {}

  /**
   * Returns the probability that a node receives no copy of the message.
   *
   * @param nodes the total number of nodes
   * @param fanOut the number of random peers to which each sender sends the message
   * @param senders the number of other nodes that send the message
   */
  public static double missed(int nodes, int fanOut, double senders) {
    return 0; // TODO exercise 3, part 1
  }

  /**
   * Returns the fraction of nodes that eventually receive the message, from 0 to 1.
   *
   * @param nodes the total number of nodes, including the one that starts with the message
   * @param fanOut the number of random peers to which each node forwards the message, once
   */
  public static double share(int nodes, int fanOut) {
    return 1; // TODO exercise 3, part 2
  }
}
