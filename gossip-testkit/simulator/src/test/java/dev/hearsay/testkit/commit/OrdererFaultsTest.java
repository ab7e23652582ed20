// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A static leader has no peers, so no other node can make up for its orderers' faults. */
final class OrdererFaultsTest {

  private static final int SMALL = 1_000;
  private static final int LARGE = 3_000_000;

  /** A large block takes 20 seconds. */
  private static final int SLOW_LINK = LARGE / 20;

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final Simulation simulation = network.simulation;
  private final SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
  private final SimulatedOrderers orderers = leader.orderers();

  @BeforeEach
  void reachAnOrderer() {
    run(10);
    network.order(1, SMALL);
    run(10);
  }

  private void run(int seconds) {
    simulation.run(Duration.ofSeconds(seconds));
  }

  private void losePacketsFor(int seconds) {
    Runnable repair = orderers.losePackets();
    run(seconds);
    repair.run();
  }

  private DeliveryView delivery() {
    return leader.channel().flatMap(joined -> joined.snapshot().delivery()).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 8, 12})
  void largeBlockSurvivesRepeatedOutages(int seconds) {
    orderers.limitRate(SLOW_LINK);
    network.order(1, LARGE);

    for (int outage = 0; outage < 4; outage++) {
      run(seconds + 3);
      losePacketsFor(seconds);
    }
    network.awaitHeight(leader);

    assertThat(orderers.sentBytes()).isLessThan(LARGE * 3L / 2);
    assertThat(delivery().ends()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 30})
  void outageOfAnIdleChannelCostsNoDownload(int seconds) {
    network.order(1, LARGE);
    run(10);
    long before = orderers.sentBytes();

    losePacketsFor(seconds);
    run(60);

    assertThat(orderers.sentBytes()).isEqualTo(before);
    network.order(1, SMALL);
    assertThat(network.awaitHeight(leader)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void forgottenConnectionIsReplacedEvenInTheMiddleOfABlock() {
    orderers.limitRate(SLOW_LINK);
    network.order(1, LARGE);
    run(5);

    network.chain.resetFirewall();

    assertThat(network.awaitHeight(leader)).isLessThan(Duration.ofSeconds(20 + 13));
  }

  @Test
  void hungOrdererIsLeftWithinTwentySeconds() {
    leader.hangOrderer();
    network.order(1, SMALL);

    assertThat(network.awaitHeight(leader)).isLessThan(Duration.ofSeconds(20));
    assertThat(delivery().suspicions()).isOne();
  }

  @Test
  void ordererThatHangsInTheMiddleOfABlockIsLeft() {
    orderers.limitRate(LARGE);
    network.order(1, LARGE);
    simulation.run(Duration.ofMillis(500));

    leader.hangOrderer();

    assertThat(network.awaitHeight(leader)).isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void hungOrdererIsKeptIfItRecoversBeforeTheNextBlock() {
    Runnable repair = leader.hangOrderer();
    run(60);
    repair.run();

    network.order(1, SMALL);
    run(60);

    assertThat(leader.disk().height()).isEqualTo(network.chain.newest() + 1);
    assertThat(delivery().ends()).isEmpty();
  }

  /** A starting node chooses its orderer at random. */
  @Test
  void nodeThatStartsAtALaggingOrdererLeavesIt() {
    Endpoint lagging = delivery().orderer();
    long switches = 0;

    for (int start = 0; start < 8; start++) {
      Runnable repair = orderers.lag(lagging);
      leader.node().kill();
      network.start(leader);
      network.order(50, SMALL);
      assertThat(network.awaitHeight(leader)).isLessThan(Duration.ofSeconds(30));
      switches += delivery().suspicions();
      repair.run();
    }

    assertThat(switches).isPositive();
  }
}
