// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.testkit.condition.Blackhole;
import dev.hearsay.testkit.condition.Breakage;
import dev.hearsay.testkit.condition.Delay;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.condition.Reordering;
import dev.hearsay.testkit.condition.Throttle;
import dev.hearsay.testkit.memory.ForgottenLinks;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Faults that affect one node's links or partition the network. */
final class LinkFaults {

  private static final Duration LONGEST_DELAY = Duration.ofSeconds(2);
  private static final Duration LONGEST_REORDERING = Duration.ofMillis(500);

  /**
   * At this rate, sending a heartbeat takes a few seconds, and sending a block takes much longer.
   */
  private static final int MIN_BYTES_PER_SECOND = 200;

  /** If links broke more often than this, no handshake would succeed. */
  private static final int MESSAGES_PER_BREAK = 10;

  private LinkFaults() {}

  /** Affects each message with a probability equal to the fault's strength. */
  static Runnable affectMessages(
      FaultContext context, Fault fault, Function<Probability, LinkCondition> condition) {
    return new ImposedConditions(context, fault)
        .inBothDirections(random -> condition.apply(new Probability(random, fault.strength())));
  }

  static Runnable reorder(FaultContext context, Fault fault) {
    return affectMessages(context, fault, chance -> new Reordering(chance, LONGEST_REORDERING));
  }

  /** Breaks a link when a message is written to it, with a probability of at most one in ten. */
  static Runnable breakLinks(FaultContext context, Fault fault, LinkBreak effect) {
    int perMille = Math.ceilDiv(fault.strength(), MESSAGES_PER_BREAK);
    return new ImposedConditions(context, fault)
        .inBothDirections(random -> new Breakage(new Probability(random, perMille), effect));
  }

  static Runnable delay(FaultContext context, Fault fault) {
    Duration jitter = fault.portionOf(LONGEST_DELAY);
    return new ImposedConditions(context, fault)
        .inBothDirections(randomness -> new Delay(randomness, Duration.ZERO, jitter));
  }

  /**
   * Throttles links. The bandwidth limit is inversely proportional to the square of the fault's
   * strength, so that the possible limits span several orders of magnitude.
   */
  static Runnable throttle(FaultContext context, Fault fault) {
    long weakness = (long) Fault.FULL_STRENGTH * Fault.FULL_STRENGTH;
    long bytesPerSecond = MIN_BYTES_PER_SECOND * weakness / fault.strength() / fault.strength();
    Simulation simulation = context.simulation();
    Duration end = simulation.elapsed().plus(fault.length());
    return new ImposedConditions(context, fault)
        .inBothDirections(
            ignored -> new Throttle(simulation::elapsed, Math.toIntExact(bytesPerSecond), end));
  }

  static Runnable oneWay(FaultContext context, Fault fault) {
    ImposedConditions conditions = new ImposedConditions(context, fault);
    return conditions.randomness().nextInt(2) == 0
        ? conditions.outbound(ignored -> new Blackhole())
        : conditions.inbound(ignored -> new Blackhole());
  }

  static Runnable halfOpen(FaultContext context, Fault fault) {
    MemoryNetwork network = context.simulation().network();
    String believer = fault.nodes().getFirst();
    List<ForgottenLinks> forgotten =
        context.others(fault).stream()
            .map(forgetter -> network.forgetLinks(forgetter, believer))
            .toList();
    forgotten.forEach(links -> context.count(fault.kind(), links.count()));
    return () -> forgotten.forEach(ForgottenLinks::heal);
  }

  static Runnable reset(FaultContext context, Fault fault) {
    String node = fault.nodes().getFirst();
    for (String other : context.others(fault)) {
      context.count(fault.kind(), context.simulation().network().cut(node, other));
    }
    return breakLinks(context, fault, LinkBreak.BOTH);
  }

  static Runnable oneWayPartition(FaultContext context, Fault fault) {
    return new ImposedConditions(context, fault).inbound(ignored -> new Blackhole());
  }

  static Runnable bridgePartition(FaultContext context, Fault fault) {
    return separate(context, fault, fault.nodes().subList(1, fault.nodes().size()));
  }

  /**
   * Separates {@code nodes} from all nodes that the fault does not affect, and counts the broken
   * links.
   */
  static Runnable separate(FaultContext context, Fault fault, List<String> nodes) {
    MemoryNetwork network = context.simulation().network();
    List<String> others = context.others(fault);
    for (String node : nodes) {
      others.forEach(other -> context.count(fault.kind(), network.separate(node, other)));
    }
    return () -> nodes.forEach(node -> others.forEach(other -> network.rejoin(node, other)));
  }
}
