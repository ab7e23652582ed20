// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.ChannelMessages.config;
import static dev.hearsay.domain.channel.ChannelMessages.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a channel is joined, reconfigured, left and joined again. */
final class ChannelStateTest {

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  // ---- configuring

  @Test
  void acceptedConfigurationIsReported() {
    fixture.joined();

    assertThat(fixture.events(GossipEvent.ChannelConfigured.class))
        .containsExactly(new GossipEvent.ChannelConfigured(CHANNEL, 1));
    assertThat(fixture.view().config())
        .isEqualTo(config(1, TestIdentities.ORG1, TestIdentities.ORG2));
  }

  @Test
  void configurationWithALowerSequenceIsRejected() {
    configure(config(5, TestIdentities.ORG1, TestIdentities.ORG2));
    configure(config(4, TestIdentities.ORG1));
    assertThat(fixture.view().config().sequence()).isEqualTo(5);
    assertThat(fixture.state.validate(config(4, TestIdentities.ORG1))).isPresent();
    assertThat(fixture.events(GossipEvent.ChannelConfigRefused.class))
        .extracting(GossipEvent.ChannelConfigRefused::detail)
        .containsExactly("its sequence is lower than 5, the current sequence");

    configure(config(5, TestIdentities.ORG1));
    assertThat(fixture.view().config().applicationOrgs()).hasSize(1);
    configure(config(6, TestIdentities.ORG1, TestIdentities.ORG2));
    configure(config(-1, TestIdentities.ORG1));
    assertThat(fixture.view().config().sequence()).isEqualTo(-1);
    assertThat(fixture.state.validate(config(7, TestIdentities.ORG1))).isPresent();
  }

  @Test
  void invalidConfigurationIsRejectedWithAReason() {
    assertThat(fixture.state.validate(config(1)).orElseThrow()).contains("no application org");
    assertThat(fixture.state.validateMembership(config(1, TestIdentities.ORG2)).orElseThrow())
        .contains("Org1");
    assertThat(
            fixture
                .state
                .validate(config(ChannelId.of("Bad Name"), 1, TestIdentities.ORG1))
                .orElseThrow())
        .contains("Bad Name");
    configure(config(1));
    assertThat(fixture.state.view(CHANNEL)).isEmpty();
  }

  @Test
  void numberOfJoinedChannelsIsLimited() {
    ChannelFixture small = new ChannelFixture(SmallLimits.channels(1)).joined();
    assertThat(small.state.validate(config(ChannelId.of("second"), 1, TestIdentities.ORG1)))
        .isPresent();
    assertThat(small.state.validate(config(2, TestIdentities.ORG1))).isEmpty();
  }

  @Test
  void channelsAreListedByName() {
    fixture.joined();
    configure(config(ChannelId.of("another"), 1, TestIdentities.ORG1));

    assertThat(fixture.state.views())
        .extracting(ChannelView::channel)
        .containsExactly(ChannelId.of("another"), CHANNEL);
  }

  // ---- reconfiguring

  @Test
  void stateInfosOfARemovedOrganizationAreRemovedAtOnce() {
    fixture.joined();
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.state.configure(config(2, TestIdentities.ORG1), fixture.time.now());

    assertThat(fixture.isEligible(peerOfOrg2)).isFalse();
    assertThat(fixture.isEligible(peer0)).isTrue();
    fixture.receiveStateInfo(peerOfOrg2, 2, 6);
    assertThat(fixture.rejections()).containsExactly(Rejection.NOT_IN_CHANNEL);
  }

  @Test
  void otherStateInfosAreVerifiedAgainAndRemovedIfTheyFail() {
    fixture.joined();
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.configureBothOrgs(2);
    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();
    fixture.settle();

    assertThat(fixture.isEligible(peerOfOrg2)).isFalse();
    assertThat(fixture.isEligible(peer0)).isTrue();
    assertThat(fixture.rejections()).containsExactly(Rejection.READERS_RULE_NOT_MET);
    assertThat(fixture.peers()).containsExactly(peer0.pkiId());
  }

  @Test
  void stateInfoThatIsReplacedDuringRevalidationStays() {
    fixture.joined();
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.checkDuration = Duration.ofMillis(50);
    fixture.configureBothOrgs(2);
    fixture.excludedReaders.clear();
    fixture.checkDuration = ChannelFixture.CRYPTO;
    fixture.receiveStateInfo(peerOfOrg2, 2, 6);
    fixture.advance(Duration.ofSeconds(1));

    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();
  }

  @Test
  void revalidationIsRepeatedAfterAnOverload() {
    fixture.joined();
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.overloaded = true;
    fixture.configureBothOrgs(2);
    fixture.settle();
    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();

    fixture.overloaded = false;
    fixture.advance(Duration.ofSeconds(4));
    assertThat(fixture.isEligible(peerOfOrg2)).isFalse();
  }

  @Test
  void revalidationResultOfAnOlderConfigurationIsIgnored() {
    fixture.joined();
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.excludedReaders.add(peerOfOrg2.pkiId());
    fixture.checkDuration = Duration.ofMillis(50);
    fixture.configureBothOrgs(2);
    fixture.excludedReaders.clear();
    fixture.configureBothOrgs(3);
    fixture.advance(Duration.ofSeconds(1));

    assertThat(fixture.isEligible(peerOfOrg2)).isTrue();
    assertThat(fixture.rejections()).isEmpty();
  }

