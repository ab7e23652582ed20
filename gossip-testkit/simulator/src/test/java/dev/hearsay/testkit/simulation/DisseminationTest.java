// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.running.PullOnly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks are delivered to all nodes, once and in time. */
class DisseminationTest {

  private static final Duration FORMATION = Duration.ofSeconds(30);
  private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(20);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void eachBlockIsDeliveredOnceAndWithinASecond(long seed) {
    PublishingChannel channel = new PublishingChannel(Networks.empty(seed), 8);

    Duration took = channel.publishAndAwait(50);

    assertThat(took).isLessThan(Duration.ofSeconds(1));
    channel.assertEachBlockWasDeliveredOnce(50);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  @Tag("slow")
  void blocksMissedByASmallPushArePulledWithinASecond(long seed) {
    PublishingChannel channel = new PublishingChannel(pushingTo("fabric-push", 1, seed), 8);

    Duration took = channel.publishAndAwait(50);

    assertThat(took).isLessThan(Duration.ofSeconds(1));
    assertThat(channel.delivered(BlockRoute.PULLED)).isPositive();
    channel.assertEachBlockWasDeliveredOnce(50);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  @Tag("slow")
  void blocksWithoutAnyPushArePulledWithinASecond(long seed) {
    PublishingChannel channel = new PublishingChannel(Networks.empty(seed), 8);
    channel.losePushesOfEveryTenth(50);

    Duration took = channel.publishAndAwait(50);

    assertThat(took).isLessThan(Duration.ofSeconds(1));
    assertThat(channel.delivered(BlockRoute.PULLED)).isGreaterThanOrEqualTo(5 * 7);
    channel.assertEachBlockWasDeliveredOnce(50);
  }

  /** Ledger heights are not pushed either: nodes request them every four seconds. */
  @ParameterizedTest
  @ValueSource(strings = {"fabric-push", "prefix-tree"})
  @Tag("slow")
  void withoutPushBlocksArriveAfterTheNextRequestForHeights(String strategy) {
    PublishingChannel channel = new PublishingChannel(pushingTo(strategy, 0, 7), 8);

    Duration took = channel.publishAndAwait(20);

    assertThat(took).isLessThan(Duration.ofSeconds(10));
    assertThat(channel.delivered(BlockRoute.PUSHED)).isZero();
    channel.assertEachBlockWasDeliveredOnce(20);
  }

  @Test
  void floodNeedsNoPull() {
    NodeSettings flooding = Networks.pushing(PushSettings.defaults().withStrategy("flood"));
    PublishingChannel channel =
        new PublishingChannel(Networks.empty(SimulationSettings.of(3).withNode(flooding)), 8);

    channel.publishAndAwait(20);

    assertThat(channel.delivered(BlockRoute.PULLED)).isZero();
    channel.assertEachBlockWasDeliveredOnce(20);
  }

  @Test
  void nodesPushByAStrategyThatIsNotBuiltIn() {
    SimulationSettings settings = SimulationSettings.of(3).withStrategy(new PullOnly());
    PublishingChannel channel = new PublishingChannel(Networks.empty(settings), 8);

    channel.publishAndAwait(20);

    assertThat(channel.delivered(BlockRoute.PUSHED)).isZero();
    channel.assertEachBlockWasDeliveredOnce(20);
  }

  @Test
  void restartedNodeCatchesUp() {
    PublishingChannel channel = new PublishingChannel(Networks.empty(11), 5);
    SimulatedNode restarted = channel.nodes.getLast();
    restarted.kill();
    channel.publishAndAwait(30);

    restarted.start();
    channel.simulation.bootstrap(restarted, channel.nodes.getFirst());
    channel.channel.join(restarted, channel.channel.config(1));
    Optional<Duration> caughtUp =
        channel.simulation.runUntil(
            () -> channel.channel.haveAll(30, channel.publisher), Duration.ofSeconds(30));

    assertThat(caughtUp).isPresent();
    channel.assertEachBlockWasDeliveredOnce(30);
  }

  @Test
  void blocksStayWithinTheOrganizationThatPublishesThem() {
    Simulation simulation = Networks.empty(5);
    List<SimulatedNode> one = Networks.organization(simulation, ORG1, 3);
    List<SimulatedNode> other = Networks.organization(simulation, ORG2, 3);
    List<SimulatedNode> all = new ArrayList<>(one);
    all.addAll(other);
    SimulatedChannel channel = SimulatedChannel.form(simulation, all, FORMATION);

    channel.publish(one.getFirst(), 1);
    simulation.run(Duration.ofSeconds(20));

    assertThat(blocksAt(one.get(1))).containsExactly(1L);
    assertThat(blocksAt(one.get(2))).containsExactly(1L);
    assertThat(other).allMatch(node -> blocksAt(node).isEmpty());
  }

  @Test
  void equalSeedsGiveEqualTraces() {
    assertThat(traceOf(9)).isEqualTo(traceOf(9)).isNotEqualTo(traceOf(10));
  }

  private static String traceOf(long seed) {
    PublishingChannel channel = new PublishingChannel(pushingTo("fabric-push", 1, seed), 6);
    channel.publishAndAwait(10);
    return channel.simulation.traceHash();
  }

  private static Simulation pushingTo(String strategy, int peers, long seed) {
    NodeSettings node =
        Networks.pushing(new PushSettings(strategy, peers, EmitterSettings.defaults()));
    return Networks.empty(SimulationSettings.of(seed).withNode(node));
  }

  /** An organization in a channel, of which the first node publishes. */
  private static final class PublishingChannel {
    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final SimulatedNode publisher;
    private final SimulatedChannel channel;

    PublishingChannel(Simulation simulation, int count) {
      this.simulation = simulation;
      this.nodes = Networks.organization(simulation, ORG1, count);
      this.publisher = nodes.getFirst();
      this.channel = SimulatedChannel.form(simulation, nodes, FORMATION);
    }

    /** Loses all pushes of every tenth block from 1 to {@code blocks}. */
    void losePushesOfEveryTenth(long blocks) {
      Set<Envelope> lost = new LinkedHashSet<>();
      for (long number = 10; number <= blocks; number += 10) {
        lost.add(channel.block(number).envelope());
      }
      nodes.forEach(node -> node.discardOutbound(lost::contains));
    }

    /**
     * Publishes blocks 1 to {@code last}; returns the time from the last one until all have
     * arrived.
     */
    Duration publishAndAwait(long last) {
      for (long number = 1; number <= last; number++) {
        channel.publish(publisher, number);
        simulation.run(BETWEEN_BLOCKS);
        channel.haveAll(number, publisher);
      }
      return simulation
          .runUntil(() -> channel.haveAll(last, publisher), Duration.ofSeconds(60))
          .orElseThrow(() -> new AssertionError("some block never came"));
    }

    void assertEachBlockWasDeliveredOnce(long last) {
      List<Long> all = LongStream.rangeClosed(1, last).boxed().toList();
      for (SimulatedNode node : nodes) {
        if (!node.equals(publisher)) {
          assertThat(blocksAt(node)).containsExactlyInAnyOrderElementsOf(all);
        }
      }
      assertThat(blocksAt(publisher)).isEmpty();
    }

    long delivered(BlockRoute route) {
      return nodes.stream()
          .flatMap(node -> events(node, BlockDelivered.class).stream())
          .filter(block -> block.route() == route)
          .count();
    }
  }
}
