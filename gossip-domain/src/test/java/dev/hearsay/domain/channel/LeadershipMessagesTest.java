// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.inChannel;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LeadershipMessagesTest {

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  LeadershipMessagesTest() {
    fixture.settle();
    fixture.gossiped.clear();
  }

  @Test
  void leadershipMessageOfTheOwnOrganizationIsDeliveredAndNotForwarded() {
    SignedMessage message = declaration(peer0, 1);
    receive(peer1, message);

    assertThat(fixture.delivered)
        .containsExactly(new ChannelFixture.Delivered(message.content(), peer1.pkiId()));
    assertThat(fixture.gossiped).isEmpty();
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void staleLeadershipMessageIsRejectedBeforeItsSignatureIsVerified() {
    receive(peer0, declaration(peer0, 2));
    receive(peer0, declaration(peer0, 2));
    receive(peer0, declaration(peer0, 1));

    assertThat(fixture.rejections())
        .containsExactly(Rejection.STALE_LEADERSHIP, Rejection.STALE_LEADERSHIP);
    assertThat(fixture.checks).isEqualTo(1);
  }

  @Test
  void senderAndAuthorMustBelongToTheOwnOrganization() {
    receive(peerOfOrg2, declaration(peer0, 1));
    receive(peer0, declaration(peerOfOrg2, 1));

    assertThat(fixture.rejections())
        .containsExactly(Rejection.NOT_OWN_ORGANIZATION, Rejection.NOT_OWN_ORGANIZATION);
    assertThat(fixture.delivered).isEmpty();
  }

  @Test
  void messageOfAnUnknownAuthorIsRejectedAndItsIdentityRequested() {
    ValidatedIdentity unknownPeer = TestIdentities.peer("unknownPeer", TestIdentities.ORG1);
    receive(peer0, declaration(unknownPeer, 1));

    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_IDENTITY);
    assertThat(fixture.unknownAuthors).containsExactly(unknownPeer.pkiId());
  }

  @Test
  void forgedMessageDoesNotSupersedeTheGenuineOne() {
    SignedMessage genuine = declaration(peer0, 1);
    receive(peer1, fixture.signed(genuine.message(), peer1.pkiId()));
    receive(peer0, genuine);

    assertThat(fixture.rejections()).containsExactly(Rejection.BAD_SIGNATURE);
    assertThat(fixture.delivered).hasSize(1);
  }

  @Test
  void olderMessageIsAcceptedWhenTheNewerOneHasExpired() {
    receive(peer0, declaration(peer0, 2));
    fixture.advance(Duration.ofSeconds(210));
    receive(peer0, declaration(peer0, 1));

    assertThat(fixture.delivered).hasSize(2);
  }

  @Test
  void oversizedMessageIsRejectedBeforeItsSignatureIsVerified() {
    SignedMessage valid = declaration(peer0, 1);
    Bytes signature = Bytes.wrap(new byte[ChannelLimits.defaults().maxStateInfoBytes()]);

    receive(
        peer0,
        new SignedMessage(Envelope.signed(valid.envelope().payload(), signature), valid.message()));

    assertThat(fixture.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
    assertThat(fixture.checks).isZero();
  }

  @Test
  void messageSupersededDuringVerificationIsNotDelivered() {
    fixture.receive(peer0, declaration(peer0, 2));
    receive(peer0, declaration(peer0, 1));

    assertThat(fixture.rejections()).containsExactly(Rejection.STALE_LEADERSHIP);
    assertThat(fixture.delivered).hasSize(1);
  }

  @Test
  void leadershipMessageIsRejectedAfterLeaving() {
    fixture.state.leave(CHANNEL, fixture.time.now());
    receive(peer0, declaration(peer0, 1));

    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  private SignedMessage declaration(ValidatedIdentity author, long sequence) {
    return fixture.signed(
        inChannel(new LeadershipMessage(author.pkiId(), new PeerTime(1, sequence), true)),
        author.pkiId());
  }

  private void receive(ValidatedIdentity from, SignedMessage message) {
    fixture.receive(from, message);
    fixture.settle();
  }
}
