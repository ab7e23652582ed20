// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelMessages.inChannel;
import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.StateInfoPullRequest;
import dev.hearsay.domain.message.Content.StateInfoSnapshot;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How StateInfos are requested, sent and received. */
final class StateInfoExchangeTest {

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  StateInfoExchangeTest() {
    fixture.joined();
  }

  // ---- requests

  @Test
  void membersAreAskedForStateInfosAfterJoining() {
    assertThat(fixture.askedPeers()).containsExactlyInAnyOrder(peer0.pkiId(), peerOfOrg2.pkiId());
    GossipMessage request = fixture.sent.getFirst().message();
    assertThat(request.channel().isNone()).isTrue();
    assertThat(request.tag()).isEqualTo(Tag.CHAN_OR_ORG);
    assertThat(request.content())
        .isEqualTo(
            new StateInfoPullRequest(ChannelMac.of(fixture.self.pkiId(), ChannelFixture.CHANNEL)));
  }

  @Test
  void threeMembersOfTheChannelsOrganizationsAreAskedEveryInterval() {
    fixture.member("outsider", TestIdentities.ORG3);
    fixture.member("peer1", TestIdentities.ORG1);
    fixture.member("peer2", TestIdentities.ORG1);
    fixture.advance(Duration.ofSeconds(2));
    fixture.sent.clear();
    fixture.advance(Duration.ofSeconds(4));

    assertThat(fixture.askedPeers()).hasSize(3).doesNotContain(TestIdentities.pki("outsider"));
  }

  @Test
  void newMembersAreAskedTogetherAfterAShortDelay() {
    fixture.sent.clear();
    fixture.member("peer1", TestIdentities.ORG1);
    fixture.member("peer2", TestIdentities.ORG1);
    assertThat(fixture.askedPeers()).isEmpty();
    fixture.advance(Duration.ofMillis(500));
    assertThat(fixture.askedPeers()).hasSize(3);
    fixture.advance(Duration.ofSeconds(2));
    assertThat(fixture.askedPeers()).hasSize(3);
  }

  @Test
  void newMembersOutsideTheChannelCauseNoEarlyRequest() {
    fixture.sent.clear();
    fixture.member("outsider", TestIdentities.ORG3);

    fixture.advance(Duration.ofMillis(500));

    assertThat(fixture.askedPeers()).isEmpty();
  }

  @Test
  void membersOfAnAddedOrganizationAreAskedEarly() {
    ValidatedIdentity newcomer = fixture.member("newcomer", TestIdentities.ORG3);
    fixture.advance(Duration.ofSeconds(5));
    fixture.sent.clear();

    fixture.state.configure(
        ChannelMessages.config(2, TestIdentities.ORG1, TestIdentities.ORG2, TestIdentities.ORG3),
        fixture.time.now());
    fixture.advance(Duration.ofMillis(500));

    assertThat(fixture.askedPeers()).contains(newcomer.pkiId());
  }

  // ---- received snapshots

