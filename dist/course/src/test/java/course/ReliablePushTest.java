// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.contracts.DisseminationStrategyContract;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 5. */
@ExtendWith(EndlessLoops.class)
class ReliablePushTest extends DisseminationStrategyContract {
  /** The margin exceeds the variation between runs, so a copy of Fabric's push cannot pass. */
  private static final int PERCENT_OF_FABRIC = 70;

  private static final int FEW_COPIES = 55;
  private static final int LOST_PER_MILLE = 100;

  @Override
  protected StrategyProvider strategies() {
    return new ReliablePush.Provider();
  }

  /** Part 1. */
  @Test
  @Order(0)
  void sooner() {
    PushMeasurement own = PushMeasurement.of(strategies(), LOST_PER_MILLE);
    own.assertSound();
    PushMeasurement fabric = PushMeasurement.ofFabric(LOST_PER_MILLE);

    System.out.printf("fabric-push: %s%nreliable: %s%n", fabric, own);
    own.assertCopiesAtMost(3 * PushMeasurement.NODES);
    own.assertTimeAtMost(PERCENT_OF_FABRIC, fabric);
  }

  /** Part 2, together with all other tests of this class. */
  @Test
  void half() {
    PushMeasurement own = PushMeasurement.of(strategies(), LOST_PER_MILLE);

    own.assertCopiesAtMost(FEW_COPIES);
    own.assertTimeAtMost(50, PushMeasurement.ofFabric(LOST_PER_MILLE));
  }
}
