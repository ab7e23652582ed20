// SPDX-License-Identifier: Apache-2.0
package course;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * What differs between the runs of a check in exercise 9. The nodes start with the same random
 * numbers in every run, so only the values and the messages can tell them which run they are in.
 *
 * @param number selects the values and the roles of the nodes
 * @param delay the time until the main node fails
 * @param cutsOff whether the main node loses all of its links in part 3, instead of hanging
 */
record Run(int number, Duration delay, boolean cutsOff) {
  private static final List<Run> ALL =
      List.of(
          new Run(1, Duration.ofSeconds(20), false),
          new Run(2, Duration.ofSeconds(40), true),
          new Run(3, Duration.ofSeconds(60), false));

  /** Returns all runs, or only the run that {@code --run} or {@code -Dcheck.run} selects. */
  static List<Run> selected() {
    Integer number = Integer.getInteger("check.run");
    return number == null ? ALL : List.of(ALL.get(number - 1));
  }

  /** Returns all nodes in the order in which they are assigned their roles. */
  List<Integer> nodes() {
    List<Integer> nodes = new ArrayList<>(IntStream.range(0, Cluster.NODES).boxed().toList());
    Collections.shuffle(nodes, new Random(number + 1));
    return nodes;
  }

  /** Returns the node that publishes values and that fails. */
  int mainNode() {
    return nodes().getFirst();
  }

  List<Integer> otherNodes() {
    return nodes().subList(1, Cluster.NODES);
  }
}
