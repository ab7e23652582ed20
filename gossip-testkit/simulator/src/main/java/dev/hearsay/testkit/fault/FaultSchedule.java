// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.port.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The faults of one run, ordered by start time. Faults may overlap.
 *
 * @param faults the faults, at most {@link #MAX_FAULTS}
 */
public record FaultSchedule(List<Fault> faults) {

  /** The maximum number of faults in a schedule. */
  public static final int MAX_FAULTS = 1_000;

  /** The empty schedule. */
  public static final FaultSchedule NONE = new FaultSchedule(List.of());

  private static final Duration SHORTEST = Duration.ofSeconds(5);

  /** The shortest period for which random faults can be generated. */
  public static final Duration SHORTEST_TIME = SHORTEST.multipliedBy(4);

  private static final int WEAKEST = 50;

  /** Sorts the faults by start time. */
  public FaultSchedule {
    if (faults.size() > MAX_FAULTS) {
      throw new IllegalArgumentException(
          faults.size() + " faults; at most " + MAX_FAULTS + " can be planned");
    }
    faults = faults.stream().sorted(Comparator.comparing(Fault::begin)).toList();
  }

  /**
   * Generates random faults. The same random stream and arguments produce the same schedule.
   *
   * @param count the number of faults
   * @param kinds the kinds to choose from, with equal probability
   * @param nodes the node names to choose from
   * @param within the period in which all faults start and end; each fault lasts between five
   *     seconds and half of this period
   * @throws IllegalArgumentException if there is nothing to choose from, or {@code within} is
   *     shorter than {@link #SHORTEST_TIME}
   */
  public static FaultSchedule draw(
      Randomness randomness,
      int count,
      Collection<FaultKind> kinds,
      List<String> nodes,
      Duration within) {
    if (count == 0) {
      return NONE;
    }
    if (kinds.isEmpty() || nodes.isEmpty()) {
      throw new IllegalArgumentException("no kinds of faults, or no nodes, to choose from");
    }
    if (within.compareTo(SHORTEST_TIME) < 0) {
      throw new IllegalArgumentException(
          "faults within " + within + "; they need " + SHORTEST_TIME + " or more");
    }
    List<FaultKind> choice = kinds.stream().sorted().distinct().toList();
    List<Fault> drawn = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      drawn.add(one(randomness, choice.get(randomness.nextInt(choice.size())), nodes, within));
    }
    return new FaultSchedule(drawn);
  }

  /**
   * Generates full-strength faults that all last for the same period. Each fault affects different
   * nodes, and generation stops when no nodes are left.
   *
   * @param count the number of faults
   * @param kinds the kinds to choose from, with equal probability
   * @param nodes the node names to choose from
   * @param begin the start time of all faults
   * @param end the end time of all faults
   */
  public static FaultSchedule steady(
      Randomness randomness,
      int count,
      Collection<FaultKind> kinds,
      List<String> nodes,
      Duration begin,
      Duration end) {
    List<FaultKind> choice = kinds.stream().sorted().distinct().toList();
    List<String> left = new ArrayList<>(nodes);
    List<Fault> drawn = new ArrayList<>();
    while (drawn.size() < count && !left.isEmpty()) {
      FaultKind kind = choice.get(randomness.nextInt(choice.size()));
      List<String> affected = affected(randomness, kind, left);
      left.removeAll(affected);
      drawn.add(new Fault(kind, begin, end, affected, Fault.FULL_STRENGTH));
    }
    return new FaultSchedule(drawn);
  }

  private static List<String> affected(Randomness randomness, FaultKind kind, List<String> nodes) {
    int count =
        switch (kind.reach()) {
          case ONE -> 1;
          case PART -> 1 + randomness.nextInt(Math.max(1, nodes.size() / 2));
          case BRIDGED_PART -> 2 + randomness.nextInt(Math.max(1, nodes.size() / 2 - 1));
        };
    return randomness.choose(nodes, count, _ -> true);
  }

  private static Fault one(
      Randomness randomness, FaultKind kind, List<String> nodes, Duration within) {
    long shortest = SHORTEST.toMillis();
    long length = between(randomness, shortest, within.toMillis() / 2);
    long begin = between(randomness, 0, within.toMillis() - length);
    return new Fault(
        kind,
        Duration.ofMillis(begin),
        Duration.ofMillis(begin + length),
        affected(randomness, kind, nodes),
        (int) between(randomness, WEAKEST, Fault.FULL_STRENGTH));
  }

  private static long between(Randomness randomness, long least, long most) {
    return least + randomness.nextInt((int) (most - least) + 1);
  }

  /** Returns a copy of this schedule with every fault postponed by {@code delay}. */
  public FaultSchedule later(Duration delay) {
    return new FaultSchedule(
        faults.stream()
            .map(fault ->
                new Fault(
                    fault.kind(),
                    fault.begin().plus(delay),
                    fault.end().plus(delay),
                    fault.nodes(),
                    fault.strength()))
            .toList());
  }

  /** Returns when the last fault ends, or zero if there are no faults. */
  public Duration end() {
    return faults.stream().map(Fault::end).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  /** Returns the schedule as text, with one line per fault. */
  public String text() {
    return faults.stream().map(Fault::toString).collect(Collectors.joining("\n"));
  }
}
