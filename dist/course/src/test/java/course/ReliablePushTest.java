// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.contracts.DisseminationStrategyContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 5. */
@ExtendWith(EndlessLoops.class)
class ReliablePushTest extends DisseminationStrategyContract {
  private static final int MOST_COPIES = 6;
  private static final int FEW_COPIES = 55;
  private static final int LOST_PER_MILLE = 100;

  @Override
  protected StrategyProvider strategies() {
    return new ReliablePush.Provider();
  }

  /** Part 1. */
  @Test
  void sooner() {
    PushMeasurement own = PushMeasurement.of(strategies(), LOST_PER_MILLE);
    assertThat(own.violations()).isEmpty();
    assertThat(own.most()).as("copies per block from one node").isLessThanOrEqualTo(MOST_COPIES);
    PushMeasurement fabric = PushMeasurement.ofFabric(LOST_PER_MILLE);

    System.out.printf("fabric-push: %s%nreliable: %s%n", fabric, own);
    assertThat(own.copies())
        .as("total copies per block")
        .isLessThanOrEqualTo(3 * PushMeasurement.NODES);
    assertThat(own.lastNode()).as("median time to last node").isLessThan(fabric.lastNode());
  }

  /** Part 2, together with all other tests of this class. */
  @Test
  void half() {
    PushMeasurement own = PushMeasurement.of(strategies(), LOST_PER_MILLE);
    PushMeasurement fabric = PushMeasurement.ofFabric(LOST_PER_MILLE);

    assertThat(own.copies()).as("total copies per block").isLessThanOrEqualTo(FEW_COPIES);
    assertThat(own.lastNode())
        .as("median time to last node")
        .isLessThan(fabric.lastNode().dividedBy(2));
  }
}
