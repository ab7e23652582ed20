// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.extension.ChannelPartPeers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which peers of a channel are listed. */
final class ChannelPeersTest {

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer0 = fixture.member("peer0", TestIdentities.ORG1);
  private final ValidatedIdentity peer1 = fixture.member("peer1", TestIdentities.ORG1);
  private final ValidatedIdentity peerOfOrg2 = fixture.member("peerOfOrg2", TestIdentities.ORG2);
  private final StateInfoStore store =
      new StateInfoStore(
          fixture.node.limits(),
          TestIdentities.ORG1,
          new IgnoredMacs(),
          new StateInfoBudget(fixture.node),
          new Rejections(fixture.events),
          () -> {});
  private final ChannelPeers list = new ChannelPeers(fixture.node, store, Clearance.ALL);
  private final ChannelPartPeers parts =
      new ChannelPartPeers(
          new ChannelSession(fixture.node, ChannelFixture.CHANNEL, 1, () -> {}), list);

  ChannelPeersTest() {
    state(peer0, 1, 5);
    state(peerOfOrg2, 1, 9);
  }

  @Test
  void newAndChangedStateInfosAreListedAtOnce() {
    assertThat(listed()).containsExactly(peer0.pkiId(), peerOfOrg2.pkiId());

    state(peer0, 2, 7);
    state(peer1, 1, 6);

    assertThat(listed()).containsExactly(peer0.pkiId(), peer1.pkiId(), peerOfOrg2.pkiId());
    assertThat(list.peers().getFirst().properties().ledgerHeight()).isEqualTo(7);
  }

  @Test
  void newHeightDoesNotChangeWhoTakesPart() {
    List<Reachable> before = list.ofOwnOrg();

    state(peer0, 2, 6);

    assertThat(list.ofOwnOrg()).isSameAs(before);
  }

  @Test
  void peerWithoutStateInfoOrThatLeftIsNotListed() {
    assertThat(listed()).hasSize(2);
    assertThat(list.ofOwnOrg()).hasSize(1);

    store.remove(peerOfOrg2.pkiId());
    StateInfo leaving = ChannelMessages.info(peer0, ChannelFixture.CHANNEL, 2, 5, true);
    store.add(StateInfoEntry.of(fixture.signed(leaving), leaving, peer0.org()), fixture.time.now());

    assertThat(listed()).isEmpty();
    assertThat(list.ofOwnOrg()).isEmpty();
  }

  @Test
  void onlyPeersOfTheOwnOrganizationAreAskedForBlocks() {
    assertThat(list.ofOwnOrg()).extracting(peer -> peer.pkiId()).containsExactly(peer0.pkiId());
    assertThat(list.ofOwnOrgAbove(4)).hasSize(1);
    assertThat(list.ofOwnOrgAbove(5)).isEmpty();

    state(peer0, 2, 6);

    assertThat(list.ofOwnOrgAbove(5)).hasSize(1);
  }

  @Test
  void listIsReusedUntilSomethingChanges() {
    List<ChannelPeer> before = list.peers();
    assertThat(list.peers()).isSameAs(before);

    fixture.markDead(peer0);

    assertThat(listed()).containsExactly(peerOfOrg2.pkiId());
  }

  @Test
  void partsAreNotSharedUnlessThisNodeSignalsThatItAcceptsThem() {
    assertThat(parts.members()).isEmpty();
    assertThat(parts.acceptLargeParts()).isTrue();
    assertThat(parts.heightClaimedBy(peer0.pkiId())).isEqualTo(5);
  }

  @Test
  void partMessageIsVerifiedOnlyIfItsAuthorIsKnown() {
    List<Object> results = new ArrayList<>();
    var message = fixture.signed(ChannelMessages.info(peer0, 1, 5));
    for (PkiId author : List.of(TestIdentities.pki("stranger"), peer0.pkiId())) {
      parts.verify(message, author, author, fixture.time.now(), (it, now) -> results.add(it));
    }

    assertThat(results).first().asString().contains("UNKNOWN_IDENTITY");
    assertThat(fixture.checks).isOne();
  }

  private void state(ValidatedIdentity author, long sequence, long height) {
    StateInfo info = ChannelMessages.info(author, sequence, height);
    store.add(StateInfoEntry.of(fixture.signed(info), info, author.org()), fixture.time.now());
  }

  private List<PkiId> listed() {
    return list.peers().stream().map(peer -> peer.member().pkiId()).toList();
  }

  /** Ignores all changes. */
  private static final class IgnoredMacs implements StateInfoStore.MacListener {
    @Override
    public void added(PkiId author, Bytes mac) {}

    @Override
    public void removed(PkiId author, Bytes mac) {}
  }
}
