// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.contracts.DisseminationStrategyContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 4. */
@ExtendWith(EndlessLoops.class)
class OwnPushTest extends DisseminationStrategyContract {
  private static final int MOST_COPIES = 6;

  @Override
  protected StrategyProvider strategies() {
    return new OwnPush.Provider();
  }

  /** Part 1. */
  @Test
  void copies() {
    PushMeasurement own = PushMeasurement.of(strategies(), 0);
    assertThat(own.violations()).isEmpty();
    assertThat(own.most()).as("copies per block from one node").isLessThanOrEqualTo(MOST_COPIES);
    PushMeasurement fabric = PushMeasurement.ofFabric(0);

    System.out.printf("fabric-push: %s%nown: %s%n", fabric, own);
    assertThat(own.pushed())
        .withFailMessage("push reaches fewer than a third of the nodes")
        .isGreaterThanOrEqualTo(1.0 / 3);
    assertThat(own.copies()).as("total copies per block").isLessThan(fabric.copies());
  }

  /** Part 2, together with all other tests of this class. */
  @Test
  void time() {
    PushMeasurement own = PushMeasurement.of(strategies(), 0);
    PushMeasurement fabric = PushMeasurement.ofFabric(0);
    assertThat(own.lastNode()).as("median time to last node").isLessThan(fabric.lastNode());
  }
}
