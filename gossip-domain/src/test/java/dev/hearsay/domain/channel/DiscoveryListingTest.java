// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.FabricCatchUp.INTERVALS_UNTIL_FAILED;
import static dev.hearsay.domain.channel.FabricCatchUp.INTERVALS_UNTIL_RETRY;
import static dev.hearsay.domain.channel.FabricCatchUp.INTERVALS_UNTIL_STUCK;
import static dev.hearsay.domain.channel.FabricCatchUp.INTERVALS_UNTIL_STUCK_DESPITE_SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.Chaincode;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a node hides from Fabric's service discovery. */
class DiscoveryListingTest {
  private static final long FABRIC = 0;
  private static final long LISTED_NODE = StateInfoFlag.IN_TREE.bit();
  private static final long HIDDEN_NODE = LISTED_NODE | StateInfoFlag.HIDDEN.bit();

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity first = fixture.member("first", TestIdentities.ORG1);
  private final ValidatedIdentity second = fixture.member("second", TestIdentities.ORG1);
  private final ValidatedIdentity foreign = fixture.member("foreign", TestIdentities.ORG2);
  private long sequence;

  @BeforeEach
  void joinHidden() {
    fixture.state.listInServiceDiscovery(false, fixture.time.now());
    fixture.joined().awaitFirstPublication();
  }

  private void announce(ValidatedIdentity author, long flags, long height) {
    GossipMessage message =
        GossipMessage.of(flags, ChannelMessages.info(author, ++sequence, height));
    fixture.receive(author, fixture.signed(message, author.pkiId()));
    fixture.settle();
  }

  private void growTo(long height) {
    fixture.state.updateLedgerHeight(CHANNEL, height, fixture.time.now());
  }

  private void pass(int intervals) {
    fixture.advance(fixture.node.settings().publishStateInfoInterval().multipliedBy(intervals));
  }

  /** Returns whether each StateInfo that the node has published was hidden, oldest first. */
  private List<Boolean> history() {
    return fixture.gossiped.stream()
        .filter(gossip -> gossip.from().isNone())
        .map(gossip -> StateInfoFlag.HIDDEN.isSetIn(gossip.message().message().nonce()))
        .toList();
  }

  private boolean isHidden() {
    return history().getLast();
  }

  private ChannelView view() {
    return fixture.state.views().getFirst();
  }

  private void stallFabricPeer() {
    announce(first, FABRIC, 5);
    growTo(50);
    pass(INTERVALS_UNTIL_STUCK + 1);
  }

  @Test
  void nodeIsHiddenFromItsFirstStateInfoOn() {
    assertThat(history()).containsExactly(true);
  }

  @Test
  void nodeStaysHiddenWhileFabricPeersKeepUpOrAreIdle() {
    announce(first, FABRIC, 5);
    growTo(5);

    pass(3 * INTERVALS_UNTIL_STUCK);

    assertThat(history()).containsOnly(true);
  }

  @Test
  void nodeStaysHiddenWhileAFabricPeerCatchesUpFromAnotherSource() {
    growTo(1000);

    for (int height = 1; height < 3 * INTERVALS_UNTIL_STUCK; height++) {
      announce(first, FABRIC, height);
      pass(1);
    }

    assertThat(history()).containsOnly(true);
  }

  @Test
  void nodeStaysHiddenIfAnotherLocalFabricPeerHasTheBlocks() {
    announce(second, FABRIC, 50);

    stallFabricPeer();

    assertThat(history()).containsOnly(true);
  }

  @Test
  void stuckNodesDoNotRevealTheNode() {
    announce(second, HIDDEN_NODE, 5);
    growTo(50);

    pass(3 * INTERVALS_UNTIL_STUCK);

    assertThat(history()).containsOnly(true);
  }

  @Test
  void stuckPeerOfAnotherOrganizationRevealsTheNodeOnlyIfNoFabricPeerHasTheBlocks() {
    ValidatedIdentity working = fixture.member("working", TestIdentities.ORG2);
    announce(foreign, FABRIC, 5);
    announce(working, FABRIC, 50);
    growTo(50);
    pass(2 * INTERVALS_UNTIL_STUCK_DESPITE_SOURCE);
    assertThat(history()).containsOnly(true);

    fixture.markDead(working);
    pass(INTERVALS_UNTIL_STUCK + 1);

    assertThat(isHidden()).isFalse();
  }

  @Test
  void nodeWaitsLongerIfAnotherOrganizationHasTheBlocks() {
    announce(foreign, FABRIC, 50);
    announce(first, FABRIC, 5);
    growTo(50);

    pass(INTERVALS_UNTIL_STUCK_DESPITE_SOURCE);
    assertThat(history()).containsOnly(true);

    pass(1);
    assertThat(isHidden()).isFalse();
  }

