// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.ChannelPeerOffline;
import dev.hearsay.domain.event.GossipEvent.ChannelPeerOnline;
import dev.hearsay.domain.event.GossipEvent.ChannelPeers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which peers a view of a channel contains, and which changes are reported. */
final class ChannelViewTest {

  private static final Duration REPORT = Duration.ofSeconds(5);

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  @Test
  void peersOfTheChannelAreAliveAndHaveAStateInfo() {
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    SignedMessage ofPeer0 = fixture.receiveStateInfo(peer0, 1, 6);
    fixture.member("silent", TestIdentities.ORG1);

    assertThat(fixture.peers()).containsExactly(peer0.pkiId(), peerOfOrg2.pkiId());
    ChannelPeer first = fixture.view().peers().getFirst();
    assertThat(first.member()).isEqualTo(TestIdentities.member("peer0"));
    assertThat(first.properties().ledgerHeight()).isEqualTo(6);
    assertThat(first.stateInfo()).isEqualTo(ofPeer0.envelope());
  }

  @Test
  void peerThatLeftIsEligibleButNotListed() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receive(peer0, fixture.signed(info(peer0, CHANNEL, 2, 5, true)));
    fixture.settle();

    assertThat(fixture.peers()).isEmpty();
    assertThat(fixture.isEligible(peer0)).isTrue();
  }

  @Test
  void viewIsReusedUntilSomethingChanges() {
    fixture.receiveStateInfo(peer0, 1, 5);
    ChannelView before = fixture.view();
    List<ChannelView> all = fixture.state.views();
    fixture.receiveStateInfo(peer0, 1, 5);
    assertThat(fixture.view()).isSameAs(before);
    assertThat(fixture.state.views()).isSameAs(all);

    fixture.receiveStateInfo(peer0, 2, 5);
    assertThat(fixture.view()).isNotSameAs(before);
    assertThat(fixture.state.views()).isNotSameAs(all);
    assertThat(before.peers().getFirst().stateInfo())
        .isNotEqualTo(fixture.view().peers().getFirst().stateInfo());
  }

  @Test
  void heightIsProvenByABlockButNotByAClaim() {
    fixture.receiveStateInfo(peer0, 1, 900);
    assertThat(fixture.view().provenHeight()).isLessThanOrEqualTo(1);

    Content.Payload payload = new Content.Payload(600, Bytes.utf8("block"), List.of());
    GossipMessage block = ChannelMessages.inChannel(CHANNEL, new Content.DataMessage(payload));
    assertThat(
            fixture.state.publishBlock(
                CHANNEL,
                fixture.signed(block, fixture.self.pkiId()),
                BlockLink.UNKNOWN,
                fixture.time.now()))
        .isEmpty();

    assertThat(fixture.view().provenHeight()).isEqualTo(601);
  }

  @Test
  void numberOfPeersIsReportedEachInterval() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(REPORT.multipliedBy(2));

    assertThat(fixture.events(ChannelPeers.class))
        .containsExactly(new ChannelPeers(CHANNEL, 1), new ChannelPeers(CHANNEL, 1));
  }

  @Test
  void joinedAndLeftPeersAreReportedOnce() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(REPORT);
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.markDead(peer0);
    fixture.advance(REPORT.multipliedBy(2));

    Endpoint endpointOfPeer0 = new Endpoint("peer0.internal:7051");
    Endpoint endpointOfPeerOfOrg2 = new Endpoint("peerOfOrg2.internal:7051");
    assertThat(fixture.events(ChannelPeerOnline.class))
        .containsExactly(
            new ChannelPeerOnline(CHANNEL, peer0.pkiId(), endpointOfPeer0),
            new ChannelPeerOnline(CHANNEL, peerOfOrg2.pkiId(), endpointOfPeerOfOrg2));
    assertThat(fixture.events(ChannelPeerOffline.class))
        .containsExactly(new ChannelPeerOffline(CHANNEL, peer0.pkiId(), endpointOfPeer0));
  }

  @Test
  void newIdentityAtTheSameEndpointIsNotReported() {
    MembershipTracker tracker = new MembershipTracker(CHANNEL, fixture.events);
    ChannelPeer before = peer("peer0");
    tracker.report(List.of(before));
    ChannelPeer after =
        new ChannelPeer(
            new NetworkMember(
                TestIdentities.pki("newPeer0"),
                before.member().externalEndpoint(),
                before.member().internalEndpoint(),
                before.member().metadata(),
                before.member().envelope()),
            before.properties(),
            before.stateInfo());
    tracker.report(List.of(after));

    assertThat(fixture.events(ChannelPeerOnline.class)).hasSize(1);
    assertThat(fixture.events(ChannelPeerOffline.class)).isEmpty();
  }

  @Test
  void noPeersAreReportedAfterLeaving() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(REPORT);
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.advance(REPORT);

    assertThat(fixture.events(ChannelPeers.class).getLast())
        .isEqualTo(new ChannelPeers(CHANNEL, 0));
    assertThat(fixture.events(GossipEvent.ChannelPeerOffline.class)).hasSize(1);
  }

  private ChannelPeer peer(String name) {
    SignedMessage message = fixture.signed(info(peer0, 1, 5));
    return new ChannelPeer(
        TestIdentities.member(name), info(peer0, 1, 5).properties(), message.envelope());
  }
}
