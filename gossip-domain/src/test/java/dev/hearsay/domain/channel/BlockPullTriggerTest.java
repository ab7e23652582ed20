// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A StateInfo with a greater height starts a pull of blocks. */
final class BlockPullTriggerTest {

  private static final Duration SOON = Duration.ofMillis(900);

  private final ChannelFixture fixture = new ChannelFixture().joined();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);

  @Test
  void greaterHeightOfAPeerOfTheOwnOrganizationStartsAPull() {
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(SOON);

    assertThat(askedForBlocks()).contains(peer0.pkiId());
  }

  @Test
  void heightThatTheLedgerHasReachedStartsNoPull() {
    fixture.updateLedgerHeight(5);
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(SOON);

    assertThat(askedForBlocks()).isEmpty();
  }

  @Test
  void initialHeightOfOneStartsNoPull() {
    fixture.receiveStateInfo(peer0, 1, 1);
    fixture.advance(SOON);

    assertThat(askedForBlocks()).isEmpty();
  }

  @Test
  void heightOfAnotherOrganizationStartsNoPull() {
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.advance(SOON);

    assertThat(askedForBlocks()).isEmpty();
  }

  @Test
  void blocksThatOnlyAnotherOrganizationHasAreRequestedByRange() {
    fixture.receiveStateInfo(peerOfOrg2, 1, 1_000);
    fixture.advance(SOON);

    assertThat(askedFor(Content.RemoteStateRequest.class)).containsExactly(peerOfOrg2.pkiId());
  }

  @Test
  void noBlocksArePulledAfterLeaving() {
    fixture.state.leave(ChannelFixture.CHANNEL, fixture.time.now());
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(Duration.ofSeconds(10));

    assertThat(askedForBlocks()).isEmpty();
  }

  @Test
  void onlyPeersOfTheOwnOrganizationThatHaveNotLeftAreAskedForBlocks() {
    ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
    fixture.receiveStateInfo(peerOfOrg2, 1, 5);
    fixture.receive(
        peer1, fixture.signed(ChannelMessages.info(peer1, ChannelFixture.CHANNEL, 1, 9, true)));
    fixture.receiveStateInfo(peer0, 1, 5);
    fixture.advance(Duration.ofSeconds(10));

    assertThat(askedForBlocks()).isNotEmpty().containsOnly(peer0.pkiId());
  }

  private List<PkiId> askedForBlocks() {
    return askedFor(Content.GossipHello.class);
  }

  private List<PkiId> askedFor(Class<? extends Content> request) {
    return fixture.sent.stream()
        .filter(each -> request.isInstance(each.message().content()))
        .map(ChannelFixture.Sent::to)
        .toList();
  }
}
