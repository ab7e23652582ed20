// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.contracts.DisseminationStrategyContract;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 6. */
@ExtendWith(EndlessLoops.class)
class LeakingPushTest extends DisseminationStrategyContract {
  /** With just one seed, a leak that occurs at random could pass for one that needs a fault. */
  private static final int SEEDS_WITHOUT_FAULTS = 3;

  private static final Faults CRASH_AND_PARTITION =
      new Faults(List.of(FaultKind.CRASH, FaultKind.PARTITION), Faults.DEFAULT_COUNT);

  @Override
  protected StrategyProvider strategies() {
    return new LeakingPush.Provider();
  }

  /** Part 1. */
  @Test
  @Order(0)
  void withoutFaults() {
    for (long seed = LeakingPush.SEED; seed - LeakingPush.SEED < SEEDS_WITHOUT_FAULTS; seed++) {
      List<Violation> violations = violations(seed, Faults.NONE);

      System.out.printf("seed %s without faults: %s violations%n", seed, violations.size());
      PushMeasurement.assertNone(violations, "although nothing fails, your bug");
    }
  }

  /** Part 2. */
  @Test
  void withFaults() {
    List<Violation> violations = violations(LeakingPush.SEED, CRASH_AND_PARTITION);

    System.out.printf("seed %s: %s violations%n", LeakingPush.SEED, violations.size());
    violations.forEach(violation -> System.out.println("  " + violation.detail()));
    assertThat(violations)
        .withFailMessage("no block leaks with seed %s", LeakingPush.SEED)
        .anyMatch(violation -> violation.rule().equals("no message leaves its channel"));
  }

  private List<Violation> violations(long seed, Faults faults) {
    ScenarioSettings settings =
        ScenarioSettings.of(seed, 8)
            .withSize(new Size(8, 1, 0, 3))
            .withDuration(Duration.ofMinutes(2))
            .withFaults(faults)
            .withBlocks(new Blocks(20, 1_024))
            .withNodes(new Nodes(strategies(), 1, false));
    return new Scenario(settings, new ProtobufCodec()).run().violations();
  }
}