  @Test
  void stateInfosOfASnapshotAreStoredButNeitherForwardedNorDelivered() {
    SignedMessage ofPeerOfOrg2 = fixture.signed(info(peerOfOrg2, 1, 5));
    fixture.receiveSnapshot(peer0, ofPeerOfOrg2.envelope());

    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();
    assertThat(fixture.forwarded()).isEmpty();
    assertThat(fixture.delivered).isEmpty();
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void invalidElementsAreRejectedAndTheOthersAreStored() {
    ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
    ValidatedIdentity withoutIdentity = fixture.member("withoutIdentity", TestIdentities.ORG1);
    fixture.removeIdentity(withoutIdentity);
    ValidatedIdentity outsider = fixture.member("outsider", TestIdentities.ORG3);
    ValidatedIdentity nonMember = fixture.identity("nonMember", TestIdentities.ORG1);
    fixture.receiveSnapshot(
        peerOfOrg2,
        Envelope.signed(Bytes.utf8("garbage"), Bytes.utf8("x")),
        fixture.signed(new Content.Empty(), peer0.pkiId()).envelope(),
        fixture
            .signed(
                new GossipMessage(0, ChannelId.NONE, Tag.EMPTY, info(peer1, 1, 5)), peer1.pkiId())
            .envelope(),
        fixture.signed(info(peer1, ChannelId.of("other"), 1, 5, false)).envelope(),
        fixture.signed(info(nonMember, 1, 5)).envelope(),
        fixture.signed(info(withoutIdentity, 1, 5)).envelope(),
        fixture.signed(info(outsider, 1, 5)).envelope(),
        fixture.signed(info(peer1, 1, 5), peer0.pkiId()).envelope(),
        fixture.signed(info(peer0, 1, 5)).envelope());

    assertThat(fixture.rejections())
        .containsExactly(
            Rejection.MALFORMED_MESSAGE,
            Rejection.UNEXPECTED_ELEMENT,
            Rejection.ILLEGAL_TAG,
            Rejection.BAD_CHANNEL_MAC,
            Rejection.UNKNOWN_MEMBER,
            Rejection.UNKNOWN_IDENTITY,
            Rejection.NOT_IN_CHANNEL,
            Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.unknownAuthors).containsExactly(withoutIdentity.pkiId());
    assertThat(fixture.isEligible(peer0)).isTrue();
    assertThat(fixture.isEligible(peer1)).isFalse();
  }

  @Test
  void knownStateInfoIsNotDecodedAgain() {
    SignedMessage message = fixture.receiveStateInfo(peer0, 1, 5);
    Envelope own = fixture.gossiped.getFirst().message().envelope();
    int before = fixture.codec.decodings();
    fixture.receiveSnapshot(peerOfOrg2, message.envelope(), own);

    assertThat(fixture.codec.decodings()).isEqualTo(before);
    assertThat(fixture.checks).isEqualTo(1);
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void oversizedElementIsRejectedBeforeItIsDecoded() {
    Envelope oversized = Envelope.unsigned(Bytes.wrap(new byte[(64 << 10) + 1]));
    int before = fixture.codec.decodings();

    fixture.receiveSnapshot(peer0, oversized);

    assertThat(fixture.codec.decodings()).isEqualTo(before);
    assertThat(fixture.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
  }

  @Test
  void snapshotWithoutARequestIsRejected() {
    ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
    fixture.receiveSnapshot(peer1, fixture.signed(info(peer0, 1, 5)).envelope());

    assertThat(fixture.rejections()).containsExactly(Rejection.UNSOLICITED);
    assertThat(fixture.isEligible(peer0)).isFalse();
  }

  @Test
  void secondSnapshotForTheSameRequestIsRejected() {
    fixture.receiveSnapshot(peerOfOrg2);
    fixture.receiveSnapshot(peerOfOrg2);

    assertThat(fixture.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void lateSnapshotIsRejected() {
    fixture.markDead(peer0);
    fixture.markDead(peerOfOrg2);
    fixture.advance(Duration.ofSeconds(11));
    fixture.receiveSnapshot(peerOfOrg2);

    assertThat(fixture.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void snapshotOfAnOrganizationOutsideTheChannelIsRejected() {
    fixture.receiveSnapshot(fixture.member("outsider", TestIdentities.ORG3));

    assertThat(fixture.rejections()).containsExactly(Rejection.NOT_IN_CHANNEL);
  }

  @Test
  void snapshotOfAnUnknownChannelIsRejected() {
    fixture.receive(peer0, inChannel(ChannelId.of("other"), new StateInfoSnapshot(List.of())));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_CHANNEL);
  }

  @Test
  void oversizedSnapshotIsTruncated() {
    ChannelFixture small = new ChannelFixture(SmallLimits.snapshots(1));
    ValidatedIdentity first = small.member("first", TestIdentities.ORG1);
    ValidatedIdentity second = small.member("second", TestIdentities.ORG1);
    small.joined();
    small.receiveSnapshot(
        first,
        small.signed(info(first, 1, 5)).envelope(),
        small.signed(info(second, 1, 5)).envelope());

    assertThat(small.rejections()).containsExactly(Rejection.TOO_MANY_ELEMENTS);
    assertThat(small.isEligible(first)).isTrue();
    assertThat(small.isEligible(second)).isFalse();
    request(small, first);
    assertThat(small.lastSnapshot()).hasSize(1);
  }

  // ---- responses

  @Test
  void peerOfTheOwnOrganizationGetsAllStateInfos() {
    SignedMessage ofPeer0 = fixture.receiveStateInfo(peer0, 1, 5);
    SignedMessage ofPeerOfOrg2 = fixture.receiveStateInfo(peerOfOrg2, 1, 6);
    request(fixture, peer0);

    assertThat(fixture.lastSnapshot())
        .containsExactlyInAnyOrder(
            fixture.gossiped.getFirst().message().envelope(),
            ofPeer0.envelope(),
            ofPeerOfOrg2.envelope());
    GossipMessage answer = fixture.responses.getLast().message();
    assertThat(answer.channel()).isEqualTo(ChannelFixture.CHANNEL);
    assertThat(answer.tag()).isEqualTo(Tag.CHAN_OR_ORG);
    assertThat(fixture.responses.getLast().to()).isEqualTo(peer0.pkiId());
  }

  @Test
  void peersWithoutExternalEndpointAreNotDisclosedToOtherOrganizations() {
    ValidatedIdentity hidden = fixture.member("hidden", TestIdentities.ORG1, "");
    ValidatedIdentity hiddenAbroad = fixture.member("abroad", TestIdentities.ORG2, "");
    fixture.receiveStateInfo(hidden, 1, 5);
    SignedMessage abroad = fixture.receiveStateInfo(hiddenAbroad, 1, 5);
    SignedMessage ofPeer0 = fixture.receiveStateInfo(peer0, 1, 5);
    request(fixture, peerOfOrg2);

    assertThat(fixture.lastSnapshot())
        .containsExactlyInAnyOrder(
            fixture.gossiped.getFirst().message().envelope(),
            abroad.envelope(),
            ofPeer0.envelope());
    request(fixture, peer0);
    assertThat(fixture.lastSnapshot()).hasSize(4);
  }

  @Test
  void peerIsDisclosedWhenItHasAnExternalEndpoint() {
    ValidatedIdentity hidden = fixture.member("hidden", TestIdentities.ORG1, "");
    fixture.receiveStateInfo(hidden, 1, 5);
    request(fixture, peerOfOrg2);
    assertThat(fixture.lastSnapshot()).hasSize(1);
    fixture.member("hidden", TestIdentities.ORG1);
    request(fixture, peerOfOrg2);
    assertThat(fixture.lastSnapshot()).hasSize(2);
  }

  @Test
  void peerThatLostItsExternalEndpointIsNotDisclosedToOtherOrganizations() {
    fixture.receiveStateInfo(peer0, 1, 5);
    request(fixture, peerOfOrg2);
    assertThat(fixture.lastSnapshot()).hasSize(2);

    fixture.removeExternalEndpoint("peer0");
    request(fixture, peerOfOrg2);

    assertThat(fixture.lastSnapshot()).hasSize(1);
  }

  @Test
  void requestersShareOneSnapshotUntilAStateInfoChanges() {
    ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
    fixture.receiveStateInfo(peer0, 1, 5);
    assertThat(snapshotFor(peer0)).isSameAs(snapshotFor(peer1));

    SignedMessage news = fixture.receiveStateInfo(peer1, 1, 5);
    request(fixture, peer0);

    assertThat(fixture.lastSnapshot()).hasSize(3).contains(news.envelope());
  }

  private GossipMessage snapshotFor(ValidatedIdentity requester) {
    request(fixture, requester);
    assertThat(fixture.responses.getLast().to()).isEqualTo(requester.pkiId());
    return fixture.responses.getLast().message();
  }

  @Test
  void snapshotContainsTheNewestStateInfosThatFitItsByteLimit() {
    int weight = fixture.signed(info(peer0, 1, 5)).envelope().weight();
    ChannelFixture small =
        new ChannelFixture(SmallLimits.with(limits -> limits.maxSnapshotBytes = 3L * weight - 1));
    small.keyIsBroken = true; // Keeps this node's own StateInfo out of the snapshot.
    small.joined();
    List<Envelope> received =
        Stream.of("peer0", "peer1", "peer2")
            .map(name -> small.receiveStateInfo(small.member(name, TestIdentities.ORG1), 1, 5))
            .map(SignedMessage::envelope)
            .toList();

    request(small, peer0);

    assertThat(small.lastSnapshot()).containsExactly(received.get(2), received.get(1));
  }

  @Test
  void emptySnapshotIsSent() {
    ChannelFixture alone = new ChannelFixture().joined();
    ValidatedIdentity peer1 = alone.identity("peer1", TestIdentities.ORG1);
    request(alone, peer1);

    assertThat(alone.lastSnapshot()).isEmpty();
  }

  @Test
  void requestWithTheMacOfAnotherPeerIsRejected() {
    fixture.receive(
        peerOfOrg2,
        GossipMessage.of(
            new StateInfoPullRequest(ChannelMac.of(peer0.pkiId(), ChannelFixture.CHANNEL))));

    assertThat(fixture.responses).isEmpty();
    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_CHANNEL);
  }

  @Test
  void organizationOutsideTheChannelGetsNoAnswer() {
    request(fixture, fixture.member("outsider", TestIdentities.ORG3));

    assertThat(fixture.responses).isEmpty();
    assertThat(fixture.rejections()).containsExactly(Rejection.NOT_IN_CHANNEL);
  }

  @Test
  void requestsOfOnePeerAreRateLimited() {
    for (int i = 0; i < 10; i++) {
      request(fixture, peer0);
    }
    assertThat(fixture.responses).hasSize(4);
    assertThat(fixture.rejections()).hasSize(6).containsOnly(Rejection.OVERLOADED);

    fixture.advance(Duration.ofSeconds(4));
    request(fixture, peer0);
    assertThat(fixture.responses).hasSize(5);
  }

  private static void request(ChannelFixture fixture, ValidatedIdentity requester) {
    fixture.receive(
        requester,
        GossipMessage.of(
            new StateInfoPullRequest(ChannelMac.of(requester.pkiId(), ChannelFixture.CHANNEL))));
  }
}
