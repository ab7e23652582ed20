// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.inChannel;
import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Verifications that end after the channel was left or joined again. */
final class LateVerificationsTest {

  private static final Duration SLOW = Duration.ofMillis(50);

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  LateVerificationsTest() {
    fixture.joined();
    fixture.checkDuration = SLOW;
  }

  @Test
  void stateInfoVerifiedBeforeRejoiningIsNotStored() {
    fixture.receive(peer0, fixture.signed(info(peer0, 1, 5)));
    leave();
    joinAgain();
    fixture.advance(SLOW);

    assertThat(fixture.isEligible(peer0)).isFalse();
    assertThat(fixture.forwarded()).isEmpty();
    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  @Test
  void sameStateInfoIsStoredWhenItIsVerifiedAfterRejoining() {
    SignedMessage message = fixture.signed(info(peer0, 1, 5));
    fixture.receive(peer0, message);
    leave();
    joinAgain();
    fixture.receive(peer0, message);
    fixture.advance(SLOW);

    assertThat(fixture.isEligible(peer0)).isTrue();
  }

  @Test
  void leadershipMessageVerifiedBeforeRejoiningIsNotDelivered() {
    fixture.receive(peer0, declaration());
    leave();
    joinAgain();
    fixture.advance(SLOW);

    assertThat(fixture.delivered).isEmpty();
    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  @Test
  void leadershipMessageIsNotDeliveredIfTheChannelWasLeftMeanwhile() {
    fixture.receive(peer0, declaration());
    leave();
    fixture.advance(SLOW);

    assertThat(fixture.delivered).isEmpty();
    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  @Test
  void failedRevalidationFromBeforeRejoiningRemovesNoStateInfo() {
    SignedMessage message = fixture.signed(info(peerOfOrg2, 1, 5));
    fixture.receive(peerOfOrg2, message);
    fixture.advance(SLOW);
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.configureBothOrgs(2);
    fixture.excludedReaders.clear();
    leave();
    joinAgain();
    fixture.checkDuration = ChannelFixture.CRYPTO;
    fixture.receive(peerOfOrg2, message);
    fixture.settle();
    fixture.configureBothOrgs(3);
    fixture.advance(SLOW);

    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();
    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  private void leave() {
    fixture.state.leave(CHANNEL, fixture.time.now());
  }

  private void joinAgain() {
    fixture.configureBothOrgs(2);
  }

  private SignedMessage declaration() {
    return fixture.signed(
        inChannel(new LeadershipMessage(peer0.pkiId(), new PeerTime(1, 1), true)), peer0.pkiId());
  }
}
