// SPDX-License-Identifier: Apache-2.0
package course;

import java.util.List;

/** A moment at which a protocol broke a rule of exercise 9, and the part of the run to look at. */
final class Counterexample extends AssertionError {
  private static final long serialVersionUID = 1;

  /** The nodes that matter. Information should have flowed from the first node to the last. */
  final List<Integer> nodes;

  final long sinceMillis;
  final long untilMillis;

  /** The node that another node is wrong about, or {@link Trace#ALL} if there is no such node. */
  final int subject;

  Counterexample(
      String text, List<Integer> nodes, long sinceMillis, long untilMillis, int subject) {
    super(Trace.printable(text, 400));
    this.nodes = nodes.stream().distinct().toList();
    this.sinceMillis = sinceMillis;
    this.untilMillis = untilMillis;
    this.subject = subject;
  }
}
