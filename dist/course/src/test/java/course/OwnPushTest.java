// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.contracts.DisseminationStrategyContract;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 4. */
@ExtendWith(EndlessLoops.class)
class OwnPushTest extends DisseminationStrategyContract {
  /** The margins exceed the variation between runs, so a copy of Fabric's push cannot pass. */
  private static final int PERCENT_OF_FABRIC = 90;

  @Override
  protected StrategyProvider strategies() {
    return new OwnPush.Provider();
  }

  /** Part 1. */
  @Test
  @Order(0)
  void copies() {
    PushMeasurement own = PushMeasurement.of(strategies(), 0);
    own.assertSound();
    PushMeasurement fabric = PushMeasurement.ofFabric(0);

    System.out.printf("fabric-push: %s%nown: %s%n", fabric, own);
    assertThat(own.pushed())
        .withFailMessage(
            "push reaches %s%% of the nodes, which is fewer than a third",
            (int) (100 * own.pushed()))
        .isGreaterThanOrEqualTo(1.0 / 3);
    own.assertCopiesAtMost(fabric.copies() * PERCENT_OF_FABRIC / 100);
  }

  /** Part 2, together with all other tests of this class. */
  @Test
  void time() {
    PushMeasurement.of(strategies(), 0)
        .assertTimeAtMost(PERCENT_OF_FABRIC, PushMeasurement.ofFabric(0));
  }
}
