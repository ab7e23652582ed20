// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.invariant.FailoverInvariant;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Six candidates elect a leader, which then fails or does not. */
@Tag("slow")
final class FailoverTest {

  private static final int SMALL = 1_000;
  private static final int TEN_MBIT = 1_250_000;

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final Simulation simulation = network.simulation;
  private final List<SimulatedCommitter> nodes = new ArrayList<>();

  @BeforeEach
  void electLeader() {
    for (int i = 1; i <= 6; i++) {
      nodes.add(network.start(network.add("leader" + i, ORG1, Leadership.ELECTED)));
    }
    nodes.sort(Comparator.comparing(each -> each.node().pkiId()));
    simulation.run(Duration.ofSeconds(20));
    order(10, SMALL, 500);
    assertThat(leaders()).containsExactly(nodes.getFirst());
  }

  private List<SimulatedCommitter> leaders() {
    return nodes.stream().filter(SimulatedCommitter::isLeader).toList();
  }

  private void order(int blocks, int bytes, long intervalMillis) {
    for (int i = 0; i < blocks; i++) {
      network.order(1, bytes);
      simulation.run(Duration.ofMillis(intervalMillis));
    }
  }

  private void requireFlow() {
    new FailoverInvariant(simulation, nodes, () -> false, (rule, detail, names) -> fail(detail))
        .watch();
  }

  /** Returns the action that ends the failure. A disk recovers after 40 seconds. */
  private Runnable inject(LeaderFailure failure, SimulatedCommitter at) {
    return failure.inject(
        at,
        Duration.ofSeconds(40),
        node -> {
          node.kill();
          return () -> network.start(at);
        });
  }

  private long ordererBytes() {
    return nodes.stream().mapToLong(each -> each.orderers().sentBytes()).sum();
  }

  /** Orders blocks, and returns how many copies of each the orderers have sent. */
  private double copiesOf(int blocks, int bytes, long intervalMillis) {
    long before = ordererBytes();
    order(blocks, bytes, intervalMillis);
    nodes.forEach(network::awaitHeight);
    return (ordererBytes() - before)
        / (double) blocks
        / network.chain.block(network.chain.newest()).orElseThrow().length();
  }

  private List<SimulatedCommitter> publishers() {
    return nodes.stream()
        .filter(each ->
            each.node().events().stream()
                .anyMatch(event ->
                    event instanceof GossipEvent.BlockDelivered block
                        && block.route() == BlockRoute.PUBLISHED))
        .toList();
  }

  // ---- failures

  @ParameterizedTest
  @EnumSource
  void blocksFlowAndOneLeaderRemains(LeaderFailure failure) {
    requireFlow();
    Runnable repair = inject(failure, nodes.getFirst());
    order(80, SMALL, 500);
    repair.run();
    order(100, SMALL, 1_000);

    assertThat(leaders()).hasSize(1);
    assertThat(copiesOf(10, SMALL, 500)).isLessThan(1.01);
  }

  @ParameterizedTest
  @EnumSource
  void blocksFlowIfTheSuccessorFailsToo(LeaderFailure failure) {
    requireFlow();
    inject(failure, nodes.get(0));
    inject(failure, nodes.get(1));
    order(200, SMALL, 200);
  }

  @ParameterizedTest
  @EnumSource
  void blocksFlowIfTheSuccessorOfADeadLeaderHasFailed(LeaderFailure failure) {
    requireFlow();
    inject(LeaderFailure.DEAD, nodes.get(0));
    inject(failure, nodes.get(1));
    order(300, SMALL, 50);
  }

  @ParameterizedTest
  @EnumSource
  void firstBlocksAfterAnIdlePeriodFlow(LeaderFailure failure) {
    requireFlow();
    simulation.run(Duration.ofMinutes(1));
    inject(failure, nodes.getFirst());
    order(4, SMALL, 7_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 1_000})
  void publishingDoesNotWaitForTheFrozenLeader(int intervalMillis) {
    requireFlow();
    inject(LeaderFailure.FROZEN, nodes.getFirst());
    order(30_000 / intervalMillis, SMALL, intervalMillis);

    assertThat(publishers()).isEqualTo(nodes.subList(0, 2));
  }

