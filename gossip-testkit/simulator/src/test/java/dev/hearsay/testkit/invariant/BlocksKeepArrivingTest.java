// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static dev.hearsay.testkit.invariant.InvariantFixture.CHANNEL;

import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.PkiId;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One running member lacks a block and may wait ten seconds for its next one. */
class BlocksKeepArrivingTest {

  private final InvariantFixture fixture = new InvariantFixture();
  private final RecoverableBlocks blocks = RecoverableBlocks.all(fixture.simulation, fixture);
  private boolean isFaultActive;
  private final BlocksKeepArriving invariant =
      new BlocksKeepArriving(
          fixture.simulation,
          fixture,
          blocks,
          Duration.ofSeconds(10),
          () -> isFaultActive,
          fixture.reporter());

  @BeforeEach
  void start() {
    fixture.simulation.listen(invariant);
    fixture.node.start();
  }

  private static BlockDelivered delivered(long number) {
    return new BlockDelivered(CHANNEL, number, BlockRoute.PUSHED, PkiId.NONE, 9, Duration.ZERO);
  }

  private void run(int seconds) {
    fixture.simulation.run(Duration.ofSeconds(seconds));
  }

  @Test
  void memberThatGetsNoBlockForTooLongIsReported() {
    run(10);
    fixture.assertNoViolation();

    run(10);
    fixture.assertOneViolation(invariant);
  }

  @Test
  void memberThatLagsButKeepsGettingBlocksMakesProgress() {
    for (int number = 2; number < 10; number++) {
      run(9);
      invariant.emitted(fixture.node, delivered(number));
    }

    fixture.assertNoViolation();
  }

  @Test
  void timeWithAFaultDoesNotCount() {
    run(9);
    isFaultActive = true;
    run(60);
    isFaultActive = false;
    run(9);

    fixture.assertNoViolation();
  }

  @Test
  void stoppedMemberNeedsNoBlocks() {
    fixture.node.kill();
    fixture.foreigner.start();

    run(60);

    fixture.assertNoViolation();
  }
}
