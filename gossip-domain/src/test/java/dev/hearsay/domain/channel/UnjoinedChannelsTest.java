// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.routing.ChannelAudience;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How StateInfos of channels that were not joined are relayed within the organization. */
final class UnjoinedChannelsTest {

  private static final ChannelId RED = ChannelId.of("red");
  private static final ChannelId BLUE = ChannelId.of("blue");

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  UnjoinedChannelsTest() {
    fixture.settle();
    fixture.gossiped.clear();
  }

  @Test
  void validStateInfoFromTheOwnOrganizationIsRelayedButNotDelivered() {
    SignedMessage message = fixture.signed(of(peerOfOrg2, RED, 1));
    fixture.receive(peer0, message);
    fixture.settle();

    assertThat(fixture.forwarded())
        .extracting(SignedMessage::envelope)
        .containsExactly(message.envelope());
    assertThat(fixture.gossiped.getFirst().from()).isEqualTo(peer0.pkiId());
    assertThat(fixture.delivered).isEmpty();
    assertThat(fixture.crypto.readerChecks).isZero();
  }

  @Test
  void stateInfosOfOneAuthorInTwoChannelsAreIndependent() {
    fixture.receive(peer0, fixture.signed(of(peer0, RED, 2)));
    fixture.settle();
    fixture.receive(peer0, fixture.signed(of(peer0, BLUE, 1)));
    fixture.settle();
    fixture.receive(peer0, fixture.signed(of(peer0, RED, 3)));
    fixture.settle();

    assertThat(fixture.forwarded()).hasSize(3);
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void staleStateInfoIsRejectedBeforeItsSignatureIsVerified() {
    SignedMessage message = fixture.signed(of(peer0, RED, 2));
    fixture.receive(peer0, message);
    fixture.settle();
    int checks = fixture.checks;
    fixture.receive(peer1, message);
    fixture.receive(peer1, fixture.signed(of(peer0, RED, 1)));
    fixture.settle();

    assertThat(fixture.rejections())
        .containsExactly(Rejection.STALE_STATE_INFO, Rejection.STALE_STATE_INFO);
    assertThat(fixture.checks).isEqualTo(checks);
  }

  @Test
  void stateInfosFromAnotherOrganizationAreNotRelayed() {
    fixture.receive(peerOfOrg2, fixture.signed(of(peerOfOrg2, RED, 1)));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_CHANNEL);
    assertThat(fixture.forwarded()).isEmpty();
  }

  @Test
  void genuineStateInfoIsRelayedAfterAForgedOne() {
    fixture.receive(peer1, fixture.signed(of(peer0, RED, 1), peer1.pkiId()));
    fixture.settle();
    assertThat(fixture.rejections()).containsExactly(Rejection.BAD_SIGNATURE);

    fixture.receive(peer0, fixture.signed(of(peer0, RED, 1)));
    fixture.settle();
    assertThat(fixture.forwarded()).hasSize(1);
  }

