// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a new ledger height is published before the publish interval has passed. */
final class StateInfoPublisherTest {

  private static final Duration REST = Duration.ofMillis(410);

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);
  private final ValidatedIdentity secondPeerOfOrg2 =
      fixture.member("secondPeerOfOrg2", TestIdentities.ORG2);

  StateInfoPublisherTest() {
    fixture.joined();
    fixture.advance(Duration.ofSeconds(2));
  }

  @Test
  void newHeightIsPublishedEarlyWhenItStopsGrowing() {
    grow(5);
    assertThat(heightsAfter(Duration.ofMillis(99))).containsExactly(1L);
    assertThat(heightsAfter(REST)).containsExactly(1L, 5L);
  }

  @Test
  void growingHeightIsNotPublishedEarly() {
    for (long height = 2; height <= 11; height++) {
      grow(height);
      fixture.advance(Duration.ofMillis(90));
    }
    assertThat(fixture.publishedHeights()).containsExactly(1L);
    assertThat(heightsAfter(REST)).containsExactly(1L, 11L);
  }

  @Test
  void heightIsNotPublishedEarlyIfTwoPeersOfTheOrganizationStatedIt() {
    grow(5);
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer1, 1, 6);
    assertThat(heightsAfter(REST)).containsExactly(1L);

    assertThat(heightsAfter(Duration.ofSeconds(4))).containsExactly(1L, 5L);
  }

  @Test
  void repeatedStateInfosOfOnePeerCountOnce() {
    grow(5);
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer0, 2, 6);
    assertThat(heightsAfter(REST)).containsExactly(1L, 5L);
  }

  @Test
  void lowerHeightsAndOtherOrganizationsDoNotCount() {
    grow(5);
    fixture.receiveStateInfo(peer0, 1, 4);
    fixture.receiveStateInfo(peer1, 1, 4);
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.receiveStateInfo(secondPeerOfOrg2, 1, 5);
    assertThat(heightsAfter(REST)).containsExactly(1L, 5L);
  }

  @Test
  void stateInfosFromBeforeTheLastBlockDoNotCount() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer1, 1, 5);
    grow(5);
    assertThat(heightsAfter(REST)).containsExactly(1L, 5L);
  }

  @Test
  void statementsOfThePreviousHeightDoNotCount() {
    grow(5);
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer1, 1, 5);
    grow(6);
    assertThat(heightsAfter(REST)).containsExactly(1L, 6L);
  }

  @Test
  void heightIsPublishedEarlyAtMostOncePerSecond() {
    grow(5);
    fixture.advance(REST);
    grow(6);
    assertThat(heightsAfter(REST)).containsExactly(1L, 5L);

    assertThat(heightsAfter(Duration.ofSeconds(1).minus(REST))).containsExactly(1L, 5L, 6L);
  }

  @Test
  void heightsAreUnsigned() {
    grow(-2);
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.receiveStateInfo(peer1, 1, 5);
    assertThat(heightsAfter(REST)).containsExactly(1L, -2L);
  }

  @Test
  void invalidSettingsAreRejectedByName() {
    Duration second = Duration.ofSeconds(1);
    assertThatThrownBy(() -> new AnnouncementSettings(second, Duration.ofMillis(1), second, 2))
        .hasMessageContaining("maxDelay");
    assertThatThrownBy(() -> new AnnouncementSettings(Duration.ZERO, second, second, 2))
        .hasMessageContaining("minDelay");
    assertThatThrownBy(() -> new AnnouncementSettings(second, second, Duration.ZERO, 2))
        .hasMessageContaining("gap");
    assertThatThrownBy(() -> new AnnouncementSettings(second, second, second, 0))
        .hasMessageContaining("redundancy");
  }

  private void grow(long height) {
    fixture.updateLedgerHeight(height);
  }

  private List<Long> heightsAfter(Duration duration) {
    fixture.advance(duration);
    return fixture.publishedHeights();
  }
}
