// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static dev.hearsay.testkit.invariant.InvariantFixture.CHANNEL;

import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.ChannelConfigured;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.memory.WireSize;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The budget allows three copies per block and one per node that joins. */
class BlockTrafficIsBoundedTest {

  private final InvariantFixture fixture = new InvariantFixture();
  private final SentMessage copy =
      fixture.sent(fixture.node, fixture.neighbour, InvariantFixture.block(1, "x".repeat(1_000)));
  private final BlockTrafficIsBounded invariant =
      new BlockTrafficIsBounded(fixture.simulation, fixture, new Copies(), fixture.reporter());

  private final class Copies implements BlockTrafficIsBounded.Budget {
    @Override
    public long perBlock(ChannelId channel, OrgId org, long number) {
      return 3L * WireSize.of(copy.envelope());
    }

    @Override
    public long perJoin(ChannelId channel, OrgId org) {
      return WireSize.of(copy.envelope());
    }
  }

  private void deliver(SimulatedNode node, long number) {
    invariant.emitted(
        node, new BlockDelivered(CHANNEL, number, BlockRoute.PUSHED, PkiId.NONE, 9, Duration.ZERO));
  }

  private void send(int copies) {
    for (int i = 0; i < copies; i++) {
      invariant.sent(copy);
    }
  }

  private void assertAllowsExactly(int copies) {
    send(copies);
    fixture.assertNoViolation();
    send(1);
    fixture.assertOneViolation(invariant);
  }

  @Test
  void eachBlockAddsToTheBudgetOnce() {
    deliver(fixture.node, 1);
    deliver(fixture.neighbour, 1);
    deliver(fixture.node, 2);

    assertAllowsExactly(6);
  }

  @Test
  void organizationsHaveSeparateBudgets() {
    deliver(fixture.foreigner, 1);

    assertAllowsExactly(0);
  }

  @Test
  void joiningAddsToTheBudgetOncePerStart() {
    invariant.emitted(fixture.node, new ChannelConfigured(CHANNEL, 1));
    invariant.emitted(fixture.node, new ChannelConfigured(CHANNEL, 2));
    invariant.started(fixture.node);
    invariant.emitted(fixture.node, new ChannelConfigured(CHANNEL, 2));

    assertAllowsExactly(2);
  }

  @Test
  void organizationIsReportedOnce() {
    send(5);

    fixture.assertOneViolation(invariant);
  }

  @Test
  void copiesFromOrToAFaultyNodeAreNotCounted() {
    fixture.affected.add(fixture.neighbour.name());

    invariant.sent(copy);
    invariant.sent(fixture.sent(fixture.neighbour, fixture.node, copy.content()));

    fixture.assertNoViolation();
  }

  @Test
  void responsesToAdversariesAndOtherLanesAreNotCounted() {
    invariant.sent(new SentMessage(fixture.node, "adversary", true, copy.message()));
    invariant.sent(fixture.sent(fixture.node, fixture.neighbour, new Content.Empty()));

    fixture.assertNoViolation();
  }
}