  @Test
  void messageOfAnUnknownAuthorIsRejectedAndItsIdentityRequested() {
    ValidatedIdentity unknownPeer = TestIdentities.peer("unknownPeer", TestIdentities.ORG1);
    fixture.receive(peer0, fixture.signed(of(unknownPeer, RED, 1)));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_IDENTITY);
    assertThat(fixture.unknownAuthors).containsExactly(unknownPeer.pkiId());
  }

  @Test
  void stateInfoOfAnUnknownAuthorIsRejectedBeforeItsChannelIsLookedUp() {
    fixture.joined();
    ValidatedIdentity outsider = fixture.member("outsider", TestIdentities.ORG3);
    ValidatedIdentity unknownPeer = TestIdentities.peer("unknownPeer", TestIdentities.ORG1);
    fixture.receive(outsider, fixture.signed(ChannelMessages.info(unknownPeer, 1, 5)));
    fixture.receive(outsider, fixture.signed(ChannelMessages.info(peer0, 1, 5)));

    assertThat(fixture.rejections())
        .containsExactly(Rejection.UNKNOWN_IDENTITY, Rejection.NOT_IN_CHANNEL);
  }

  @Test
  void expiredStateInfoIsRelayedAgain() {
    SignedMessage message = fixture.signed(of(peer0, RED, 1));
    fixture.receive(peer0, message);
    fixture.advance(Duration.ofSeconds(810));
    fixture.receive(peer0, message);
    fixture.settle();

    assertThat(fixture.forwarded()).hasSize(2);
  }

  @Test
  void stateInfoInTheNameOfThisNodeIsRejected() {
    fixture.receive(peer0, fixture.signed(of(fixture.self, RED, 1)));

    assertThat(fixture.rejections()).containsExactly(Rejection.OWN_PKI_ID);
  }

  @Test
  void numberOfStateInfosIsLimited() {
    ChannelFixture small = new ChannelFixture(SmallLimits.unknown(1));
    ValidatedIdentity peer2 = small.member("peer2", TestIdentities.ORG1);
    small.receive(peer2, small.signed(of(peer2, RED, 1)));
    small.settle();
    small.receive(peer2, small.signed(of(peer2, BLUE, 1)));
    small.settle();

    assertThat(small.rejections()).containsExactly(Rejection.CHANNEL_FULL);
    assertThat(small.forwarded()).hasSize(1);
  }

  @Test
  void manyStateInfosOfOneAuthorDoNotDisplaceOthers() {
    ChannelFixture small = new ChannelFixture(SmallLimits.unknown(4));
    ValidatedIdentity peer2 = small.member("peer2", TestIdentities.ORG1);
    ValidatedIdentity peer3 = small.member("peer3", TestIdentities.ORG1);
    for (int i = 0; i < 4; i++) {
      small.receive(peer2, small.signed(of(peer2, ChannelId.of("made-up-" + i), 1)));
    }
    small.settle();
    assertThat(small.forwarded()).hasSize(2);
    assertThat(small.rejections()).containsExactly(Rejection.CHANNEL_FULL, Rejection.CHANNEL_FULL);

    small.receive(peer3, small.signed(of(peer3, RED, 1)));
    small.receive(peer2, small.signed(of(peer2, ChannelId.of("made-up-0"), 2)));
    small.settle();
    assertThat(small.forwarded()).hasSize(4);

    small.advance(Duration.ofSeconds(410));
    small.receive(peer2, small.signed(of(peer2, ChannelId.of("made-up-5"), 1)));
    small.receive(peer2, small.signed(of(peer2, ChannelId.of("made-up-6"), 1)));
    small.settle();
    assertThat(small.forwarded()).hasSize(6);
  }

  @Test
  void rulesOfTheChannelApplyAfterJoining() {
    fixture.receive(peer0, fixture.signed(of(peer0, RED, 1)));
    fixture.settle();
    fixture.state.configure(
        ChannelMessages.config(RED, 1, TestIdentities.ORG1), fixture.time.now());
    fixture.receive(peer0, fixture.signed(of(peer0, RED, 2)));
    fixture.settle();

    assertThat(fixture.state.audience(RED).orElseThrow().isEligible(peer0.pkiId())).isTrue();
    assertThat(fixture.delivered).hasSize(1);
  }

  @Test
  void stateInfoAboveTheMaximumSizeIsRejectedBeforeVerification() {
    int weight = fixture.signed(of(peer0, RED, 1)).envelope().weight();

    ChannelFixture fitting = receivedWithSizeLimit(weight);
    ChannelFixture tooSmall = receivedWithSizeLimit(weight - 1);

    assertThat(fitting.forwarded()).hasSize(1);
    assertThat(tooSmall.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
    assertThat(tooSmall.checks).isZero();
  }

  private ChannelFixture receivedWithSizeLimit(int maxBytes) {
    ChannelFixture node =
        new ChannelFixture(SmallLimits.with(limits -> limits.maxStateInfoBytes = maxBytes));
    node.receive(node.member("peer0", TestIdentities.ORG1), node.signed(of(peer0, RED, 1)));
    node.settle();
    return node;
  }

  @Test
  void stateInfoSupersededDuringVerificationIsNotRelayed() {
    SignedMessage newer = fixture.signed(of(peer0, RED, 2));
    fixture.receive(peer0, newer);
    fixture.receive(peer1, fixture.signed(of(peer0, RED, 1)));
    fixture.settle();

    assertThat(fixture.forwarded())
        .extracting(SignedMessage::envelope)
        .containsExactly(newer.envelope());
    assertThat(fixture.rejections()).containsExactly(Rejection.STALE_STATE_INFO);
  }

  @Test
  void rulesOfTheChannelApplyIfItIsJoinedDuringVerification() {
    fixture.excludedReaders.add(peer1.pkiId());
    fixture.receive(peer0, fixture.signed(of(peer0, RED, 1)));
    fixture.receive(peer1, fixture.signed(of(peer1, RED, 1)));
    fixture.state.configure(
        ChannelMessages.config(RED, 1, TestIdentities.ORG1), fixture.time.now());
    fixture.settle();

    ChannelAudience red = fixture.state.audience(RED).orElseThrow();
    assertThat(red.isEligible(peer0.pkiId())).isTrue();
    assertThat(red.isEligible(peer1.pkiId())).isFalse();
    assertThat(fixture.rejections()).containsExactly(Rejection.READERS_RULE_NOT_MET);
  }

  private static StateInfo of(ValidatedIdentity author, ChannelId channel, long sequence) {
    return info(author, channel, sequence, 5, false);
  }
}
