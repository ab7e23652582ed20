// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import course.runner.TestRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * The implementations that the student's tests run against: correct ones, and ones with a planted
 * bug. Good tests fail for exactly the variants that have a bug.
 */
enum Variant {
  CORRECT("behaves as the Javadoc says"),
  REORDERS("delivers heartbeats out of order, which the port allows"),
  DELAYS("delays heartbeats, which the port allows (use await)"),

  NEVER_SUSPECTS("never suspects a peer"),
  SUSPECTS_EARLY("suspects a peer one millisecond too early"),
  SUSPECTS_LATE("suspects a peer one millisecond too late"),
  ASSUMES_ZERO("assumes that the clock starts at zero"),
  NEVER_FORGIVES("ignores heartbeats from a suspected peer"),
  CREDITS_ALL("treats one peer's heartbeat as a sign of life from all peers"),
  TAKES_ONE("takes only one heartbeat per tick"),
  ADOPTS_STRANGERS("starts to monitor a sender that is not a peer"),
  SENDS_ONCE("sends heartbeats only in the first tick"),
  SENDS_ALWAYS("sends heartbeats in every tick"),
  SENDS_TO_ONE("sends heartbeats to only one peer"),

  LOSES_ALL("loses every heartbeat"),
  BROADCASTS("delivers a heartbeat to all other nodes"),
  NAMES_RECIPIENT("reports the recipient instead of the sender"),
  DUPLICATES("delivers a heartbeat twice"),
  OVERWRITES("keeps only the latest heartbeat"),
  NEEDS_RECIPIENT("throws an exception if the recipient has not started");

  static final Set<Variant> DETECTOR_BUGS = EnumSet.range(NEVER_SUSPECTS, SENDS_TO_ONE);
  static final Set<Variant> NETWORK_BUGS = EnumSet.range(LOSES_ALL, NEEDS_RECIPIENT);

  /** Not a field of the implementations, where a test could read it. */
  private static final ThreadLocal<Variant> ACTIVE = new InheritableThreadLocal<>();

  private final String behavior;

  Variant(String behavior) {
    this.behavior = behavior;
  }

  boolean isActive() {
    return ACTIVE.get() == this;
  }

  /**
   * Asserts that the tests pass with each correct variant and fail with each bug. The order is
   * random, so a test can tell the variants apart only by their behavior.
   *
   * @param subject what is being tested, such as "a detector"
   * @param advice the end of the message about a bug that the tests have missed
   */
  static void assertDistinguished(
      Class<?> tests, String subject, Set<Variant> correct, Set<Variant> bugs, String advice) {
    List<Variant> runs = new ArrayList<>(bugs);
    correct.forEach(variant -> runs.addAll(Collections.nCopies(bugs.size(), variant)));
    Collections.shuffle(runs);
    Map<Variant, TestRun.Failure> failures = new EnumMap<>(Variant.class);
    for (Variant variant : runs) {
      variant.run(tests).ifPresent(failure -> failures.put(variant, failure));
    }

    failures.forEach((variant, failure) -> {
      if (correct.contains(variant)) {
        throw new AssertionError(
            "your tests fail with %s that %s: %s"
                .formatted(subject, variant.behavior, failure.reason()),
            failure.cause());
      }
    });
    for (Variant bug : bugs) {
      if (!failures.containsKey(bug)) {
        throw new AssertionError(
            "your tests still pass with " + subject + " that " + bug.behavior + advice);
      }
    }
    System.out.printf("your tests found all %s planted bugs%n", bugs.size());
  }

  /** Asserts that the tests pass with the student's own implementation. */
  static void assertPass(Class<?> tests, String description) {
    CORRECT
        .run(tests)
        .ifPresent(failure -> {
          throw new AssertionError(description + ": " + failure.reason(), failure.cause());
        });
  }

  private Optional<TestRun.Failure> run(Class<?> tests) {
    ACTIVE.set(this);
    try {
      return TestRun.firstFailure(DiscoverySelectors.selectClass(tests));
    } finally {
      ACTIVE.remove();
    }
  }
}
