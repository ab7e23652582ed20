// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StateInfoAdmissionTest {

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG2);
  private final ValidatedIdentity outsider = fixture.member("outsider", TestIdentities.ORG3);

  @Test
  void newStateInfoIsVerifiedOnceThenStoredForwardedAndDelivered() {
    SignedMessage message = fixture.receiveStateInfo(peer0, 1, 5);

    assertThat(fixture.isEligible(peer0)).isTrue();
    assertThat(fixture.forwarded())
        .extracting(SignedMessage::envelope)
        .containsExactly(message.envelope());
    assertThat(fixture.gossiped.getLast().from()).isEqualTo(peer0.pkiId());
    assertThat(fixture.delivered)
        .containsExactly(new ChannelFixture.Delivered(message.content(), peer0.pkiId()));
    assertThat(fixture.checks).isEqualTo(1);
    assertThat(fixture.crypto.readerChecks).isEqualTo(1);
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void duplicateIsRejectedBeforeItsSignatureIsVerified() {
    SignedMessage message = fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receive(peer1, message);
    assertEventuallyRejected(Rejection.STALE_STATE_INFO);
    assertThat(fixture.checks).isEqualTo(1);
    assertThat(fixture.forwarded()).hasSize(1);
  }

  @Test
  void olderStateInfoIsRejected() {
    fixture.receiveStateInfo(peer0, 2, 7);
    fixture.receiveStateInfo(peer0, 1, 9);

    assertThat(fixture.rejections()).containsExactly(Rejection.STALE_STATE_INFO);
    assertThat(fixture.view().peers().getFirst().properties().ledgerHeight()).isEqualTo(7);
  }

  @Test
  void firstOfTwoStateInfosWithEqualTimestampsIsKept() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer0, 1, 6);

    assertThat(fixture.rejections()).containsExactly(Rejection.STALE_STATE_INFO);
    assertThat(fixture.view().peers().getFirst().properties().ledgerHeight()).isEqualTo(5);
  }

  @Test
  void peerStaysEligibleWhileItsNewerStateInfoIsVerified() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receive(peer0, fixture.signed(info(peer0, 2, 6)));
    assertThat(fixture.isEligible(peer0)).isTrue();
    fixture.settle();
    assertThat(fixture.isEligible(peer0)).isTrue();
    assertThat(fixture.view().peers().getFirst().properties().ledgerHeight()).isEqualTo(6);
  }

  @Test
  void twoCopiesInVerificationAreStoredOnce() {
    SignedMessage message = fixture.signed(info(peer0, 1, 5));
    fixture.receive(peer0, message);
    fixture.receive(peer1, message);
    assertEventuallyRejected(Rejection.STALE_STATE_INFO);
    assertThat(fixture.delivered).hasSize(1);
    assertThat(fixture.forwarded()).hasSize(1);
  }

  @Test
  void messageOfAnUnknownAuthorIsRejectedAndItsIdentityRequested() {
    ValidatedIdentity unknownPeer = TestIdentities.peer("unknownPeer", TestIdentities.ORG1);
    fixture.receive(peer0, fixture.signed(info(unknownPeer, 1, 5)));
    assertEventuallyRejected(Rejection.UNKNOWN_IDENTITY);
    assertThat(fixture.unknownAuthors).containsExactly(unknownPeer.pkiId());
    assertThat(fixture.checks).isZero();
  }

  static Stream<Arguments> inadmissible() {
    PkiId odd = new PkiId(Bytes.utf8("odd"));
    Bytes oddMac = ChannelMac.of(odd, ChannelFixture.CHANNEL);
    Bytes unknownMac = Bytes.utf8("x".repeat(32));
    return Stream.of(
        row(
            "author outside the channel",
            Rejection.NOT_IN_CHANNEL,
            t -> t.push(t.peer0, t.outsider)),
        row(
            "sender outside the channel",
            Rejection.NOT_IN_CHANNEL,
            t -> t.push(t.outsider, t.peer0)),
        row(
            "unknown MAC from another organization",
            Rejection.UNKNOWN_CHANNEL,
            t -> t.push(t.peer1, t.peer0.pkiId(), unknownMac)),
        row(
            "short MAC",
            Rejection.BAD_CHANNEL_MAC,
            t -> t.push(t.peer0, t.peer0.pkiId(), Bytes.utf8("short"))),
        row(
            "no MAC",
            Rejection.BAD_CHANNEL_MAC,
            t -> t.push(t.peer1, t.peer1.pkiId(), Bytes.EMPTY)),
        row("short PKI-ID", Rejection.BAD_PKI_ID_LENGTH, t -> t.push(t.peer0, odd, oddMac)),
        row(
            "large signature",
            Rejection.OVERSIZED_MESSAGE,
            t -> t.pushWithSignature(Bytes.wrap(new byte[64 << 10]))));
  }

  private static Arguments row(
      String name, Rejection reason, Consumer<StateInfoAdmissionTest> arrival) {
    return argumentSet(name, reason, arrival);
  }

  @ParameterizedTest
  @MethodSource("inadmissible")
  void inadmissibleStateInfoIsRejectedBeforeVerification(
      Rejection reason, Consumer<StateInfoAdmissionTest> arrival) {
    arrival.accept(this);
    fixture.settle();

    assertThat(fixture.rejections()).containsExactly(reason);
    assertThat(fixture.checks).isZero();
    assertThat(List.of(peer0, peer1, outsider)).noneMatch(fixture::isEligible);
  }

  @Test
  void genuineStateInfoIsAcceptedAfterAForgedOne() {
    StateInfo info = info(peer0, 1, 5);
    fixture.receive(peer1, fixture.signed(info, peer1.pkiId()));
    assertEventuallyRejected(Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.isEligible(peer0)).isFalse();

    fixture.receive(peer0, fixture.signed(info));
    fixture.settle();
    assertThat(fixture.isEligible(peer0)).isTrue();
  }

  @Test
  void stateInfoOfAnAuthorWithoutReadPermissionIsRejected() {
    fixture.excludedReaders.add(peer0.pkiId());
    fixture.receiveStateInfo(peer0, 1, 5);

    assertThat(fixture.rejections()).containsExactly(Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.isEligible(peer0)).isFalse();
  }

  @Test
  void stateInfoWithoutSignatureIsRejected() {
    SignedMessage signed = fixture.signed(info(peer0, 1, 5));
    fixture.receive(
        peer0, new SignedMessage(Envelope.unsigned(signed.envelope().payload()), signed.message()));
    assertEventuallyRejected(Rejection.MISSING_SIGNATURE);
  }

  @Test
  void stateInfoIsRejectedIfItsAuthorIsForgottenDuringVerification() {
    fixture.receive(peer0, fixture.signed(info(peer0, 1, 5)));
    fixture.forget(peer0);
    assertEventuallyRejected(Rejection.UNKNOWN_IDENTITY);
    assertThat(fixture.isEligible(peer0)).isFalse();
  }

  @Test
  void fullStoreRejectsNewAuthorsAndUpdatesKnownOnes() {
    ChannelFixture small = new ChannelFixture(SmallLimits.stateInfos(1)).joined();
    ValidatedIdentity first = small.member("first", TestIdentities.ORG1);
    ValidatedIdentity second = small.member("second", TestIdentities.ORG1);
    small.receiveStateInfo(first, 1, 5);
    small.receiveStateInfo(second, 1, 5);
    small.receiveStateInfo(first, 2, 6);

    assertThat(small.rejections()).containsExactly(Rejection.CHANNEL_FULL);
    assertThat(small.checks).isEqualTo(2);
    assertThat(small.view().peers().getFirst().properties().ledgerHeight()).isEqualTo(6);
  }

  @Test
  void stateInfoOfTheMaximumSizeIsAccepted() {
    int weight = fixture.signed(info(peer0, 1, 5)).envelope().weight();
    ChannelFixture small =
        new ChannelFixture(SmallLimits.with(limits -> limits.maxStateInfoBytes = weight)).joined();

    SignedMessage largest =
        small.receiveStateInfo(small.member("peer0", TestIdentities.ORG1), 1, 5);

    assertThat(largest.envelope().weight()).isEqualTo(weight);
    assertThat(small.isEligible(peer0)).isTrue();
  }

  @Test
  void stateInfoBeyondTheByteLimitOfTheStoreIsRejected() {
    ChannelFixture small =
        new ChannelFixture(SmallLimits.with(limits -> limits.maxStoreBytes = 10)).joined();

    small.receiveStateInfo(small.member("peer0", TestIdentities.ORG1), 1, 5);

    assertThat(small.rejections()).containsExactly(Rejection.CHANNEL_FULL);
    assertThat(small.forwarded()).isEmpty();
  }

  @Test
  void largeOrganizationDoesNotDisplaceTheOwnOne() {
    ChannelFixture small = new ChannelFixture(SmallLimits.stateInfos(4)).joined();
    List<ValidatedIdentity> foreignPeers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      foreignPeers.add(small.member("unknownPeer" + i, TestIdentities.ORG2));
      small.receiveStateInfo(foreignPeers.get(i), 1, 5);
    }
    small.receiveStateInfo(foreignPeers.getFirst(), 2, 6);
    assertThat(small.rejections()).containsExactly(Rejection.CHANNEL_FULL, Rejection.CHANNEL_FULL);
    assertThat(small.view().peers()).hasSize(2);

    small.receiveStateInfo(small.member("one", TestIdentities.ORG1), 1, 5);
    small.receiveStateInfo(small.member("two", TestIdentities.ORG1), 1, 5);
    assertThat(small.view().peers()).hasSize(4);
    small.state.memberForgotten(foreignPeers.getFirst().pkiId(), small.time.now());
    small.state.memberForgotten(foreignPeers.get(1).pkiId(), small.time.now());
    small.receiveStateInfo(foreignPeers.get(2), 2, 5);
    assertThat(small.view().peers()).hasSize(3);
  }

  @Test
  void ownStateInfoThatComesBackIsStale() {
    fixture.awaitFirstPublication();
    SignedMessage own = fixture.gossiped.getFirst().message();
    fixture.receive(peer0, own);
    assertEventuallyRejected(Rejection.STALE_STATE_INFO);
    assertThat(fixture.checks).isZero();
  }

  /** A StateInfo of this node, but of another incarnation, arrives. */
  private void receiveOwn(long incarnation) {
    StateInfo latest = fixture.published().getLast();
    StateInfo other =
        new StateInfo(
            new PeerTime(incarnation, 3), latest.pkiId(), latest.channelMac(), latest.properties());
    fixture.receive(peer0, fixture.signed(other));
    fixture.settle();
  }

  private long publishedIncarnation() {
    return fixture.published().getLast().time().incarnation();
  }

  @Test
  void incarnationIsRaisedAboveThatOfAnEarlierStart() {
    fixture.awaitFirstPublication();
    long ahead = publishedIncarnation() + Duration.ofHours(1).toNanos();

    receiveOwn(ahead);

    assertThat(fixture.rejections()).containsExactly(Rejection.OWN_PKI_ID);
    assertThat(publishedIncarnation()).isEqualTo(ahead + 1);
  }

  @Test
  void incarnationIsNotRaisedWhileAnotherNodeHasTheIdentity() {
    fixture.awaitFirstPublication();
    long ahead = publishedIncarnation() + 1;
    fixture.selfOutdated = true;
    receiveOwn(ahead);
    assertThat(fixture.published()).hasSize(1);

    fixture.selfOutdated = false;
    receiveOwn(ahead);

    assertThat(publishedIncarnation()).isEqualTo(ahead + 1);
  }

  @Test
  void incarnationIsRaisedAtMostOnceAMinuteAfterItWasRaisedOften() {
    fixture.awaitFirstPublication();
    for (int i = 0; i < 20; i++) {
      receiveOwn(publishedIncarnation() + 1);
    }
    assertThat(fixture.published()).hasSize(1 + 8);

    fixture.advance(Duration.ofMinutes(1));
    receiveOwn(publishedIncarnation() + 1);
    receiveOwn(publishedIncarnation() + 1);

    assertThat(fixture.published()).hasSize(1 + 9);
  }

  @Test
  void forgedOwnStateInfoDoesNotRaiseTheIncarnation() {
    fixture.awaitFirstPublication();
    StateInfo now = fixture.published().getLast();
    StateInfo forged =
        new StateInfo(new PeerTime(-1, 3), now.pkiId(), now.channelMac(), now.properties());
    fixture.receive(peer0, fixture.signed(forged, peer0.pkiId()));
    assertEventuallyRejected(Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.published()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  void stateInfosOfUnknownMembersAreRemoved(int secondsSinceJoining) {
    fixture.advance(Duration.ofSeconds(secondsSinceJoining));
    ValidatedIdentity nonMember = fixture.identity("nonMember", TestIdentities.ORG1);
    fixture.receive(peer0, fixture.signed(info(nonMember, 1, 5)));
    fixture.settle();
    assertThat(fixture.isEligible(nonMember)).isTrue();

    fixture.advance(Duration.ofSeconds(20));
    assertThat(fixture.isEligible(nonMember)).isFalse();
  }

  @Test
  void stateInfoOfADeadMemberIsKeptForItsReturn() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.markDead(peer0);
    fixture.advance(Duration.ofSeconds(60));
    assertThat(fixture.peers()).isEmpty();
    assertThat(fixture.isEligible(peer0)).isTrue();

    fixture.member("peer0", TestIdentities.ORG1);
    assertThat(fixture.peers()).containsExactly(peer0.pkiId());
  }

  @Test
  void forgottenMemberIsNotEligible() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.forget(peer0);

    assertThat(fixture.isEligible(peer0)).isFalse();
    assertThat(fixture.peers()).isEmpty();
  }

  @Test
  void authorInManyChannelsDoesNotDisplaceThePeerOfAnother() {
    int weight = fixture.receiveStateInfo(peer1, 1, 5).weight();
    fixture.state.limitStateInfos(4L * weight + weight / 2);

    for (int i = 0; i < 5; i++) {
      ChannelId channel = ChannelId.of("other" + i);
      fixture.state.configure(
          ChannelMessages.config(channel, 1, TestIdentities.ORG1), fixture.time.now());
      fixture.receive(peer0, fixture.signed(ChannelMessages.info(peer0, channel, 1, 5, false)));
      fixture.settle();
    }

    assertThat(fixture.isEligible(peer1)).isTrue();
    assertThat(fixture.state.views()).flatMap(ChannelView::peers).hasSize(4);
    assertThat(fixture.rejections()).hasSize(2).containsOnly(Rejection.CHANNEL_FULL);
  }

  private void push(ValidatedIdentity sender, ValidatedIdentity author) {
    fixture.receive(sender, fixture.signed(info(author, 1, 5)));
  }

  private void push(ValidatedIdentity sender, PkiId author, Bytes mac) {
    StateInfo valid = info(sender, 1, 5);
    fixture.receive(
        sender, fixture.signed(new StateInfo(valid.time(), author, mac, valid.properties())));
  }

  private void pushWithSignature(Bytes signature) {
    SignedMessage valid = fixture.signed(info(peer0, 1, 5));
    Envelope changed = Envelope.signed(valid.envelope().payload(), signature);
    fixture.receive(peer0, new SignedMessage(changed, valid.message()));
  }

  private void assertEventuallyRejected(Rejection reason) {
    fixture.settle();
    assertThat(fixture.rejections()).containsExactly(reason);
  }
}
