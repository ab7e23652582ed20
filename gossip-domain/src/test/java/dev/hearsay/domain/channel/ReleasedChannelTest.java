// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.config;
import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A channel is released some time after it was left. */
final class ReleasedChannelTest {

  private static final Duration FAREWELL = ChannelSettings.defaults().farewellTime();

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  ReleasedChannelTest() {
    fixture.joined();
    fixture.receiveStateInfo(peer0, 1, 5);
    leave();
  }

  @Test
  void channelIsReleasedWhenOthersHadTimeToLearnThatThisNodeLeft() {
    fixture.advance(FAREWELL.minusSeconds(1));
    assertThat(fixture.released).isEmpty();

    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.released).containsExactly(CHANNEL);
    assertThat(fixture.isEligible(peer0)).isFalse();
  }

  @Test
  void channelThatWasJoinedAgainIsNotReleased() {
    fixture.configureBothOrgs(1);
    fixture.advance(FAREWELL.multipliedBy(2));

    assertThat(fixture.released).isEmpty();
    assertThat(fixture.view().left()).isFalse();
  }

  @Test
  void releasedChannelSendsNoRequests() {
    fixture.advance(FAREWELL);
    fixture.sent.clear();
    fixture.member("peer1", TestIdentities.ORG1);
    fixture.advance(Duration.ofMinutes(1));

    assertThat(fixture.sent).isEmpty();
  }

  @Test
  void releasedChannelAnswersWithItsLastStateInfoOnly() {
    fixture.advance(FAREWELL);
    fixture.receive(
        peer0,
        ChannelMessages.inChannel(
            new Content.StateInfoPullRequest(ChannelMac.of(peer0.pkiId(), CHANNEL))));

    List<Envelope> told = fixture.lastSnapshot();
    assertThat(told).containsExactly(fixture.gossiped.getLast().message().envelope());
    assertThat(fixture.published().getLast().properties().leftChannel()).isTrue();
  }

  @Test
  void stateInfosOfAReleasedChannelAreRelayedLikeThoseOfAnUnjoinedChannel() {
    fixture.advance(FAREWELL);
    fixture.excludedReaders.add(peer0.pkiId());
    fixture.gossiped.clear();
    fixture.receiveStateInfo(peer0, 2, 6);
    fixture.receive(peerOfOrg2, fixture.signed(info(peerOfOrg2, 2, 6)));
    fixture.settle();

    assertThat(fixture.gossiped)
        .extracting(ChannelFixture.Gossiped::from)
        .containsExactly(peer0.pkiId());
    assertThat(fixture.isEligible(peer0)).isFalse();
    assertThat(fixture.rejections()).containsExactly(Rejection.UNKNOWN_CHANNEL);
  }

  @Test
  void formerOrganizationsOfAReleasedChannelAreTheAudienceOfTheLocalStateInfoOnly() {
    assertThat(fixture.state.audience(info(peer0, 2, 6))).isPresent();

    fixture.advance(FAREWELL);

    assertThat(fixture.state.audience(info(peer0, 2, 6))).isEmpty();
    assertThat(fixture.state.audience(info(fixture.self, 2, 6))).isPresent();
  }

  @Test
  void stateInfoInVerificationIsNotStoredAfterTheRelease() {
    fixture.advance(FAREWELL.minusMillis(20));
    fixture.checkDuration = Duration.ofMillis(50);
    fixture.receiveStateInfo(peer0, 2, 6);
    fixture.advance(Duration.ofSeconds(1));

    assertThat(fixture.isEligible(peer0)).isFalse();
    assertThat(fixture.rejections()).containsExactly(Rejection.CHANNEL_LEFT);
  }

  @Test
  void channelThatWasLeftCanBeJoinedWithAnOlderConfiguration() {
    fixture.configureBothOrgs(7);
    leave();

    assertThat(fixture.state.validate(config(1, TestIdentities.ORG1))).isEmpty();
    fixture.state.configure(config(1, TestIdentities.ORG1), fixture.time.now());

    assertThat(fixture.view().left()).isFalse();
  }

  @Test
  void releasedChannelsDoNotCountTowardsTheLimit() {
    int max = ChannelLimits.defaults().maxChannels();
    for (int i = 1; i < max; i++) {
      fixture.state.configure(named(i), fixture.time.now());
    }
    assertThat(fixture.state.validate(named(max)))
        .as("limit reached until the first channel is released")
        .isPresent();

    fixture.advance(FAREWELL);
    assertThat(fixture.state.validate(named(max))).isEmpty();
    fixture.state.configure(named(max), fixture.time.now());

    assertThat(fixture.state.view(CHANNEL)).isEmpty();
    assertThat(fixture.state.views()).hasSize(max);
  }

  private static ChannelConfig named(int number) {
    return config(ChannelId.of("channel-" + number), 1, TestIdentities.ORG1);
  }

  @Test
  void releasedChannelCanBeJoinedAgain() {
    fixture.advance(FAREWELL);
    fixture.configureBothOrgs(1);
    fixture.receiveStateInfo(peer0, 2, 6);

    assertThat(fixture.peers()).containsExactly(peer0.pkiId());
    assertThat(fixture.published().getLast().properties().leftChannel()).isFalse();
    assertThat(fixture.gossiped.getLast().from()).isNotEqualTo(PkiId.NONE);
  }

  private void leave() {
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.settle();
  }
}
