// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.seeds;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.ScenarioReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The results of many scenarios together. */
final class SeedsReport {

  /**
   * Reasons of {@code PrivateDataHandler}, which runs above a node and not in simulations; of
   * orderers that change, which those of simulated channels do not; of an application that sends
   * without waiting, which no scenario does; of a crypto adapter that throws, which the simulated
   * one cannot; and of a consumer that waits with a full buffer, which {@code PushedBlocksTest}
   * covers because no scenario has that many blocks.
   */
  private static final Set<Rejection> NOT_SIMULATED =
      EnumSet.of(
          Rejection.EARLY_BLOCK,
          Rejection.BAD_COLLECTION,
          Rejection.COLLECTION_RULE_NOT_MET,
          Rejection.NOT_STORED,
          Rejection.STORE_FAILED,
          Rejection.CRYPTO_ADAPTER_FAILED,
          Rejection.WAITING_FOR_BLOCK,
          Rejection.TOO_MANY_PENDING_ACKS);

  private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
  private final Map<Rejection, Long> rejections = new EnumMap<>(Rejection.class);
  private final List<Violation> violations = new ArrayList<>();
  private int scenarios;
  private long events;
  private Duration simulated = Duration.ZERO;
  private Duration slowestRecovery = Duration.ZERO;

  static SeedsReport of(ScenarioReport scenario) {
    SeedsReport report = new SeedsReport();
    report.scenarios = 1;
    report.events = scenario.run().events();
    report.simulated = scenario.run().simulated();
    report.slowestRecovery = scenario.members().healed();
    report.violations.addAll(scenario.violations());
    report.faults.putAll(scenario.counts().faultsInjected());
    report.rejections.putAll(scenario.counts().rejections());
    return report;
  }

  void add(SeedsReport other) {
    scenarios += other.scenarios;
    events += other.events;
    simulated = simulated.plus(other.simulated);
    slowestRecovery =
        slowestRecovery.compareTo(other.slowestRecovery) > 0
            ? slowestRecovery
            : other.slowestRecovery;
    violations.addAll(other.violations);
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    other.rejections.forEach((reason, count) -> rejections.merge(reason, count, Long::sum));
  }

  List<Violation> violations() {
    return violations;
  }

  List<FaultKind> missingFaults() {
    return FaultInjector.kinds().stream().filter(kind -> !faults.containsKey(kind)).toList();
  }

  List<Rejection> missingRejections() {
    return Arrays.stream(Rejection.values())
        .filter(reason -> !rejections.containsKey(reason) && !NOT_SIMULATED.contains(reason))
        .toList();
  }

  /** How many kinds of faults and reasons of rejections it has that {@code other} lacks. */
  private long newFor(SeedsReport other) {
    return faults.keySet().stream().filter(kind -> !other.faults.containsKey(kind)).count()
        + rejections.keySet().stream().filter(why -> !other.rejections.containsKey(why)).count();
  }

  /**
   * Some of the seeds that together have every fault and rejection of all. Short scenarios are
   * preferred.
   */
  static List<Long> sufficient(Map<Long, SeedsReport> seeds) {
    List<Long> chosen = new ArrayList<>();
    SeedsReport together = new SeedsReport();
    while (true) {
      Map.Entry<Long, SeedsReport> best =
          Collections.max(
              seeds.entrySet(),
              Comparator.comparingDouble(
                  seed -> (double) seed.getValue().newFor(together) / seed.getValue().events));
      if (best.getValue().newFor(together) == 0) {
        return chosen;
      }
      chosen.add(best.getKey());
      together.add(best.getValue());
    }
  }

  String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s scenarios, %s minutes, %s events, slowest recovery %s, %s violations%n%n"
            .formatted(
                scenarios, simulated.toMinutes(), events, slowestRecovery, violations.size()));
    text.append("Faults\n");
    FaultInjector.kinds().forEach(kind -> line(text, kind, faults.getOrDefault(kind, 0L)));
    text.append("\nRejections\n");
    for (Rejection reason : Rejection.values()) {
      line(text, reason, rejections.getOrDefault(reason, 0L));
    }
    violations.forEach(violation -> text.append('\n').append(violation).append('\n'));
    return text.toString();
  }

  private static void line(StringBuilder text, Enum<?> what, long count) {
    text.append("%12s %s%n".formatted(count, what));
  }
}