  @Test
  void stateInfoInVerificationIsCheckedAgainstTheNewOrganizations() {
    fixture.joined();
    fixture.receive(peerOfOrg2, fixture.signed(info(peerOfOrg2, 1, 5)));
    fixture.state.configure(config(2, TestIdentities.ORG1), fixture.time.now());
    fixture.settle();

    assertThat(fixture.isEligible(peerOfOrg2)).isFalse();
    assertThat(fixture.rejections()).containsExactly(Rejection.NOT_IN_CHANNEL);
  }

  // ---- leaving

  @Test
  void leavingPublishesAStateInfoAndRemovesAllPeers() {
    fixture.joined();
    fixture.receiveStateInfo(peer0, 1, 5);
    leave();

    StateInfo last = fixture.published().getLast();
    assertThat(last.properties().leftChannel()).isTrue();
    assertThat(fixture.view().left()).isTrue();
    assertThat(fixture.view().peers()).isEmpty();
    assertThat(fixture.events(GossipEvent.ChannelLeft.class)).hasSize(1);
  }

  @Test
  void heightOfAFreshLedgerIsReported() {
    fixture.joined();

    fixture.updateLedgerHeight(1);

    assertThat(fixture.events(GossipEvent.LedgerHeight.class))
        .containsExactly(new GossipEvent.LedgerHeight(CHANNEL, 1));
  }

  @Test
  void heightAndChaincodesAreFixedAfterLeaving() {
    fixture.joined();
    fixture.updateLedgerHeight(7);
    leave();

    assertThat(fixture.published().getLast().properties().ledgerHeight()).isEqualTo(7);
    assertThat(fixture.updateLedgerHeight(8)).isFalse();
    assertThat(fixture.state.updateChaincodes(CHANNEL, List.of(), fixture.time.now())).isFalse();
  }

  @Test
  void stateInfosAreStillAcceptedAndForwardedAfterLeaving() {
    fixture.joined();
    leave();
    fixture.receiveStateInfo(peer0, 1, 5);

    assertThat(fixture.isEligible(peer0)).isTrue();
    assertThat(fixture.forwarded()).hasSize(1);
  }

  @Test
  void leavingTwiceOrWithoutJoiningHasNoEffect() {
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.joined();
    leave();
    leave();

    assertThat(fixture.events(GossipEvent.ChannelLeft.class)).hasSize(1);
  }

  @Test
  void rejoiningStartsWithAGreaterIncarnationAndNoStateInfos() {
    fixture.joined();
    fixture.updateLedgerHeight(7);
    fixture.receiveStateInfo(peer0, 1, 5);
    leave();
    StateInfo last = fixture.published().getLast();
    fixture.time.jumpWall(Duration.ofHours(-2));
    configure(config(1, TestIdentities.ORG1, TestIdentities.ORG2));

    StateInfo fresh = fixture.published().getLast();
    assertThat(fresh.time().isAfter(last.time())).isTrue();
    assertThat(fresh.time().incarnation()).isEqualTo(last.time().incarnation() + 1);
    assertThat(fresh.properties().leftChannel()).isFalse();
    assertThat(fresh.properties().ledgerHeight()).isEqualTo(1);
    assertThat(fixture.view().left()).isFalse();
    assertThat(fixture.isEligible(peer0)).isFalse();
    fixture.receiveStateInfo(peer0, 2, 5);
    assertThat(fixture.peers()).containsExactly(peer0.pkiId());
  }

  @Test
  void incarnationAfterRejoiningIsTheTimeOfTheJoin() {
    fixture.joined();
    leave();
    long earlier = fixture.published().getLast().time().incarnation();
    fixture.advance(Duration.ofSeconds(1));
    long moment = fixture.time.now().wallNanos();
    configure(config(1, TestIdentities.ORG1, TestIdentities.ORG2));

    assertThat(fixture.published().getLast().time().incarnation())
        .isEqualTo(moment)
        .isGreaterThan(earlier);
  }

  @Test
  void stateInfoSignedBeforeRejoiningIsNotPublished() {
    fixture.joined();
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.configureBothOrgs(1);
    fixture.settle();

    assertThat(fixture.published()).noneMatch(info -> info.properties().leftChannel());
    assertThat(fixture.published()).hasSize(2);
  }

  @Test
  void timersFromBeforeRejoiningAreIgnored() {
    fixture.joined();
    leave();
    configure(config(1, TestIdentities.ORG1, TestIdentities.ORG2));
    fixture.sent.clear();
    fixture.advance(Duration.ofSeconds(8));

    assertThat(fixture.askedPeers()).hasSize(4);
  }

  // ---- stopping

  @Test
  void viewsStayAndMessagesAreIgnoredAfterStop() {
    fixture.joined();
    fixture.receiveStateInfo(peer0, 1, 5);
    List<ChannelView> before = fixture.state.views();
    fixture.state.stop(fixture.time.now());
    int pending = fixture.time.pending();
    fixture.receiveStateInfo(peer0, 2, 6);
    fixture.advance(Duration.ofSeconds(60));

    assertThat(fixture.state.views()).isSameAs(before);
    assertThat(fixture.time.pending()).isZero();
    assertThat(pending).isPositive();
    assertThat(fixture.state.validate(config(9, TestIdentities.ORG1)).orElseThrow())
        .contains("stopped");
    assertThat(fixture.updateLedgerHeight(9)).isFalse();
  }

  private void configure(ChannelConfig config) {
    fixture.state.configure(config, fixture.time.now());
    fixture.settle();
  }

  private void leave() {
    fixture.state.leave(CHANNEL, fixture.time.now());
    fixture.settle();
  }
}
