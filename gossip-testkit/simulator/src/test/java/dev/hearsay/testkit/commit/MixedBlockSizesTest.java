// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fetching blocks that are much larger than expected is not a fault, so nothing reports one. */
@Tag("slow")
final class MixedBlockSizesTest {

  private static final int MEGABYTE = 1 << 20;

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final Simulation simulation = network.simulation;
  private final List<GossipEvent> faults = new ArrayList<>();

  /** Orders a run of large blocks between two runs of small blocks. */
  private void order(int largeCount, int largeBytes) {
    network.order(120, 10);
    network.order(largeCount, largeBytes);
    network.order(120, 10);
    network.order(Kind.ANCHOR_PEERS);
  }

  /** Starts a leader, and waits until it has stored every block. */
  private void startLeader() {
    SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
    network.awaitHeight(leader);
    simulation.limitUplink(leader.node(), 12L * MEGABYTE);
    simulation.run(Duration.ofSeconds(10));
  }

  @BeforeEach
  void recordFaults() {
    simulation.listen(
        new SimulationListener() {
          @Override
          public void emitted(SimulatedNode node, GossipEvent event) {
            if (isFault(event)) {
              faults.add(event);
            }
          }
        });
  }

  private static boolean isFault(GossipEvent event) {
    return switch (event) {
      case GossipEvent.Rejected rejected -> !rejected.reason().isRoutine();
      case GossipEvent.Dropped dropped -> dropped.reason() != Rejection.UNREACHABLE;
      default -> event instanceof GossipEvent.MemberDead;
    };
  }

  @Test
  void backfillFromAPeerDoesNotOverflowItsSendQueue() {
    order(60, MEGABYTE / 2);
    startLeader();

    network.awaitWholeChain(network.startAtLatest("late", ORG1));

    assertThat(faults).isEmpty();
  }

  @Test
  void backfillFromAnOrdererMayExceedTheBatchLimit() {
    order(20, MEGABYTE);

    network.awaitWholeChain(network.startAtLatest("leader1", ORG1));

    assertThat(faults).isEmpty();
  }

  /** Like a Fabric peer, the sender does not know the receiver's message size limit. */
  @Test
  void responseWithTooManyLargeBlocksIsNoFault() {
    order(30, 50_000);
    startLeader();
    simulation.network().limitMessages(120_000);

    network.awaitWholeChain(network.startAtLatest("backfilling", ORG1));
    network.awaitWholeChain(network.startAtGenesis("late", ORG1));

    assertThat(faults).isEmpty();
  }

  @Test
  void blockThatIsTooLargeByItselfStopsTheBackfillAndIsCounted() {
    assertCountedAsOversized(() -> network.startAtLatest("late", ORG1));
  }

  @Test
  void blockThatIsTooLargeByItselfStopsCatchingUpAndIsCounted() {
    assertCountedAsOversized(() -> network.startAtGenesis("late", ORG1));
  }

  private void assertCountedAsOversized(Runnable startNode) {
    order(2, 150_000);
    startLeader();
    simulation.network().limitMessages(120_000);
    startNode.run();

    Duration took = network.await(() -> faults.stream().anyMatch(MixedBlockSizesTest::isOversized));

    assertThat(took).isLessThan(Duration.ofMinutes(1));
  }

  private static boolean isOversized(GossipEvent event) {
    return event instanceof GossipEvent.Rejected rejected
        && rejected.reason() == Rejection.OVERSIZED_MESSAGE;
  }
}
