// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import java.util.Arrays;
import java.util.List;

/**
 * The fraction of nodes that each block has reached, as a function of time. If there are very many
 * blocks, only a sample is used.
 */
final class BlockCoverage {
  private static final int MAX_BLOCKS = 2_000;

  private final List<double[]> arrivals;
  private final List<Integer> others;

  BlockCoverage(List<Propagation> propagations) {
    int step = 1 + propagations.size() / MAX_BLOCKS;
    List<Propagation> some =
        propagations.stream()
            .filter(propagation -> propagation.others() > 0 && propagation.number() % step == 0)
            .toList();
    this.arrivals = some.stream().map(BlockCoverage::millis).toList();
    this.others = some.stream().map(Propagation::others).toList();
  }

  private static double[] millis(Propagation propagation) {
    return propagation.arrivals().stream().mapToDouble(TimeScale::millis).toArray();
  }

  int count() {
    return arrivals.size();
  }

  /**
   * Returns the times at which a block reached the nodes, in milliseconds and in ascending order.
   */
  double[] arrivals(int block) {
    return arrivals.get(block).clone();
  }

  /** Returns the fraction of nodes reached after the given number of arrivals. */
  double share(int block, int arrived) {
    return (double) arrived / others.get(block);
  }

  /**
   * For each block, returns the fraction of nodes that the block has reached by the given time. The
   * fractions are sorted in ascending order.
   */
  double[] at(double millis) {
    double[] shares = new double[count()];
    for (int block = 0; block < shares.length; block++) {
      shares[block] = share(block, countUntil(arrivals.get(block), millis));
    }
    Arrays.sort(shares);
    return shares;
  }

  private static int countUntil(double[] sorted, double millis) {
    int found = Arrays.binarySearch(sorted, millis);
    int count = found >= 0 ? found + 1 : -found - 1;
    while (count < sorted.length && sorted[count] <= millis) {
      count++;
    }
    return count;
  }

  /**
   * Returns the shortest time that any block took to reach a node, or 1 if there were no arrivals.
   */
  double shortest() {
    return arrivals.stream().flatMapToDouble(Arrays::stream).min().orElse(1);
  }

  /**
   * Returns the longest time that any block took to reach a node, or 1 if there were no arrivals.
   */
  double longest() {
    return arrivals.stream().flatMapToDouble(Arrays::stream).max().orElse(1);
  }
}
