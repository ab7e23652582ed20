// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.condition.Blackhole;
import dev.hearsay.testkit.condition.Corruption;
import dev.hearsay.testkit.condition.Delay;
import dev.hearsay.testkit.condition.Duplication;
import dev.hearsay.testkit.condition.FailButDeliver;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.condition.Reordering;
import dev.hearsay.testkit.condition.Reset;
import dev.hearsay.testkit.condition.Throttle;
import dev.hearsay.testkit.condition.Truncation;
import dev.hearsay.testkit.memory.ForgottenLinks;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Faults that affect one node's links. */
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

  static Map<FaultKind, FaultAction> all() {
    Map<FaultKind, FaultAction> all = new EnumMap<>(FaultKind.class);
    all.put(FaultKind.DROP, affectingMessages(Loss::new));
    all.put(FaultKind.DELAY, LinkFaults::delay);
    all.put(FaultKind.DUPLICATE, affectingMessages(Duplication::new));
    all.put(
        FaultKind.REORDER,
        affectingMessages(probability -> new Reordering(probability, LONGEST_REORDERING)));
    all.put(FaultKind.CORRUPT, affectingMessages(Corruption::new));
    all.put(FaultKind.TRUNCATE, affectingMessages(Truncation::new));
    all.put(FaultKind.THROTTLE, LinkFaults::throttle);
    all.put(FaultKind.FAIL_BUT_DELIVER, breakingLinks(FailButDeliver::new));
    all.put(FaultKind.ONE_WAY, LinkFaults::oneWay);
    all.put(FaultKind.HALF_OPEN, LinkFaults::halfOpen);
    all.put(FaultKind.RESET, LinkFaults::reset);
    return all;
  }

  /** Affects each message with a probability equal to the fault's strength. */
  private static FaultAction affectingMessages(Function<Probability, LinkCondition> condition) {
    return (context, fault) ->
        new ImposedConditions(context, fault)
            .inBothDirections(
                randomness -> condition.apply(new Probability(randomness, fault.strength())));
  }

  /** Breaks a link when a message is written to it, with a probability of at most one in ten. */
  private static FaultAction breakingLinks(Function<Probability, LinkCondition> condition) {
    return (context, fault) ->
        new ImposedConditions(context, fault)
            .inBothDirections(randomness -> condition.apply(breakProbability(randomness, fault)));
  }

  private static Probability breakProbability(Randomness randomness, Fault fault) {
    return new Probability(randomness, Math.ceilDiv(fault.strength(), MESSAGES_PER_BREAK));
  }

  private static Runnable delay(FaultContext context, Fault fault) {
    Duration jitter = fault.portionOf(LONGEST_DELAY);
    return new ImposedConditions(context, fault)
        .inBothDirections(randomness -> new Delay(randomness, Duration.ZERO, jitter));
  }

  /**
   * Throttles links. The bandwidth limit is inversely proportional to the square of the fault's
   * strength, so that the possible limits span several orders of magnitude.
   */
  private static Runnable throttle(FaultContext context, Fault fault) {
    long weakness = (long) Fault.FULL_STRENGTH * Fault.FULL_STRENGTH;
    long bytesPerSecond = MIN_BYTES_PER_SECOND * weakness / fault.strength() / fault.strength();
    Simulation simulation = context.simulation();
    Duration end = simulation.elapsed().plus(fault.length());
    return new ImposedConditions(context, fault)
        .inBothDirections(
            ignored -> new Throttle(simulation::elapsed, Math.toIntExact(bytesPerSecond), end));
  }

  private static Runnable oneWay(FaultContext context, Fault fault) {
    ImposedConditions conditions = new ImposedConditions(context, fault);
    return conditions.randomness().nextInt(2) == 0
        ? conditions.outbound(ignored -> new Blackhole())
        : conditions.inbound(ignored -> new Blackhole());
  }

  private static Runnable halfOpen(FaultContext context, Fault fault) {
    MemoryNetwork network = context.simulation().network();
    String believer = fault.nodes().getFirst();
    List<ForgottenLinks> forgotten =
        context.others(fault).stream()
            .map(forgetter -> network.forgetLinks(forgetter, believer))
            .toList();
    forgotten.forEach(links -> context.count(fault.kind(), links.count()));
    return () -> forgotten.forEach(ForgottenLinks::heal);
  }

  private static Runnable reset(FaultContext context, Fault fault) {
    String node = fault.nodes().getFirst();
    for (String other : context.others(fault)) {
      context.count(fault.kind(), context.simulation().network().cut(node, other));
    }
    return breakingLinks(Reset::new).begin(context, fault);
  }
}
