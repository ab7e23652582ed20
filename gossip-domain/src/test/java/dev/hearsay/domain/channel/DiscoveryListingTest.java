// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node hides from Fabric's service discovery only on request, and then stays hidden. */
class DiscoveryListingTest {
  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer = fixture.member("peer", TestIdentities.ORG1);

  private void list(boolean listed) {
    fixture.state.listInServiceDiscovery(listed, fixture.time.now());
    fixture.settle();
  }

  private void joinHidden() {
    list(false);
    fixture.joined().awaitFirstPublication();
  }

  private void announce(long flags, long height) {
    GossipMessage message = GossipMessage.of(flags, ChannelMessages.info(peer, 1, height));
    fixture.receive(peer, fixture.signed(message, peer.pkiId()));
    fixture.settle();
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

  @Test
  void nodeIsListedByDefault() {
    fixture.joined().awaitFirstPublication();

    assertThat(history()).containsExactly(false);
  }

  @Test
  void nodeIsHiddenFromItsFirstStateInfoOn() {
    joinHidden();

    assertThat(history()).containsExactly(true);
  }

  @Test
  void nodeStaysHiddenEvenIfAFabricPeerIsStuckBehindIt() {
    joinHidden();
    announce(0, 5);
    fixture.updateLedgerHeight(50);

    pass(100);

    assertThat(history()).containsOnly(true);
  }

  @Test
  void changeTakesEffectImmediatelyAndLasts() {
    joinHidden();

    list(true);
    assertThat(history()).containsExactly(true, false);

    pass(2);
    assertThat(history()).containsExactly(true, false);
    assertThat(fixture.published().getLast().time().isAfter(fixture.published().getFirst().time()))
        .isTrue();
  }

  @Test
  void departureIsNeverDisguisedAsHiding() {
    joinHidden();

    fixture.state.leave(CHANNEL, fixture.time.now());
    list(false);
    pass(3);

    assertThat(history()).containsExactly(true, false);
    assertThat(fixture.published().getLast().properties().leftChannel()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void listedAndHiddenNodesArePeersAndStayInTheTree(long flags) {
    fixture.joined().awaitFirstPublication();

    announce(flags, 7);

    assertThat(fixture.peers()).containsExactly(peer.pkiId());
    assertThat(fixture.state.audience(CHANNEL).orElseThrow().isInTree(peer.pkiId())).isTrue();
  }
}
