// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.LeaderChanged;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.peer.delivery.ChannelDelivery;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of one organization elect the one that fetches blocks from orderers. */
@Timeout(300)
@Tag("slow")
class ElectedLeaderTest {

  private static final Duration GIVE_UP = Duration.ofMillis(200);
  private static final DeliverySettings SHORT_TIMEOUTS =
      new DeliverySettings(Duration.ofMillis(1), Duration.ofMillis(20), GIVE_UP, GIVE_UP, GIVE_UP);

  private static final ElectionSettings QUICK =
      new ElectionSettings(
          Duration.ofSeconds(1),
          Duration.ofMillis(50),
          Duration.ofMillis(500),
          Duration.ofMillis(200));

  /** Even on a busy machine, nodes pull blocks in less time than a follower waits. */
  private static final ElectionSettings SLOW =
      new ElectionSettings(
          Duration.ofSeconds(1),
          Duration.ofMillis(50),
          Duration.ofSeconds(3),
          Duration.ofSeconds(2));

  private final RunningNodes nodes = new RunningNodes();
  private final MemoryOrderers orderers = new MemoryOrderers(Delivery.immediate());
  private final MemoryOrderer orderer = orderers.add("orderer");
  private final MemoryOrderer broken = orderers.add("broken");
  private final List<Bytes> chain = nodes.chain("payments", 500);
  private final List<Candidate> candidates = new ArrayList<>();
  private int ordered;

  /** A node that takes part in the election. */
  private final class Candidate implements AutoCloseable {
    private final RunningNode node;
    private final FollowedChannel ledger;

    Candidate(RunningNode node, MemoryOrderer reachable) {
      this(node, new RecordingLedger(), reachable, true, QUICK);
    }

    Candidate(
        RunningNode node,
        Ledger stored,
        MemoryOrderer reachable,
        boolean gossipsBlocks,
        ElectionSettings times) {
      this.node = node;
      this.ledger = FollowedChannel.follow(node, stored);
      // A pause of the machine must not make a leader give up on a working orderer.
      DeliverySettings settings =
          reachable.equals(broken) ? SHORT_TIMEOUTS : DeliverySettings.defaults();
      ledger.fetchIfElected(
          new ChannelDelivery.Source(
              nodes.cryptoOf(node), orderers::newClient, settings, gossipsBlocks),
          () -> orderers.configuration(reachable),
          times);
      candidates.add(this);
    }

    boolean isLeader() {
      return nodes.eventsOf(node).events(LeaderChanged.class).getLast().leader();
    }

    boolean hasPublished() {
      return nodes.eventsOf(node).events(GossipEvent.BlockDelivered.class).stream()
          .anyMatch(block -> block.route() == GossipEvent.BlockRoute.PUBLISHED);
    }

    boolean fetches() {
      return ledger.delivery().isPresent();
    }

    @Override
    public void close() {
      ledger.close();
      node.close();
    }
  }

  @BeforeEach
  void createChannel() {
    orderers.append(CHANNEL, Bytes.utf8("genesis"));
    broken.fail(DeliveryEnd.SERVICE_UNAVAILABLE);
  }

  @AfterEach
  void close() {
    candidates.forEach(Candidate::close);
    nodes.close();
  }

  private List<Candidate> start(String... names) {
    List<RunningNode> started = Stream.of(names).map(nodes::start).toList();
    nodes.joinChannel();
    return started.stream().map(node -> new Candidate(node, orderer)).toList();
  }

  private void order(int blocks) {
    for (int i = 0; i < blocks; i++) {
      orderers.append(CHANNEL, chain.get(ordered++));
    }
  }

  private static Candidate awaitLeader(List<Candidate> group) {
    awaitUntil(() -> group.stream().filter(Candidate::isLeader).count() == 1);
    return group.stream().filter(Candidate::isLeader).findAny().orElseThrow();
  }

  private void awaitAllBlocks(List<Candidate> group) {
    awaitUntil(() -> group.stream().allMatch(each -> each.ledger.height() == ordered + 1));
  }

  @Test
  @Tag("smoke")
  void onlyTheLeaderFetchesBlocksAndAllGetThem() {
    List<Candidate> group = start("alice", "bob", "carol");
    Candidate leader = awaitLeader(group);
    order(20);

    awaitAllBlocks(group);
    assertThat(group).filteredOn(Candidate::fetches).containsExactly(leader);
  }

  @Test
  void anotherNodeGoesOnWhereTheLeaderEnded() {
    List<Candidate> group = new ArrayList<>(start("alice", "bob", "carol"));
    while (group.size() > 1) {
      Candidate leader = awaitLeader(group);
      order(5);
      awaitAllBlocks(group);
      leader.close();
      group.remove(leader);
      order(5);
    }

    awaitAllBlocks(group);
    group.getFirst().ledger.force();
    assertThat(nodes.eventsOf(group.getFirst().node).count(GossipEvent.BlockCommitted.class))
        .isEqualTo(ordered);
  }

  @Test
  void leaderWithoutOrdererLeavesTheLeadershipToAnotherNode() {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    Candidate cutOff = new Candidate(alice, broken);
    awaitUntil(cutOff::isLeader);
    Candidate other = new Candidate(bob, orderer);
    order(3);

    awaitAllBlocks(List.of(cutOff, other));
    awaitUntil(other::isLeader); // a late declaration can interrupt it
  }

  @Test
  void oneOtherNodeFetchesBlocksWhileTheLeaderPushesNone(@TempDir Path folder) {
    List<RunningNode> started = Stream.of("alice", "bob", "carol").map(nodes::start).toList();
    nodes.joinChannel();
    BlockLog pulled = BlockLog.open(folder.resolve("blocks"), 1);
    Candidate silent = new Candidate(started.getFirst(), pulled, orderer, false, SLOW);
    awaitUntil(silent::isLeader);
    List<Candidate> others =
        started.stream()
            .skip(1)
            .map(node -> new Candidate(node, new RecordingLedger(), orderer, true, SLOW))
            .toList();

    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> {
          order(1);
          return others.stream().anyMatch(Candidate::hasPublished);
        });

    order(5);
    awaitAllBlocks(candidates);
    assertThat(others).filteredOn(Candidate::hasPublished).hasSize(1);
    assertThat(others).noneMatch(Candidate::isLeader);
  }

  @Test
  void nodeLeadsOnlyWhileItIsInTheChannel() {
    Candidate alone = start("alice").getFirst();
    awaitUntil(alone::fetches);

    done(alone.node.leaveChan(CHANNEL));
    awaitUntil(() -> !alone.isLeader() && !alone.fetches());

    done(alone.node.joinChan(config(2)));
    order(1);
    awaitAllBlocks(List.of(alone));
    assertThat(alone.isLeader()).isTrue();
  }
}
