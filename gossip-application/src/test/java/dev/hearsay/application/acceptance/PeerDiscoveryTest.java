// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.QUICK;
import static dev.hearsay.application.acceptance.ObservedNetwork.awaitPeers;
import static dev.hearsay.application.acceptance.ObservedNetwork.bootstrap;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.idOf;
import static dev.hearsay.application.acceptance.ObservedNetwork.join;
import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.addressOf;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How the nodes of one organization find and lose each other. */
@Timeout(300)
class PeerDiscoveryTest {

  /**
   * For nodes that must notice that a peer has stopped. The peer's last heartbeat may arrive late
   * and revive it, and then only the expiration timeout declares it dead again.
   */
  private static final NodeSettings EXPIRING =
      QUICK.with(
          QUICK
              .discovery()
              .with(settings -> settings.aliveExpirationTimeout = Duration.ofSeconds(10)));

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();

  @Test
  void oneBootstrapPeerIntroducesAllNodesToEachOther() {
    List<GossipService> group = network.startGroup(QUICK, "alice", "bob", "carol", "dave", "erin");

    assertThat(group.getLast().peers())
        .extracting(NetworkMember::internalEndpoint)
        .containsExactlyInAnyOrder(
            internal("alice"), internal("bob"), internal("carol"), internal("dave"));
  }

  @Test
  void newMetadataReachesEveryPeer() {
    List<GossipService> group = network.startGroup(QUICK, "alice", "bob", "carol", "dave", "erin");

    done(group.getLast().updateMetadata(Bytes.utf8("rack 7")));

    awaitMetadata(group.subList(0, 4), group.getLast(), "rack 7");
  }

  @Test
  void groupsThatOneNodeConnectedStayMergedAfterItStops() {
    List<GossipService> both = new ArrayList<>(network.startGroup(EXPIRING, "east1", "east2"));
    both.addAll(network.startGroup(EXPIRING, "west1", "west2"));
    GossipService bridge = network.start("bridge");

    done(bridge.connect(new Seed.Bootstrap(internal("east1"))));
    done(bridge.connect(new Seed.Bootstrap(internal("west1"))));
    awaitPeers(Stream.concat(both.stream(), Stream.of(bridge)).toList());
    bridge.close();

    awaitPeers(both);
  }

  @Test
  void restartedNodeReturnsWithItsNewMetadata() {
    List<GossipService> group = network.startGroup(EXPIRING, "alice", "bob", "carol");
    List<GossipService> others = group.subList(0, 2);
    done(group.getLast().updateMetadata(Bytes.utf8("first run")));
    awaitMetadata(others, group.getLast(), "first run");
    group.getLast().close();
    awaitPeers(others);

    GossipService restarted = network.start("carol");
    done(restarted.updateMetadata(Bytes.utf8("second run")));
    done(restarted.connect(new Seed.Bootstrap(internal("alice"))));

    awaitMetadata(others, restarted, "second run");
  }

  @Test
  void listenerLearnsHowManyPeersAChannelHas() {
    RunningNode alice = network.node("alice").start();
    join(config(1), List.of(alice));
    awaitReportedPeers(alice, 0);

    GossipService bob = network.start("bob");
    join(config(1), List.of(bob));
    done(bob.connect(new Seed.Bootstrap(internal("alice"))));
    awaitReportedPeers(alice, 1);

    bob.close();
    awaitReportedPeers(alice, 0);
  }

  @Test
  void membershipRequestIsAnsweredOnlyIfItCarriesTheSendersOwnHeartbeat() {
    RunningNode alice = network.node("alice").start();
    GossipService bob = network.start("bob");
    GossipService mallory = network.start("mallory");
    bootstrap("alice", List.of(alice, bob, mallory));
    long forged = 41;
    long genuine = 42;

    // Sending is best effort, and a node limits how often it answers a peer.
    eventually(() -> {
      done(mallory.send(requestFrom(bob, forged), addressOf(alice)));
      assertThat(network.nodes().rejections(alice, Rejection.SENDER_MISMATCH)).isPositive();
    });
    eventually(() -> {
      done(bob.send(requestFrom(bob, genuine), addressOf(alice)));
      assertThat(network.messages("alice", "bob"))
          .extracting(GossipMessage::nonce)
          .contains(genuine);
    });

    assertThat(network.traffic())
        .filteredOn(sent -> sent.from().equals("alice"))
        .noneMatch(sent -> sent.signed().message().nonce() == forged);
  }

  private static GossipMessage requestFrom(GossipService node, long nonce) {
    Content request =
        new Content.MembershipRequest(node.selfMembershipInfo().envelope(), List.of());
    return new GossipMessage(nonce, ChannelId.NONE, Tag.EMPTY, request);
  }

  private void awaitReportedPeers(RunningNode node, int peers) {
    RecordingMetrics events = network.nodes().eventsOf(node);
    eventually(() ->
        assertThat(events.events(GossipEvent.ChannelPeers.class))
            .endsWith(new GossipEvent.ChannelPeers(CHANNEL, peers)));
  }

  private static void awaitMetadata(
      List<GossipService> observers, GossipService node, String metadata) {
    for (GossipService observer : observers) {
      eventually(() ->
          assertThat(observer.peers())
              .filteredOn(peer -> peer.pkiId().equals(idOf(node)))
              .extracting(NetworkMember::metadata)
              .containsExactly(Bytes.utf8(metadata)));
    }
  }
}
