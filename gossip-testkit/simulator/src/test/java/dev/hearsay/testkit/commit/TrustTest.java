// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that nodes trust only what they can prove, whatever an orderer signs. */
@Tag("slow")
final class TrustTest {

  private static final Duration LONGER_THAN_ANY_TIMEOUT = Duration.ofMinutes(15);

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
  private final SimulatedCommitter follower = network.startAtGenesis("follower", ORG1);

  TrustTest() {
    network.order(10, 10);
    network.awaitHeight(follower);
  }

  private static ChannelLifecycle channelOf(SimulatedCommitter committer) {
    return committer.channel().orElseThrow();
  }

  private void publishForgery(long number, boolean configures) {
    Bytes forgery = network.chain.forge(number, configures);
    var _ = channelOf(leader).publish(number, forgery);
    if (configures) {
      // The leader does not push a configuration above a gap, which may hide another one.
      ChannelId channel = network.chain.channel();
      Envelope block = network.simulation.gossip(channel, number, forgery).message().envelope();
      PeerAddress to =
          new PeerAddress(follower.node().pkiId(), follower.node().self().internalEndpoint());
      leader.node().command(new Command.Send(channel, block, Lane.BLOCKS, List.of(to)));
    }
    network.await(() -> provenHeight() == number + 1);
  }

  private long provenHeight() {
    return follower.node().view().channel(network.chain.channel()).orElseThrow().provenHeight();
  }

  @Test
  void farBlockDoesNotMoveTheLedger() {
    publishForgery(1_000_000, false);

    network.simulation.run(LONGER_THAN_ANY_TIMEOUT);
    assertThat(follower.disk().height()).isEqualTo(11);
    assertThat(provenHeight()).isEqualTo(11);
    assertThat(channelOf(follower).snapshot().waiting()).isEmpty();

    network.order(1, 10);
    assertThat(network.awaitWholeChain(follower)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void gossipedBlockOfAnotherChainIsReportedUntilTheRightOneArrives() {
    Bytes forgery = network.chain.forge(11, false);
    network.serve(leader, number -> number == 11 ? Optional.of(forgery) : Optional.empty());
    leader.node().command(new Command.UpdateLedgerHeight(network.chain.channel(), 12));

    network.await(() -> !channelOf(follower).snapshot().waiting().isEmpty());
    assertThat(channelOf(follower).snapshot().waiting())
        .startsWith("block 11 was rejected because its previous hash")
        .doesNotContain("has not arrived", "heap");

    network.order(1, 10);
    network.awaitWholeChain(follower);
    network.await(() -> channelOf(follower).snapshot().waiting().isEmpty());
  }

  @Test
  void unsignedConfigurationAboveAGapNeverTakesEffect() {
    publishForgery(12, true);
    network.simulation.run(Duration.ofMinutes(1));
    assertThat(channelOf(follower).snapshot().waiting())
        .contains("block 11", "hearsay channel join");

    network.order(3, 10);

    for (SimulatedCommitter member : List.of(leader, follower)) {
      network.awaitWholeChain(member);
      assertThat(channelOf(member).committer().config().sequence()).isZero();
    }
  }

  @Test
  @Tag("smoke")
  void updateWithoutAdministratorsStopsTheChannel() {
    network.order(Kind.UNAUTHORIZED_UPDATE, Kind.TRANSACTIONS);

    network.await(() -> channelOf(follower).snapshot().failure().isPresent());

    assertThat(channelOf(follower).snapshot().failure().orElseThrow())
        .hasMessageContaining("/Channel/Application/Admins");
    assertThat(follower.disk().height()).isEqualTo(11);
  }

  /** The leader then has only recent blocks, like a peer that joined from a snapshot. */
  private SimulatedCommitter fallBehind(SimulatedCommitter member) {
    member.node().kill();
    network.order(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS, Kind.ANCHOR_PEERS, Kind.TRANSACTIONS);
    network.awaitHeight(leader);
    leader.node().kill();
    network.start(leader);
    network.serve(leader, number -> network.chain.block(number).filter(_ -> number >= 13));
    return network.start(member);
  }

  @Test
  void onlyANewerJoinBlockMovesALedgerPastAGap() {
    fallBehind(follower);
    network.simulation.run(LONGER_THAN_ANY_TIMEOUT);
    assertThat(follower.disk().height()).isEqualTo(11);
    assertThat(channelOf(follower).snapshot().waiting()).contains("block 11");

    follower.node().kill();
    follower.fetchJoinBlock();
    network.start(follower);
    assertThat(network.awaitHeight(follower)).isLessThan(Duration.ofSeconds(30));

    network.serve(leader, network.chain::block);
    network.awaitWholeChain(follower);
  }

  @Test
  void candidateFetchesFromTheOrderersWhatNoPeerHas() {
    SimulatedCommitter candidate =
        network.start(network.add("candidate", ORG1, Leadership.ELECTED));
    network.awaitHeight(candidate);

    assertThat(network.awaitWholeChain(fallBehind(candidate))).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void candidatesElectALeaderAndReplaceIt() {
    List<SimulatedCommitter> candidates =
        Stream.of("a", "b")
            .map(name -> network.start(network.add(name, ORG2, Leadership.ELECTED)))
            .toList();
    network.simulation.run(Duration.ofMinutes(1));
    List<SimulatedCommitter> leaders =
        candidates.stream()
            .filter(each -> channelOf(each).snapshot().delivery().isPresent())
            .toList();
    assertThat(leaders).hasSize(1);

    leaders.getFirst().node().kill();

    SimulatedCommitter other = candidates.get(1 - candidates.indexOf(leaders.getFirst()));
    network.await(() -> channelOf(other).snapshot().delivery().isPresent());
  }
}
