// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.LinkCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The conditions that one fault imposes on links until it ends. Each direction gets its own
 * condition instance with its own random stream.
 */
final class ImposedConditions implements Runnable {

  private final FaultContext context;
  private final Fault fault;
  private final Randomness randomness;
  private final List<Imposed> imposed = new ArrayList<>();

  ImposedConditions(FaultContext context, Fault fault) {
    this.context = context;
    this.fault = fault;
    this.randomness = context.randomness(fault);
  }

  /** Returns the random stream for the fault as a whole. */
  Randomness randomness() {
    return randomness;
  }

  /**
   * Imposes a condition on the traffic between the fault's nodes and all other nodes, in both
   * directions.
   */
  ImposedConditions inBothDirections(Function<Randomness, LinkCondition> condition) {
    return outbound(condition).inbound(condition);
  }

  /** Imposes a condition on the traffic from the fault's nodes to all other nodes. */
  ImposedConditions outbound(Function<Randomness, LinkCondition> condition) {
    for (String node : fault.nodes()) {
      context.others(fault).forEach(other -> impose(node, other, condition));
    }
    return this;
  }

  /** Imposes a condition on the traffic from all other nodes to the fault's nodes. */
  ImposedConditions inbound(Function<Randomness, LinkCondition> condition) {
    for (String node : fault.nodes()) {
      context.others(fault).forEach(other -> impose(other, node, condition));
    }
    return this;
  }

  private void impose(String from, String to, Function<Randomness, LinkCondition> condition) {
    LinkCondition instance = condition.apply(randomness.fork(from + " to " + to));
    imposed.add(
        context
            .simulation()
            .network()
            .impose(from, to, instance, () -> context.count(fault.kind())));
  }

  /** Lifts the conditions. */
  @Override
  public void run() {
    imposed.forEach(Imposed::lift);
  }
}