  /** Each round leaves the standby at different orderers. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void oneStandbyGetsPastAHungOrdererInAnIdleChannel(int rounds) {
    while (nodes.size() > 2) {
      nodes.removeLast().node().kill();
    }
    order(rounds + 1, SMALL, 10_000);
    requireFlow();
    inject(LeaderFailure.HUNG_ORDERER, nodes.getFirst());
    order(3, SMALL, 8_000);

    assertThat(publishers()).contains(nodes.getLast());
  }

  /**
   * The standbys keep their connections from the quiet period, and reuse them or still wait on
   * them.
   */
  @ParameterizedTest
  @CsvSource({"0, 0", "10, 0", "10, 700", "10, 1400", "1, 2100"})
  void blocksFlowAfterAFirewallHasForgottenAllConnectionsToOrderers(
      int busyBlocks, int quietMillis) {
    simulation.run(Duration.ofSeconds(20));
    order(busyBlocks, SMALL, 400);
    simulation.run(Duration.ofMillis(quietMillis));
    requireFlow();

    network.chain.resetFirewall();

    order(30, SMALL, 500);
  }

  @Test
  void lastCandidateThatReachesAnOrdererServesAll() {
    requireFlow();
    nodes.subList(0, 5).forEach(each -> each.orderers().silence());
    order(120, SMALL, 1_000);
  }

  @Test
  void blockThatTheLeaderLeftUnfinishedFlows() {
    order(4, 200_000, 500);
    requireFlow();
    SimulatedNode leader = nodes.getFirst().node();
    leader.discardOutbound(envelope -> envelope.weight() > 4_000);
    order(1, 200_000, 50);
    leader.pause();
    order(20, 200_000, 500);
  }

  @Test
  @Tag("smoke")
  void deadLeaderDelaysBlocksByLessThanASecondAndIsReplaced() {
    order(1, 200_000, 15);
    nodes.removeFirst().node().kill();
    for (int i = 0; i < 8; i++) {
      order(1, SMALL, 900);
      assertThat(nodes).allMatch(each -> each.disk().height() > network.chain.newest());
    }

    assertThat(leaders()).hasSize(1);
  }

  @Test
  void briefInterruptionOfAllLinksChangesNoLeader() {
    for (int i = 0; i < nodes.size(); i++) {
      String name = nodes.get(i).node().name();
      nodes
          .subList(0, i)
          .forEach(other -> simulation.network().separate(name, other.node().name()));
    }
    network.await(() ->
        nodes.getLast().node().view().dead().stream()
            .anyMatch(dead -> dead.pkiId().equals(nodes.getFirst().node().pkiId())));
    simulation.plan(Duration.ofMillis(600), simulation.network()::rejoinAll);
    for (int i = 0; i < 60; i++) {
      order(1, SMALL, 250);
      assertThat(leaders()).containsExactly(nodes.getFirst());
    }

    assertThat(copiesOf(10, SMALL, 500)).isLessThan(1.01);
  }

  /** The node starts at different points between two of the leader's declarations. */
  @ParameterizedTest
  @ValueSource(ints = {10, 11, 12, 13, 14})
  void restartedNodeThatFindsItsPeersLateDoesNotDeposeTheLeader(int downSeconds) {
    SimulatedCommitter restarted = nodes.getFirst();
    restarted.node().kill();
    simulation.run(Duration.ofSeconds(downSeconds));
    nodes
        .subList(1, nodes.size())
        .forEach(
            other -> simulation.network().separate(restarted.node().name(), other.node().name()));
    simulation.plan(Duration.ofSeconds(2), simulation.network()::rejoinAll);
    network.start(restarted);
    simulation.run(Duration.ofSeconds(30));

    assertThat(leaders()).containsExactly(nodes.get(1));
  }

  @Test
  void standInIsNotTheLeaderUntilTheLeaderWithoutOrderersStepsDown() {
    requireFlow();
    nodes.getFirst().stopOrderers();
    order(20, SMALL, 1_000);
    assertThat(publishers()).isEqualTo(nodes.subList(0, 2));
    assertThat(leaders()).containsExactly(nodes.getFirst());

    order(40, SMALL, 1_000);
    assertThat(leaders()).containsExactly(nodes.get(1));
  }

