// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.ORG2;
import static dev.hearsay.application.acceptance.ObservedNetwork.awaitChannelPeers;
import static dev.hearsay.application.acceptance.ObservedNetwork.awaitPeers;
import static dev.hearsay.application.acceptance.ObservedNetwork.bootstrap;
import static dev.hearsay.application.acceptance.ObservedNetwork.channel;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.join;
import static dev.hearsay.application.acceptance.ObservedNetwork.member;
import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.external;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a node treats its bootstrap and anchor peers. */
@Timeout(300)
class SeedPeersTest {

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();

  @Test
  void oneLateAnchorPeerIsEnoughToFormTheChannel() {
    ChannelConfig config = channel(CHANNEL, member(ORG, "absent1", "late", "absent2"));
    RunningNode alice = network.node("alice").start();
    RunningNode bob = network.node("bob").start();
    join(config, List.of(alice, bob));
    awaitFailedDial(alice, "late");
    awaitFailedDial(bob, "late");

    GossipService late = network.startVisible("late", ORG);
    join(config, List.of(late));

    awaitChannelPeers(CHANNEL, List.of(alice, bob, late));
  }

  @Test
  void anchorPeersIntroduceTheMembersOfTheirOrganizations() {
    GossipService alice = network.startVisible("alice", ORG);
    List<GossipService> own =
        List.of(network.startVisible("anchor1", ORG), network.startVisible("peer1", ORG));
    List<GossipService> foreign =
        List.of(network.startVisible("anchor2", ORG2), network.startVisible("peer2", ORG2));
    bootstrap("anchor1", own);
    bootstrap("anchor2", foreign);
    join(channel(CHANNEL, member(ORG), member(ORG2)), own);
    join(channel(CHANNEL, member(ORG), member(ORG2)), foreign);

    join(channel(CHANNEL, member(ORG, "anchor1"), member(ORG2, "anchor2")), List.of(alice));

    eventually(() ->
        assertThat(alice.peers())
            .extracting(NetworkMember::externalEndpoint)
            .containsExactlyInAnyOrder(
                external("anchor1"), external("peer1"), external("anchor2"), external("peer2")));
  }

  @Test
  void onlyAnAnchorPeerOfTheSameOrganizationIsToldTheInternalEndpoint() {
    List<GossipService> all =
        List.of(
            network.startVisible("own", ORG),
            network.startVisible("foreign", ORG2),
            network.startVisible("alice", ORG));

    join(channel(CHANNEL, member(ORG, "own"), member(ORG2, "foreign")), all);

    eventually(() ->
        assertThat(introductions("alice", "own"))
            .anyMatch(heartbeat -> heartbeat.secret().isPresent()));
    eventually(() -> assertThat(introductions("alice", "foreign")).isNotEmpty());
    assertThat(introductions("alice", "foreign"))
        .allMatch(heartbeat -> heartbeat.secret().isEmpty());
  }

  @Test
  void bootstrapPeerOfAnotherOrganizationIsRetriedButGetsOnlyHandshakes() {
    RunningNode alice = network.node("alice").withExternalEndpoint().start();
    GossipService own = network.start("own");
    GossipService foreign = network.startVisible("foreign", ORG2);
    // The channel makes the organizations trust each other, but has no anchor peers.
    join(channel(CHANNEL, member(ORG), member(ORG2)), List.of(alice, foreign));

    done(alice.connect(new Seed.Bootstrap(external("foreign"))));
    done(alice.connect(new Seed.Bootstrap(internal("own"))));

    awaitPeers(List.of(alice, own));
    eventually(() ->
        assertThat(network.nodes().rejections(alice, Rejection.WRONG_ORGANIZATION))
            .isGreaterThan(1));
    assertThat(network.messages("alice", "foreign"))
        .isNotEmpty()
        .extracting(GossipMessage::content)
        .hasOnlyElementsOfType(Content.ConnEstablish.class);
  }

  /** Returns the heartbeats with which a node introduced itself in membership requests. */
  private List<Envelope> introductions(String from, String to) {
    return network.messages(from, to).stream()
        .map(GossipMessage::content)
        .filter(Content.MembershipRequest.class::isInstance)
        .map(request -> ((Content.MembershipRequest) request).selfInformation())
        .toList();
  }

  private void awaitFailedDial(RunningNode node, String anchor) {
    eventually(() ->
        assertThat(network.nodes().eventsOf(node).events(GossipEvent.DialFailed.class))
            .extracting(GossipEvent.DialFailed::endpoint)
            .contains(external(anchor)));
  }
}
