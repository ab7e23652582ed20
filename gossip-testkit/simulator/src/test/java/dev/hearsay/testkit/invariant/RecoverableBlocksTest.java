// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static dev.hearsay.testkit.invariant.InvariantFixture.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.BlocksSkipped;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which missing blocks a member must get after the faults. */
class RecoverableBlocksTest {

  private static final Duration KEPT = Duration.ofSeconds(60);
  private static final Duration RECOVERY = Duration.ofSeconds(20);
  private static final Duration A_MOMENT = Duration.ofSeconds(1);

  private final InvariantFixture fixture = new InvariantFixture();
  private final RecoverableBlocks blocks =
      new RecoverableBlocks(fixture.simulation, fixture, KEPT, Long.MAX_VALUE, RECOVERY);

  @BeforeEach
  void start() {
    fixture.committed.add(fixture.neighbour.name());
    for (SimulatedNode node : List.of(fixture.node, fixture.neighbour, fixture.foreigner)) {
      node.start();
      blocks.started(node);
    }
  }

  private void emit(SimulatedNode node, GossipEvent event) {
    fixture.simulation.run(A_MOMENT);
    blocks.emitted(node, event);
  }

  private void receiveBlock(SimulatedNode node) {
    emit(node, delivery());
  }

  private BlockDelivered delivery() {
    return new BlockDelivered(
        CHANNEL, 1, BlockRoute.PUSHED, fixture.node.pkiId(), 9, Duration.ZERO);
  }

  private List<Long> missing() {
    return blocks.missing(CHANNEL, fixture.node);
  }

  @Test
  void blockThatNoMemberHasYetIsRecoverableFromTheOrderers() {
    fixture.committed.clear();

    assertThat(missing()).containsExactly(1L);
  }

  @Test
  void blockThatDoesNotFitIntoTheStoreIsNotRecoverable() {
    RecoverableBlocks few = new RecoverableBlocks(fixture.simulation, fixture, KEPT, 1, RECOVERY);

    few.emitted(fixture.neighbour, delivery());

    assertThat(few.missing(CHANNEL, fixture.node)).isEmpty();
  }

  @Test
  void expiryAndSkippingExcuseNothingIfAllBlocksAreRequired() {
    RecoverableBlocks all = RecoverableBlocks.all(fixture.simulation, fixture);

    all.emitted(fixture.neighbour, delivery());
    all.emitted(fixture.node, new BlocksSkipped(CHANNEL, 2, 1));
    fixture.simulation.run(KEPT);

    assertThat(all.missing(CHANNEL, fixture.node)).containsExactly(1L);
  }

  @Test
  void blockIsRecoverableWhileAnotherMemberOfTheOrganizationKeepsIt() {
    receiveBlock(fixture.foreigner);
    assertThat(missing()).isEmpty();

    receiveBlock(fixture.neighbour);
    assertThat(missing()).containsExactly(1L);

    fixture.simulation.run(KEPT.minus(RECOVERY));
    assertThat(missing()).isEmpty();
  }

  @Test
  void blockIsNotRecoverableAfterARestartOfTheLastMemberThatHadIt() {
    receiveBlock(fixture.neighbour);

    blocks.stopped(fixture.neighbour);
    blocks.started(fixture.neighbour);

    assertThat(missing()).isEmpty();
  }

  @Test
  void skippedBlockIsRecoverableIfAnotherHadItForTheWholeRecoveryTime() {
    receiveBlock(fixture.neighbour);
    fixture.simulation.run(RECOVERY);
    emit(fixture.node, new BlocksSkipped(CHANNEL, 2, 1));

    assertThat(missing()).containsExactly(1L);
  }

  /** After a pause of minutes, a node may receive a block that all others have skipped. */
  @Test
  void blockSkippedBeforeAnotherReceivedItIsNotRecoverable() {
    emit(fixture.node, new BlocksSkipped(CHANNEL, 2, 1));
    receiveBlock(fixture.neighbour);

    assertThat(missing()).isEmpty();
  }

  @Test
  void blockSkippedSoonAfterAnotherReceivedItIsNotRecoverable() {
    receiveBlock(fixture.neighbour);
    emit(fixture.node, new BlocksSkipped(CHANNEL, 2, 1));

    assertThat(missing()).isEmpty();
  }

  @Test
  void onlyBlocksBelowTheSkippedNumberAreSkipped() {
    emit(fixture.node, new BlocksSkipped(CHANNEL, 1, 1));
    receiveBlock(fixture.neighbour);

    assertThat(missing()).containsExactly(1L);
  }
}
