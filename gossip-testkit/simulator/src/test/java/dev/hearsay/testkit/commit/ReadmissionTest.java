// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.commit.OrderedChain.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a node gets past the configurations in which its organization was not a member. */
@Tag("slow")
final class ReadmissionTest {

  private static boolean isInChannel(CommittingNetwork network, SimulatedCommitter committer) {
    return committer.node().view().channel(network.chain.channel()).isPresent();
  }

  @Test
  void leaderOfAnOrganizationThatWasAddedLaterJoinsWithTheGenesisBlock() {
    CommittingNetwork network = new CommittingNetwork(true);
    network.order(30, 10);
    network.order(
        Kind.ORDERER_CHANGE, Kind.TRANSACTIONS, Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);

    SimulatedCommitter leader = network.startAtGenesis("leader2", ORG2);

    network.awaitWholeChain(leader);
    assertThat(isInChannel(network, leader)).isTrue();
  }

  @Test
  void followerGetsThoseBlocksFromItsOwnOrganization() {
    CommittingNetwork network = new CommittingNetwork(true);
    network.order(30, 10);
    network.order(Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);
    network.awaitWholeChain(network.startAtLatest("leader2", ORG2));

    SimulatedCommitter follower = network.startAtGenesis("follower", ORG2);

    network.awaitWholeChain(follower);
    assertThat(isInChannel(network, follower)).isTrue();
  }

  @Test
  void nodeReadsPastARemovalThatHasBeenUndone() {
    CommittingNetwork network = new CommittingNetwork(false);
    network.order(Kind.REMOVED_ORGANIZATION, Kind.ORDERER_CHANGE);
    network.order(30, 10);
    network.order(Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);
    network.awaitWholeChain(network.startAtGenesis("leader2", ORG2));

    SimulatedCommitter follower = network.startAtGenesis("follower", ORG2);

    network.awaitWholeChain(follower);
    assertThat(follower.counts())
        .containsEntry(CommitEvent.LEFT, 1L)
        .containsEntry(CommitEvent.ADMITTED, 1L);
  }

  @Test
  void removedNodesStayOutAndRejoinWhenTheirOrganizationIsAddedAgain() {
    CommittingNetwork network = new CommittingNetwork(false);
    SimulatedCommitter leader = network.startAtGenesis("leader2", ORG2);
    SimulatedCommitter follower = network.startAtGenesis("follower", ORG2);
    network.simulation.run(Duration.ofSeconds(20));

    network.order(Kind.REMOVED_ORGANIZATION);
    network.awaitHeight(follower);
    network.simulation.run(Duration.ofSeconds(1));
    network.order(5, 10);
    network.simulation.run(Duration.ofMinutes(10));
    for (SimulatedCommitter removed : List.of(leader, follower)) {
      assertThat(isInChannel(network, removed)).isFalse();
      assertThat(removed.disk().height()).isEqualTo(2);
    }

    network.order(Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);
    assertThat(network.awaitWholeChain(follower)).isLessThan(Duration.ofMinutes(2));
    assertThat(isInChannel(network, follower)).isTrue();
  }
}
