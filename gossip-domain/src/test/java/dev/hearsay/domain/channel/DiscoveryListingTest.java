// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static dev.hearsay.domain.channel.DiscoveryListing.INTERVALS_UNTIL_STUCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.Chaincode;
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
  void stuckPeersOfOtherOrganizationsAndStuckNodesDoNotRevealTheNode() {
    announce(foreign, FABRIC, 5);
    announce(second, HIDDEN_NODE, 5);
    growTo(50);

    pass(3 * INTERVALS_UNTIL_STUCK);

    assertThat(history()).containsOnly(true);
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