  @Test
  void oneNodePushesTheBlocksOfALeaderThatDoesNotForward() {
    nodes.getFirst().stopForwarding();
    order(120, SMALL, 500);

    assertThat(publishers()).isEqualTo(nodes.subList(0, 2));
    assertThat(copiesOf(10, SMALL, 500)).isLessThan(2.01);
  }

  @Test
  void nodesThatCannotLeadNeitherContactAnOrdererNorDelayTheStandIn() {
    List<SimulatedCommitter> followers =
        IntStream.range(0, 6).mapToObj(i -> network.startAtGenesis("follower" + i, ORG1)).toList();
    for (int i = 0; i < 4; i++) {
      nodes.remove(1).node().kill();
    }
    assertThat(followers)
        .anyMatch(each -> each.node().pkiId().compareTo(nodes.getLast().node().pkiId()) < 0);
    order(10, SMALL, 1_000);
    requireFlow();
    nodes.getFirst().orderers().silence();
    order(20, SMALL, 1_000);

    assertThat(followers)
        .allMatch(each ->
            each.orderers().sentBytes() == 0 && each.disk().height() > network.chain.newest());
  }

  @Test
  void slowBlockIsFetchedEventuallyIfTheLeaderIsCutOff() {
    nodes.forEach(each -> each.orderers().limitRate(TEN_MBIT));
    nodes.getFirst().orderers().silence();
    network.order(1, 3 * TEN_MBIT);

    assertThat(network.awaitHeight(nodes.getLast())).isLessThan(Duration.ofSeconds(40));
  }

  @Test
  void smallBlocksAfterASlowOneFlow() {
    nodes.forEach(each -> each.orderers().limitRate(TEN_MBIT / 4));
    order(1, 2_000_000, 8_000);
    order(2, SMALL, 3_000);
    requireFlow();
    nodes.getFirst().orderers().silence();
    order(20, SMALL, 500);
  }

  // ---- no failure; like Fabric 2.5, the orderers answer a request for headers with whole blocks

  @ParameterizedTest
  @ValueSource(ints = {100, 2_200})
  void busyChannelCostsOneCopyOfEachBlock(int intervalMillis) {
    assertThat(copiesOf(50, SMALL, intervalMillis)).isLessThan(1.01);
  }

  @ParameterizedTest
  @ValueSource(ints = {2_300, 2_400, 4_700, 40_000})
  void idleChannelCausesNoTakeover(int intervalMillis) {
    order(5, SMALL, intervalMillis);

    assertThat(publishers()).containsExactly(nodes.getFirst());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void largeBlocksOnSlowLinksCauseNoTakeover(boolean isOrdererLink) {
    for (SimulatedCommitter each : nodes) {
      if (isOrdererLink) {
        each.orderers().limitRate(TEN_MBIT / 4);
      } else {
        simulation.limitUplink(each.node(), TEN_MBIT / 4);
      }
    }

    assertThat(copiesOf(12, 2_000_000, 7_000)).isLessThan(1.1);
    assertThat(publishers()).containsExactly(nodes.getFirst());
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 120})
  void outageOfAllOrderersCausesNoTakeover(int seconds) {
    surviveOutage(seconds);

    assertThat(publishers()).isEqualTo(leaders()).containsExactly(nodes.getFirst());
  }

  /**
   * A standby whose turn comes after the outage may stand in while the leader is still backing off.
   */
  @ParameterizedTest
  @ValueSource(ints = {5, 10})
  void leaderResumesAfterAShortOutageOfAllOrderers(int seconds) {
    surviveOutage(seconds);

    assertThat(leaders()).containsExactly(nodes.getFirst());
    assertThat(copiesOf(10, SMALL, 500)).isLessThan(1.01);
  }

  private void surviveOutage(int seconds) {
    List<Runnable> restarts = nodes.stream().map(SimulatedCommitter::stopOrderers).toList();
    simulation.run(Duration.ofSeconds(seconds));
    restarts.forEach(Runnable::run);
    order(60, SMALL, 1_000);
  }
}
