// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which sources of blocks a starting node waits for. */
class ReadinessMonitorTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C.......");
  private static final PkiId PEER = new PkiId(Bytes.utf8("peer"));
  private static final long TIMEOUT = Readiness.TIMEOUT.toSeconds();

  private ReadinessMonitor monitor = new ReadinessMonitor(Duration.ofSeconds(3), true);

  private void observe(ChannelLifecycle channel) {
    monitor.observe(List.of(channel), List.of(), gossip.view(), loop.now());
  }

  private void after(long seconds, ChannelLifecycle channel) {
    for (int second = 0; second < seconds; second++) {
      observe(channel);
      loop.advance(1);
    }
    observe(channel);
  }

  /** Adds a peer that reports a height but has no blocks. */
  private void claim(String peer, long height) {
    gossip.peer(peer, height, height, CHAIN::block);
  }

  /** Returns the problems other than the wait for the peers' heights. */
  private List<String> awaitedSources() {
    return monitor.problems().stream().filter(problem -> !problem.contains(" peers")).toList();
  }

  @Test
  void firstNodeOfANetworkBecomesReady() {
    after(TIMEOUT, join(CHAIN, 0));

    assertThat(monitor.problems()).isEmpty();
  }

  @Test
  void leaderAwaitsAnOrdererEvenIfItIsLevelWithItsPeers() {
    leadership = Leadership.STATIC;
    claim("peer", 1);
    ChannelLifecycle channel = join(CHAIN, 0);
    after(3, channel);
    assertThat(awaitedSources()).singleElement().asString().contains("an orderer");

    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.UNREACHABLE);
    after(10, channel);
    assertThat(awaitedSources()).hasSize(1);

    orderer.isUnreachable = false;
    after(30, channel);
    assertThat(awaitedSources()).isEmpty();
  }

  @Test
  void candidateThatWinsNeverHasASourceWithoutAnOrderer() {
    leadership = Leadership.ELECTED;
    orderer.isUnreachable = true;
    claim("peer", 1);
    ChannelLifecycle channel = join(CHAIN, 0);
    Duration term = DeliveryClientSettings.defaults(leadership).timeouts().giveUpAfter();

    for (long second = 0; second < term.toSeconds() + TIMEOUT; second++) {
      after(1, channel);
      assertThat(awaitedSources()).as("second %s", second).hasSize(1);
    }
    assertThat(orderer.requests).isNotEmpty();
    assertThat(channel.snapshot().delivery()).as("the node has given up leadership").isEmpty();
  }

  @Test
  void onlyCandidateNeedsNoPeer() {
    monitor = new ReadinessMonitor(Duration.ofSeconds(3), false);
    leadership = Leadership.ELECTED;

    after(TIMEOUT, join(CHAIN, 0));

    assertThat(awaitedSources()).isEmpty();
  }

  @Test
  void candidateHasASourceAsSoonAsItHearsFromALeader() {
    leadership = Leadership.ELECTED;
    orderer.isUnreachable = true;
    claim("peer", 1);
    newest.heights = host -> 1L;
    ChannelLifecycle channel = join(CHAIN, 0);
    after(4, channel);
    assertThat(awaitedSources()).singleElement().asString().contains("elected a leader");

    gossip.candidate.accept(new LeadershipMessage(PEER, new PeerTime(1, 1), true));
    observe(channel);

    assertThat(awaitedSources()).isEmpty();
  }

  @Test
  void readyNodeStaysReadyWhileItCatchesUpWithAChannelThatItHasJoined() {
    monitor.observe(List.of(), List.of(), gossip.view(), loop.now());
    assertThat(monitor.problems()).isEmpty();
    leadership = Leadership.STATIC;
    newest.heights = host -> 601L;
    ChannelLifecycle channel = join(CHAIN, 0);

    for (int block = 1; block < 7; block++) {
      deliver(CHAIN, block);
      after(10, channel);
      assertThat(monitor.problems()).isEmpty();
    }
    assertThat(channel.snapshot().ordererLag()).isPresent();
  }

  @Test
  void candidateThatReceivesABlockDoesNotAwaitTheElection() {
    leadership = Leadership.ELECTED;
    ChannelLifecycle channel = join(CHAIN, 0);
    observe(channel);

    newest.heights = host -> 2L;
    deliver(CHAIN, 1);
    after(1, channel);

    assertThat(channel.snapshot().isCandidate()).isTrue();
    assertThat(awaitedSources()).isEmpty();
  }

  @Test
  void leaderThatReceivesBlocksAwaitsTheOrderersHeight() {
    leadership = Leadership.STATIC;
    newest.heights = host -> 601L;
    ChannelLifecycle channel = join(CHAIN, 0);
    observe(channel);

    deliver(CHAIN, 1);
    after(60, channel);

    assertThat(awaitedSources())
        .containsExactly("channel 'trade' is at height 2, but an orderer reports height 601");
  }

  @Test
  void followerThatIsNotTheFirstNodeAwaitsAPeer() {
    monitor = new ReadinessMonitor(Duration.ZERO, false);
    ChannelLifecycle channel = join(CHAIN, 0);
    after(600, channel);
    assertThat(awaitedSources()).singleElement().asString().contains("a peer");

    claim("peer", 1);
    observe(channel);

    assertThat(awaitedSources()).isEmpty();
  }

  @Test
  void followerNeedsNoPeerOnceItHasReachedItselfAtABootstrapEndpoint() {
    monitor = new ReadinessMonitor(Duration.ZERO, false);
    ChannelLifecycle channel = join(CHAIN, 0);
    PkiId self = gossip.view().self().pkiId();
    monitor.on(new GossipEvent.SeedReached(Endpoint.of("anchor", 7051), SeedKind.ANCHOR, self));
    monitor.on(new GossipEvent.SeedReached(Endpoint.of("peer", 7051), SeedKind.BOOTSTRAP, PEER));
    observe(channel);
    assertThat(awaitedSources()).singleElement().asString().contains("a peer");

    monitor.on(new GossipEvent.SeedReached(Endpoint.of("alias", 443), SeedKind.BOOTSTRAP, self));
    monitor.on(new GossipEvent.SeedReached(Endpoint.of("alias", 443), SeedKind.BOOTSTRAP, PEER));
    observe(channel);

    assertThat(awaitedSources()).isEmpty();
  }
}
