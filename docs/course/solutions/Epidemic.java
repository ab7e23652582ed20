// SPDX-License-Identifier: Apache-2.0
package course;

/** Predicts how far a message spreads by push alone. */
public final class Epidemic {
  private static final int STEPS = 100;

  private Epidemic() {}

  /**
   * Returns the probability that a node receives no copy of the message.
   *
   * @param nodes the total number of nodes
   * @param fanOut the number of random peers to which each sender sends the message
   * @param senders the number of other nodes that send the message
   */
  public static double missed(int nodes, int fanOut, double senders) {
    double missedByOne = 1 - fanOut / (nodes - 1.0);
    return Math.pow(missedByOne, senders);
  }

  /**
   * Returns the fraction of nodes that eventually receive the message, from 0 to 1.
   *
   * @param nodes the total number of nodes, including the one that starts with the message
   * @param fanOut the number of random peers to which each node forwards the message, once
   */
  public static double share(int nodes, int fanOut) {
    double share = 1;
    for (int i = 0; i < STEPS; i++) {
      share = 1 - missed(nodes, fanOut, share * nodes);
    }
    return share;
  }
}
