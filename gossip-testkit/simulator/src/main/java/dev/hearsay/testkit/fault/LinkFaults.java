// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.condition.Blackhole;
import dev.hearsay.testkit.condition.Breakage;
import dev.hearsay.testkit.condition.Delay;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.condition.Reordering;
import dev.hearsay.testkit.condition.Throttle;
import dev.hearsay.testkit.memory.ForgottenLinks;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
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
      FaultContext context, Function<Probability, LinkCondition> condition) {
    return inBothDirections(
        context, random -> condition.apply(new Probability(random, context.fault().strength())));
  }

  static Runnable reorder(FaultContext context) {
    return affectMessages(context, chance -> new Reordering(chance, LONGEST_REORDERING));
  }

  /** Breaks a link when a message is written to it, with a probability of at most one in ten. */
  static Runnable breakLinks(FaultContext context, LinkBreak effect) {
    int perMille = Math.ceilDiv(context.fault().strength(), MESSAGES_PER_BREAK);
    return inBothDirections(
        context, random -> new Breakage(new Probability(random, perMille), effect));
  }

  static Runnable delay(FaultContext context) {
    Duration jitter = context.fault().portionOf(LONGEST_DELAY);
    return inBothDirections(context, randomness -> new Delay(randomness, Duration.ZERO, jitter));
  }

  /**
   * Throttles links. The bandwidth limit is inversely proportional to the square of the fault's
   * strength, so that the possible limits span several orders of magnitude.
   */
  static Runnable throttle(FaultContext context) {
    int strength = context.fault().strength();
    long weakness = (long) Fault.FULL_STRENGTH * Fault.FULL_STRENGTH;
    long bytesPerSecond = MIN_BYTES_PER_SECOND * weakness / strength / strength;
    Simulation simulation = context.simulation();
    Duration end = simulation.elapsed().plus(context.fault().length());
    return inBothDirections(
        context, _ -> new Throttle(simulation::elapsed, Math.toIntExact(bytesPerSecond), end));
  }

  static Runnable oneWay(FaultContext context) {
    return context.randomness().nextInt(2) == 0
        ? outbound(context, _ -> new Blackhole())
        : inbound(context, _ -> new Blackhole());
  }

  static Runnable halfOpen(FaultContext context) {
    MemoryNetwork network = context.simulation().network();
    String believer = context.target().name();
    List<ForgottenLinks> forgotten =
        context.others().stream()
            .map(forgetter -> network.forgetLinks(forgetter, believer))
            .toList();
    forgotten.forEach(links -> context.count(links.count()));
    return () -> forgotten.forEach(ForgottenLinks::heal);
  }

  static Runnable reset(FaultContext context) {
    String node = context.target().name();
    for (String other : context.others()) {
      context.count(context.simulation().network().cut(node, other));
    }
    return breakLinks(context, LinkBreak.BOTH);
  }

  static Runnable oneWayPartition(FaultContext context) {
    return inbound(context, _ -> new Blackhole());
  }

  static Runnable bridgePartition(FaultContext context) {
    List<String> nodes = context.fault().nodes();
    return separate(context, nodes.subList(1, nodes.size()));
  }

  /**
   * Separates {@code nodes} from all nodes that the fault does not affect, and counts the broken
   * links.
   */
  static Runnable separate(FaultContext context, List<String> nodes) {
    MemoryNetwork network = context.simulation().network();
    List<String> others = context.others();
    for (String node : nodes) {
      others.forEach(other -> context.count(network.separate(node, other)));
    }
    return () -> nodes.forEach(node -> others.forEach(other -> network.rejoin(node, other)));
  }

  // ---- conditions on the traffic between the fault's nodes and all other nodes

  private static Runnable inBothDirections(
      FaultContext context, Function<Randomness, LinkCondition> condition) {
    List<Runnable> lifts = List.of(outbound(context, condition), inbound(context, condition));
    return () -> lifts.forEach(Runnable::run);
  }

  static Runnable outbound(FaultContext context, Function<Randomness, LinkCondition> condition) {
    return impose(context, context.fault().nodes(), context.others(), condition);
  }

  private static Runnable inbound(
      FaultContext context, Function<Randomness, LinkCondition> condition) {
    return impose(context, context.others(), context.fault().nodes(), condition);
  }

  /** Gives each direction its own instance of a condition, with its own random stream. */
  private static Runnable impose(
      FaultContext context,
      List<String> senders,
      List<String> receivers,
      Function<Randomness, LinkCondition> condition) {
    Randomness randomness = context.randomness();
    List<Imposed> imposed = new ArrayList<>();
    for (String from : senders) {
      for (String to : receivers) {
        LinkCondition instance = condition.apply(randomness.fork(from + " to " + to));
        imposed.add(context.simulation().network().impose(from, to, instance, context::count));
      }
    }
    return () -> imposed.forEach(Imposed::lift);
  }
}