  @Test
  void unusedListingEndsAndIsRetriedAfterEverLongerPauses() {
    stallFabricPeer();

    for (int pause : List.of(INTERVALS_UNTIL_RETRY, 2 * INTERVALS_UNTIL_RETRY)) {
      pass(INTERVALS_UNTIL_FAILED);
      assertThat(view().visibility()).isEqualTo(Visibility.HIDDEN_AFTER_FAILED_CATCH_UP);
      pass(pause - 1);
      assertThat(isHidden()).isTrue();
      pass(1);
      assertThat(isHidden()).isFalse();
    }
  }

  @Test
  void listingLastsAsLongAsThePeerMakesProgress() {
    stallFabricPeer();

    for (int height = 6; height < 10; height++) {
      announce(first, FABRIC, height);
      pass(INTERVALS_UNTIL_FAILED);
      assertThat(isHidden()).isFalse();
    }
  }

  @Test
  void restartOfTheStuckPeerEndsThePause() {
    stallFabricPeer();
    pass(INTERVALS_UNTIL_FAILED);
    StateInfo old = ChannelMessages.info(first, 1, 5);
    StateInfo restarted =
        new StateInfo(new PeerTime(2, 1), old.pkiId(), old.channelMac(), old.properties());

    fixture.receive(first, fixture.signed(GossipMessage.of(FABRIC, restarted), first.pkiId()));
    fixture.settle();
    pass(INTERVALS_UNTIL_STUCK + 1);

    assertThat(isHidden()).isFalse();
  }

  @Test
  void internalNodeIsMistakenNeitherForAnEarlierVersionNorForAFabricPeer() {
    announce(first, StateInfoFlag.INTERNAL.bit() | StateInfoFlag.IN_TREE.bit(), 1);
    announce(second, StateInfoFlag.INTERNAL.bit(), 1);

    pass(2);

    assertThat(view().visibility()).isEqualTo(Visibility.HIDDEN);
  }

  @Test
  void fabricPeersIgnoreTheNodeUnlessItIsListedOnRequest() {
    announce(second, HIDDEN_NODE, 5);
    announce(first, FABRIC, 5);
    assertThat(view().isIgnoredBy(first.pkiId())).isTrue();
    assertThat(view().isIgnoredBy(second.pkiId())).isFalse();

    stallFabricPeer();
    assertThat(view().isIgnoredBy(first.pkiId())).as("during a catch-up").isTrue();

    fixture.state.listInServiceDiscovery(true, fixture.time.now());
    assertThat(view().isIgnoredBy(first.pkiId())).isFalse();
  }

  @Test
  void shortStallDoesNotRevealTheNode() {
    announce(first, FABRIC, 5);
    growTo(50);

    pass(INTERVALS_UNTIL_STUCK);

    assertThat(history()).containsOnly(true);
  }

  @Test
  void nodeIsListedUntilAStuckFabricPeerHasCaughtUp() {
    stallFabricPeer();
    assertThat(isHidden()).isFalse();

    announce(first, FABRIC, 20);
    pass(1);
    assertThat(isHidden()).isFalse();

    announce(first, FABRIC, 50);
    pass(1);
    assertThat(isHidden()).isTrue();
  }

  @Test
  void nodeHidesAgainWhenTheStuckPeerDies() {
    stallFabricPeer();

    fixture.markDead(first);
    pass(1);

    assertThat(history()).contains(false).endsWith(true);
  }

  @Test
  void nodeIsListedAmongListedNodesOnlyUntilAFabricPeerIsSeen() {
    announce(second, LISTED_NODE, 1);
    pass(1);
    assertThat(isHidden()).isFalse();

    announce(foreign, FABRIC, 1);
    pass(1);
    assertThat(isHidden()).isTrue();

    fixture.markDead(foreign);
    pass(1);
    assertThat(isHidden()).isTrue();
  }

  @Test
  void listingOnRequestTakesEffectImmediatelyAndLasts() {
    announce(first, FABRIC, 1);

    fixture.state.listInServiceDiscovery(true, fixture.time.now());
    fixture.settle();
    assertThat(history()).containsExactly(true, false);

    pass(2);
    assertThat(history()).containsExactly(true, false);
    assertThat(fixture.published().getLast().time().isAfter(fixture.published().getFirst().time()))
        .isTrue();
  }

  @Test
  void nodeThatAdvertisesChaincodesIsListed() {
    List<Chaincode> chaincodes = List.of(new Chaincode("assets", "1", Bytes.EMPTY));

    fixture.state.updateChaincodes(CHANNEL, chaincodes, fixture.time.now());
    pass(1);

    assertThat(history()).containsExactly(true, false);
  }

  @Test
  void departureIsNeverDisguisedAsHiding() {
    fixture.state.leave(CHANNEL, fixture.time.now());
    pass(3);

    assertThat(history()).containsExactly(true, false);
    assertThat(fixture.published().getLast().properties().leftChannel()).isTrue();
  }

  @Test
  void hiddenNodesRemainPeersAndStayInTheTree() {
    announce(second, HIDDEN_NODE, 7);

    assertThat(fixture.peers()).containsExactly(second.pkiId());
    assertThat(fixture.state.audience(CHANNEL).orElseThrow().isInTree(second.pkiId())).isTrue();
  }
}
