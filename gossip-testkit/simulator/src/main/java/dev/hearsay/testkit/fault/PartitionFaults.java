// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.testkit.condition.Blackhole;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.util.List;
import java.util.Map;

/** Faults that partition the network. */
final class PartitionFaults {

  private PartitionFaults() {}

  static Map<FaultKind, FaultAction> all() {
    return Map.of(
        FaultKind.PARTITION,
        (context, fault) -> separate(context, fault, fault.nodes()),
        FaultKind.ONE_WAY_PARTITION,
        (context, fault) ->
            new ImposedConditions(context, fault).inbound(ignored -> new Blackhole()),
        FaultKind.BRIDGE_PARTITION,
        (context, fault) ->
            separate(context, fault, fault.nodes().subList(1, fault.nodes().size())));
  }

  /**
   * Separates {@code nodes} from all nodes that the fault does not affect, and counts the broken
   * links.
   */
  private static Runnable separate(FaultContext context, Fault fault, List<String> nodes) {
    MemoryNetwork network = context.simulation().network();
    List<String> others = context.others(fault);
    for (String node : nodes) {
      others.forEach(other -> context.count(fault.kind(), network.separate(node, other)));
    }
    return () -> nodes.forEach(node -> others.forEach(other -> network.rejoin(node, other)));
  }
}
