// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A removed orderer signs one more block, which passes verification before the update arrives. */
@Tag("slow")
final class RemovedOrdererTest {

  private static MixedNetwork newNetwork(long seed, OrgId org, String leader) {
    Duration latency = Duration.ofMillis(1);
    var settings =
        new SimulationSettings(
            seed, latency, latency, Duration.ofMillis(50), NodeSettings.defaults());
    var network = new MixedNetwork(new CommittingNetwork(false, settings, new CommitObserver() {}));
    network.checkLedgers();
    network.commits.start(network.addFull(leader, org));
    network.startIntruder("intruder", org);
    return network;
  }

  /** Adds blocks that no orderer has sent yet, and returns a successor by the first orderer. */
  private static Bytes forgeAfter(MixedNetwork network, Kind... kinds) {
    network.run(Duration.ofSeconds(20));
    OrgId removed = network.currentOrderer();
    for (Kind kind : kinds) {
      network.chain.add(kind, BlockContent.random(10));
    }
    return network.nextBlockBy(removed, 0, Bytes.EMPTY);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void leaderDoesNotServeTheBlockThatItsLedgerHasDiscarded(long seed) {
    MixedNetwork network = newNetwork(seed, ORG1, "leader1");
    network.commits.start(network.addFull("full", ORG1));
    network.addFollowed("followed", ORG1).start();
    network.push(2, forgeAfter(network, Kind.ORDERER_CHANGE));
    network.run(Duration.ofSeconds(1));

    network.commits.order(Kind.TRANSACTIONS, Kind.TRANSACTIONS);

    network.awaitComplete(Duration.ofSeconds(30));
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(3, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void blockThatArrivesWhileTheNodeLeavesIsVerifiedAgain(int seed) {
    MixedNetwork network = newNetwork(seed, ORG2, "leader2");
    Bytes forged =
        forgeAfter(
            network,
            Kind.REMOVED_ORGANIZATION,
            Kind.TRANSACTIONS,
            Kind.TRANSACTIONS,
            Kind.ORDERER_CHANGE);
    // The node's inputs queue up, so the block can pass between the update and its effect.
    network.full.getFirst().node().slowDown(Duration.ofMillis(10));
    network.push(5, forged);
    network.run(Duration.ofMillis(5L * seed));

    network.commits.order(Kind.TRANSACTIONS, Kind.ADDED_ORGANIZATION, Kind.TRANSACTIONS);

    network.awaitComplete(Duration.ofMinutes(1));
  }
}
