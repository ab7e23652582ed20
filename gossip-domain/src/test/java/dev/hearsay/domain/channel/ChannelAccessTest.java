// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.inChannel;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.routing.ChannelAudience;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.trust.VerificationResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which peers may send and request which messages of a channel. */
final class ChannelAccessTest {

  private static final GossipMessage HELLO =
      inChannel(new Content.GossipHello(1, Bytes.EMPTY, PullType.BLOCK));
  private static final GossipMessage BLOCK = inChannel(block(1));

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);
  private final ValidatedIdentity outsider = fixture.member("outsider", TestIdentities.ORG3);

  private static Content.DataMessage block(long number) {
    return new Content.DataMessage(
        new Content.Payload(number, Bytes.utf8("block " + number), List.of()));
  }

  @Test
  void messagesOfAChannelThatWasNotJoinedAreRejected() {
    ChannelId other = ChannelId.of("other");
    List<GossipMessage> messages =
        List.of(
            inChannel(other, block(1)),
            inChannel(other, HELLO.content()),
            inChannel(other, new Content.StateInfoSnapshot(List.of())),
            inChannel(other, new Content.RemoteStateRequest(1, 2)),
            inChannel(other, new Content.RemoteStateResponse(List.of())));
    messages.forEach(message -> fixture.receive(peer0, message));

    assertThat(fixture.rejections())
        .hasSize(messages.size())
        .containsOnly(Rejection.UNKNOWN_CHANNEL);
  }

  @Test
  void messagesOfAnOrganizationOutsideTheChannelAreRejected() {
    fixture.receive(outsider, BLOCK);
    fixture.receive(outsider, HELLO);
    fixture.receive(outsider, inChannel(new Content.RemoteStateRequest(1, 2)));
    fixture.settle();

    assertThat(fixture.rejections()).hasSize(3).containsOnly(Rejection.NOT_IN_CHANNEL);
    assertThat(fixture.blockChecks).isEmpty();
  }

  @Test
  void anyOrganizationOfTheChannelMayPushBlocksWithoutAStateInfo() {
    fixture.receive(peer0, BLOCK);
    fixture.receive(peerOfOrg2, inChannel(block(2)));

    assertThat(fixture.rejections()).isEmpty();
    assertThat(fixture.blockChecks).hasSize(2);
  }

  @Test
  void onlyEligiblePeersOfTheOwnOrganizationMayPullBlocks() {
    fixture.receive(peer0, HELLO);
    assertThat(fixture.rejections()).containsExactly(Rejection.NOT_ELIGIBLE);

    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.receive(peerOfOrg2, HELLO);
    assertThat(fixture.rejections())
        .containsExactly(Rejection.NOT_ELIGIBLE, Rejection.NOT_OWN_ORGANIZATION);

    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receive(peer0, HELLO);
    assertThat(fixture.rejections()).hasSize(2);
  }

  @Test
  void onlyEligiblePeersOfTheOwnOrganizationMaySendPartsWhileTheChannelIsJoined() {
    receiveEmptyPart(peer0, ChannelId.of("other"));
    receiveEmptyPart(outsider, CHANNEL);
    receiveEmptyPart(peerOfOrg2, CHANNEL);
    receiveEmptyPart(peer0, CHANNEL);
    fixture.receiveStateInfo(peer0, 1, 5);
    receiveEmptyPart(peer0, CHANNEL);
    fixture.state.leave(CHANNEL, fixture.time.now());
    receiveEmptyPart(peer0, CHANNEL);
    fixture.state.stop(fixture.time.now());
    receiveEmptyPart(peer0, CHANNEL);

    assertThat(fixture.rejections())
        .containsExactly(
            Rejection.UNKNOWN_CHANNEL,
            Rejection.NOT_IN_CHANNEL,
            Rejection.NOT_OWN_ORGANIZATION,
            Rejection.NOT_ELIGIBLE,
            Rejection.BAD_PART,
            Rejection.CHANNEL_LEFT);
  }

  private void receiveEmptyPart(ValidatedIdentity from, ChannelId channel) {
    Content empty = new Content.DataUpdate(0, List.of(), PullType.BLOCK);
    SignedMessage part =
        fixture.signed(new GossipMessage(3, channel, Tag.CHAN_AND_ORG, empty), from.pkiId());
    fixture.state.receive(
        new ReceivedMessage(part, TestIdentities.connectionTo(from)), fixture.time.now());
  }

  @Test
  void storedBlocksAreOfferedOnlyToEligiblePeersOfTheOwnOrganization() {
    published(CHANNEL, own(block(1)));
    fixture.receiveStateInfo(peerOfOrg2, 1, 1);

    fixture.receive(peerOfOrg2, HELLO);
    fixture.receive(peer0, HELLO);
    assertThat(fixture.responses).isEmpty();

    fixture.receiveStateInfo(peer0, 1, 1);
    fixture.receive(peer0, HELLO);
    assertThat(fixture.responses)
        .extracting(ChannelFixture.Sent::to)
        .containsExactly(peer0.pkiId());
  }

  @Test
  void rangeOfBlocksThatWasNotRequestedIsRejected() {
    fixture.receive(peer0, inChannel(new Content.RemoteStateResponse(List.of(block(1).payload()))));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNSOLICITED);
    assertThat(fixture.blockChecks).isEmpty();
  }

  @Test
  void blocksAreNeitherAcceptedNorServedAfterLeaving() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.receive(peer0, BLOCK);
    fixture.receive(peer0, HELLO);

    assertThat(fixture.rejections())
        .containsExactly(Rejection.CHANNEL_LEFT, Rejection.CHANNEL_LEFT);
    assertThat(fixture.blockChecks).isEmpty();
    assertThat(published(CHANNEL, own(block(1)))).isZero();
  }

  @Test
  void blockIsRejectedIfItsChannelWasLeftDuringVerification() {
    fixture.receive(peer0, BLOCK);
    fixture.state.leave(CHANNEL, fixture.time.now());

    failTheVerificationOfABlock();

    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  @Test
  void blockVerifiedBeforeAChannelWasRejoinedIsRejected() {
    fixture.receive(peer0, BLOCK);
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.joined();

    failTheVerificationOfABlock();

    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  private void failTheVerificationOfABlock() {
    fixture
        .blockCallbacks
        .removeFirst()
        .accept(new VerificationResult.Failed<>(Rejection.BAD_BLOCK, "forged"), fixture.time.now());
  }

  @Test
  void requestForARangeOfBlocksIsAnsweredBeforeTheStateInfoOfTheRequesterIsKnown() {
    fixture.receive(peerOfOrg2, inChannel(new Content.RemoteStateRequest(1, 2)));
    fixture.settle();

    assertThat(fixture.rejections()).isEmpty();
    assertThat(fixture.responses)
        .extracting(response -> response.message().content())
        .containsExactly(new Content.RemoteStateResponse(List.of()));
  }

  @Test
  void requestForARangeOfBlocksIsNotAnsweredToAPeerThatMayNotReadTheChannel() {
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.receive(peerOfOrg2, inChannel(new Content.RemoteStateRequest(1, 2)));
    fixture.settle();

    assertThat(fixture.rejections()).containsExactly(Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.responses).isEmpty();
  }

  @Test
  void unexpectedContentInAChannelIsRejected() {
    fixture.receive(peer0, inChannel(new Content.Empty()));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNEXPECTED_ELEMENT);
  }

  @Test
  void ownBlockIsAcceptedOnceAndOnlyInAJoinedChannel() {
    SignedMessage block = own(block(3));

    assertThat(published(CHANNEL, block)).isEqualTo(1);
    assertThat(published(CHANNEL, block)).isEqualTo(1);
    assertThat(published(ChannelId.of("other"), block)).isEqualTo(1);
  }

  /** Publishes a block; returns how many were new so far. */
  private int published(ChannelId channel, SignedMessage block) {
    assertThat(fixture.state.publishBlock(channel, block, BlockLink.UNKNOWN, fixture.time.now()))
        .isEmpty();
    return fixture.events.of(GossipEvent.BlockDelivered.class).size();
  }

  @Test
  void blocksAreRejectedWhileASubscriberLags() {
    fixture.state.blockAdmission(CHANNEL, BlockAdmission.MISSING, fixture.time.now());
    fixture.receive(peer0, BLOCK);
    assertThat(fixture.rejections()).containsExactly(Rejection.SUBSCRIBER_FULL);

    fixture.state.blockAdmission(CHANNEL, BlockAdmission.ALL, fixture.time.now());
    fixture.receive(peer0, BLOCK);
    assertThat(fixture.blockChecks).hasSize(1);
  }

  @Test
  void audienceFollowsTheCurrentConfiguration() {
    fixture.receiveStateInfo(peer0, 1, 5);
    ChannelAudience audience = fixture.state.audience(CHANNEL).orElseThrow();

    assertThat(audience.isOrgInChannel(TestIdentities.ORG2)).isTrue();
    assertThat(audience.isOrgInChannel(TestIdentities.ORG3)).isFalse();
    assertThat(audience.isEligible(peer0.pkiId())).isTrue();
    assertThat(audience.isEligible(peerOfOrg2.pkiId())).isFalse();
    assertThat(fixture.state.audience(ChannelId.of("other"))).isEmpty();
    assertThat(fixture.state.audience(ChannelMessages.info(peerOfOrg2, 1, 5))).contains(audience);
    assertThat(
            fixture.state.audience(
                ChannelMessages.info(peerOfOrg2, ChannelId.of("other"), 1, 5, false)))
        .isEmpty();
  }

  private SignedMessage own(Content.DataMessage block) {
    return fixture.signed(inChannel(block), fixture.self.pkiId());
  }
}
