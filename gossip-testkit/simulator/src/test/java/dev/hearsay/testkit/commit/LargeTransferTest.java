// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One block takes T = 32 s on every uplink, which is longer than peers wait for a heartbeat. */
@Tag("slow")
final class LargeTransferTest {

  private static final int SIZE = 20_000_000;
  private static final int BYTES_PER_SECOND = 625_000;
  private static final Duration T = Duration.ofSeconds(SIZE / BYTES_PER_SECOND);
  private static final Duration LIMIT = T.multipliedBy(13).dividedBy(10);

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final Simulation simulation = network.simulation;
  private final List<SimulatedCommitter> peers = new ArrayList<>();
  private final List<PkiId> deaths = new ArrayList<>();
  private final List<SimulatedNode> largeSenders = new ArrayList<>();
  private long sentBytes;

  /** Orders a large block between small ones, and lets peers store them. */
  private void startPeersWithHistory(int count, int blocksBefore, int blocksAfter) {
    network.order(blocksBefore, 100);
    network.order(1, SIZE);
    network.order(blocksAfter, 100);
    network.order(Kind.ANCHOR_PEERS);
    startPeers(count, "prefix-tree");
  }

  private void startPeers(int count, String strategy) {
    for (int i = 0; i < count; i++) {
      SimulatedCommitter peer = network.add(i == 0 ? "leader1" : "peer" + i, ORG1);
      peer.node()
          .configure(NodeSettings.defaults().with(PushSettings.defaults().withStrategy(strategy)));
      peers.add(network.start(peer));
      network.awaitHeight(peer);
    }
    simulation.run(Duration.ofSeconds(10));
  }

  /** Restarts the peers, so that they have blocks only in their ledgers. */
  private void restartPeers() {
    peers.forEach(peer -> peer.node().kill());
    peers.forEach(network::start);
    simulation.run(Duration.ofSeconds(10));
  }

  private void limitUplinksAndObserve() {
    peers.forEach(peer -> simulation.limitUplink(peer.node(), BYTES_PER_SECOND));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            sentBytes += sent.envelope().weight();
            if (sent.envelope().weight() > SIZE) {
              largeSenders.add(sent.sender());
            }
          }

          @Override
          public void emitted(SimulatedNode node, GossipEvent event) {
            if (event instanceof GossipEvent.MemberDead dead) {
              deaths.add(dead.peer());
            }
          }
        });
  }

  private void assertOneCopyInTime(Duration took) {
    assertThat(deaths).isEmpty();
    assertThat(largeSenders).hasSize(1);
    assertThat(took).isLessThan(LIMIT);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 0", "1, 4", "3, 15", "1, 30"})
  void largeBlockIsBackfilledOnceWhereverItIsInItsBatch(int count, int blocksAfter) {
    startPeersWithHistory(count, 3, blocksAfter);
    limitUplinksAndObserve();

    assertOneCopyInTime(network.awaitWholeChain(network.startAtLatest("late", ORG1)));
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 3", "3, 150"})
  void largeBlockIsFetchedOnceFromALedger(int count, int blocksAround) {
    startPeersWithHistory(count, blocksAround, blocksAround);
    restartPeers();
    limitUplinksAndObserve();

    assertOneCopyInTime(network.awaitHeight(network.startAtGenesis("late", ORG1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void largeBlockIsPulledOnceFromMemory(int count) {
    startPeersWithHistory(count, 3, 3);
    limitUplinksAndObserve();

    assertOneCopyInTime(network.awaitHeight(network.startAtGenesis("late", ORG1)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fabric-push", "prefix-tree-whole"})
  void largeBlockIsPushedOnce(String strategy) {
    startPeers(2, strategy);
    limitUplinksAndObserve();

    network.order(1, SIZE);

    assertOneCopyInTime(network.awaitHeight(peers.getLast()));
  }

  @Test
  void largeBlockThatArrivesInPartsIsNotFetchedAsWell() {
    startPeers(3, "prefix-tree");
    limitUplinksAndObserve();

    network.order(1, SIZE);

    assertThat(network.awaitHeight(peers.get(1)).plus(network.awaitHeight(peers.get(2))))
        .isLessThan(LIMIT);
    assertThat(sentBytes).isLessThan(SIZE * 22L / 10);
  }

  @Test
  void ledgerNeitherWarnsNorAsksWhilePartsArriveBelowALaterBlock() {
    startPeers(3, "prefix-tree");
    limitUplinksAndObserve();
    peers.forEach(peer -> simulation.limitUplink(peer.node(), BYTES_PER_SECOND / 2));

    network.order(1, SIZE);
    network.order(1, 100);
    simulation.run(Duration.ofSeconds(50));

    assertThat(peers.getLast().disk().height()).isOne();
    assertThat(peers.getLast().channel().orElseThrow().snapshot().waiting()).isEmpty();
    assertThat(largeSenders).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 28", "4000, 60"})
  void peerThatStallsOrTricklesIsDeclaredDeadAndAnotherPeerIsAsked(
      int bytesPerSecond, int seconds) {
    startPeersWithHistory(2, 3, 3);
    limitUplinksAndObserve();
    SimulatedCommitter late = network.startAtLatest("late", ORG1);
    network.await(() -> !largeSenders.isEmpty());
    simulation.run(T.minusSeconds(2));
    SimulatedNode sender = largeSenders.getFirst();

    var _ = sender.pause();
    simulation.limitUplink(sender, bytesPerSecond);

    assertThat(network.await(() -> late.node().view().dead().size() == 1))
        .isLessThan(Duration.ofSeconds(seconds));
    assertThat(largeSenders).hasSize(2).doesNotHaveDuplicates();
    assertThat(network.awaitWholeChain(late)).isLessThan(T);
  }
}
