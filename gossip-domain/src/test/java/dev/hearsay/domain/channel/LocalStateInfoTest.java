// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LocalStateInfoTest {

  private static final Duration TICK = Duration.ofSeconds(4);
  private static final Duration INTRODUCTION = AnnouncementSettings.defaults().gap();
  private static final Content.Chaincode CHAINCODE =
      new Content.Chaincode("asset", "1.0", Bytes.EMPTY);

  private final ChannelFixture fixture = new ChannelFixture();
  private final ChannelSession session =
      new ChannelSession(fixture.node, ChannelFixture.CHANNEL, 1, () -> {});

  @Test
  void onlyANewValueCountsAsAChange() {
    Now now = fixture.time.now();
    LocalStateInfo local = local();

    assertThat(local.ledgerHeight(1, now)).isFalse();
    assertThat(local.chaincodes(List.of(), now)).isFalse();
    assertThat(local.hide(false, now)).isFalse();
    assertThat(local.raiseIncarnation(new PeerTime(0, 0), now)).isFalse();
    assertThat(session.version()).isZero();
    assertThat(local.chaincodes(List.of(CHAINCODE), now)).isTrue();
  }

  @Test
  void signingChangesTheVersionButPublishesNothing() {
    LocalStateInfo local = local();
    assertThat(local.isLatestUnpublished()).isFalse();

    local.sign(now -> {}, detail -> {});
    fixture.settle();

    assertThat(session.version()).isOne();
    assertThat(local.wasPublished()).isFalse();
  }

  @Test
  void stateInfoIsSignedAtJoiningButNotPublishedWithoutMembers() {
    fixture.joined();
    fixture.advance(TICK);

    assertThat(fixture.view().ownStateInfo()).isPresent();
    assertThat(fixture.view().ledgerHeight()).isEqualTo(1);
    assertThat(fixture.gossiped).isEmpty();
    assertThat(fixture.signatures).isEqualTo(1);
  }

  @Test
  void stateInfoIsPublishedAtJoiningIfThereAreMembers() {
    joinWithAMember();

    assertThat(fixture.publishedHeights()).containsExactly(1L);
    var message = fixture.gossiped.getFirst().message().message();
    assertThat(message.tag()).isEqualTo(Tag.CHAN_OR_ORG);
    assertThat(message.channel().isNone()).isTrue();
    StateInfo info = fixture.published().getFirst();
    assertThat(info.pkiId()).isEqualTo(fixture.self.pkiId());
    assertThat(info.channelMac())
        .isEqualTo(ChannelMac.of(fixture.self.pkiId(), ChannelFixture.CHANNEL));
    assertThat(info.properties()).isEqualTo(new Content.Properties(1, false, List.of()));
  }

  @Test
  void firstPublicationWaitsUntilANewMemberCanKnowTheIdentity() {
    fixture.joined();
    fixture.member("peer0", TestIdentities.ORG1);
    fixture.advance(INTRODUCTION.minusMillis(1));
    assertThat(fixture.publishedHeights()).isEmpty();

    fixture.advance(Duration.ofMillis(1));
    assertThat(fixture.publishedHeights()).containsExactly(1L);

    fixture.member("peer1", TestIdentities.ORG1);
    fixture.advance(TICK);
    assertThat(fixture.publishedHeights()).containsExactly(1L);
  }

  @Test
  void chaincodesArePublishedAtOnce() {
    joinWithAMember();
    assertThat(
            fixture.state.updateChaincodes(
                ChannelFixture.CHANNEL, List.of(CHAINCODE), fixture.time.now()))
        .isTrue();
    fixture.settle();

    assertThat(fixture.published().getLast().properties().chaincodes()).containsExactly(CHAINCODE);
  }

  @Test
  void growingHeightIsPublishedAtTheNextInterval() {
    joinWithAMember();
    for (long height = 2; height <= 40; height++) {
      grow(height);
      fixture.advance(Duration.ofMillis(99));
    }
    assertThat(fixture.publishedHeights()).containsExactly(1L);
    grow(41);
    fixture.advance(Duration.ofMillis(99));
    grow(42);
    fixture.advance(Duration.ofMillis(99));

    assertThat(fixture.publishedHeights()).hasSize(2);
    assertThat(fixture.events(GossipEvent.LedgerHeight.class)).hasSize(41);
  }

  @Test
  void unchangedHeightIsNotPublishedAgain() {
    joinWithAMember();
    grow(5);
    fixture.advance(TICK);
    grow(5);
    fixture.advance(TICK);

    assertThat(fixture.publishedHeights()).containsExactly(1L, 5L);
    assertThat(fixture.events(GossipEvent.LedgerHeight.class)).hasSize(1);
  }

  @Test
  void changeDuringSigningIsPublishedAtTheNextInterval() {
    joinWithAMember();
    update(List.of(CHAINCODE));
    grow(9);
    fixture.settle();
    assertThat(fixture.publishedHeights()).containsExactly(1L, 1L);

    fixture.advance(TICK);
    assertThat(fixture.publishedHeights()).containsExactly(1L, 1L, 9L);
  }

  @Test
  void chaincodeChangeDuringSigningIsPublishedAtOnce() {
    joinWithAMember();
    update(List.of(CHAINCODE));
    update(List.of());
    fixture.settle();

    assertThat(fixture.published()).hasSize(3);
    assertThat(fixture.published().getLast().properties().chaincodes()).isEmpty();
  }

  @Test
  void failedSigningIsRepeatedAtTheNextInterval() {
    fixture.member("peer0", TestIdentities.ORG1);
    fixture.keyIsBroken = true;
    fixture.joined();
    assertThat(fixture.gossiped).isEmpty();
    assertThat(fixture.events(GossipEvent.SigningFailed.class)).hasSize(1);

    fixture.keyIsBroken = false;
    fixture.advance(TICK);
    assertThat(fixture.publishedHeights()).containsExactly(1L);
    assertThat(fixture.view().ownStateInfo()).isPresent();
  }

  @Test
  void changeIsNotPublishedWithoutMembers() {
    var peer0 = fixture.member("peer0", TestIdentities.ORG1);
    fixture.joined();
    fixture.markDead(peer0);
    grow(7);
    fixture.advance(TICK.multipliedBy(3));
    assertThat(fixture.publishedHeights()).containsExactly(1L);

    fixture.member("peer1", TestIdentities.ORG1);
    fixture.advance(TICK);
    assertThat(fixture.publishedHeights()).containsExactly(1L, 7L);
  }

  @Test
  void sequenceGrowsEvenIfTheClockIsSetBack() {
    joinWithAMember();
    fixture.time.jumpWall(Duration.ofHours(-1));
    update(List.of(CHAINCODE));
    fixture.settle();

    StateInfo first = fixture.published().getFirst();
    StateInfo second = fixture.published().getLast();
    assertThat(second.time().incarnation()).isEqualTo(first.time().incarnation());
    assertThat(second.time().sequence()).isEqualTo(first.time().sequence() + 1);
  }

  @Test
  void viewShowsTheNewHeightBeforeItsStateInfoIsSigned() {
    fixture.joined();
    grow(8);
    assertThat(fixture.view().ledgerHeight()).isEqualTo(8);
    StateInfo signed = (StateInfo) fixture.view().ownStateInfo().orElseThrow().content();
    assertThat(signed.properties().ledgerHeight()).isEqualTo(1);
  }

  @Test
  void heightZeroIsPublishedAsOne() {
    joinWithAMember();
    grow(0);
    fixture.advance(TICK);

    assertThat(fixture.publishedHeights()).containsExactly(1L);
  }

  private void grow(long height) {
    assertThat(fixture.updateLedgerHeight(height)).isTrue();
  }

  private void update(List<Content.Chaincode> chaincodes) {
    fixture.state.updateChaincodes(ChannelFixture.CHANNEL, chaincodes, fixture.time.now());
  }

  private LocalStateInfo local() {
    return new LocalStateInfo(session, 0, fixture.time.now());
  }

  private void joinWithAMember() {
    fixture.member("peer0", TestIdentities.ORG1);
    fixture.joined();
  }
}
