// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower of a leader that keeps declaring itself, but sends no blocks. */
class StandbyTest extends ChannelFixture {

  private static final Chain CHAIN = Chain.of("C" + ".".repeat(30));

  private ChannelLifecycle start() {
    leadership = Leadership.ELECTED;
    gossip.peer("first", 0, 1, CHAIN::block);
    return join(CHAIN, 0);
  }

  private void follow(int seconds) {
    for (int i = 0; i < seconds; i++) {
      gossip.candidate.accept(
          new LeadershipMessage(new PkiId(Bytes.utf8("first")), new PeerTime(1, 1), true));
      loop.advance(1);
    }
  }

  @Test
  void idleChannelCostsOneRequestWhoseStateIsReported() {
    start();
    follow(100);
    assertThat(orderer.requests).containsExactly(1L);
    assertThat(gossip.measured).containsExactly(entry("watching", true));

    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.CONNECTION_LOST);
    follow(100);
    assertThat(orderer.requests).hasSizeBetween(5, 20);
    assertThat(gossip.measured).containsExactly(entry("watching", false));
  }

  @Test
  void standingInIsReportedAsAMetricButNotAsLeadership() {
    ChannelLifecycle channel = start();
    orderer.answer = CHAIN.block(1);
    follow(3);
    assertThat(gossip.published).containsExactly(1L);
    assertThat(gossip.measured).containsEntry("standing in", true);
    assertThat(gossip.sent).isEmpty();
    assertThat(channel.snapshot().delivery()).isEmpty();

    await(channel.detach());
    assertThat(gossip.measured).containsEntry("standing in", false);
    assertThat(orderer.isOpen).isFalse();
  }

  @Test
  void standingInEndsInAnIdleChannel() {
    start();
    orderer.answer = CHAIN.block(1);
    follow(3);
    orderer.answer = null;
    follow(10);

    assertThat(gossip.measured).containsEntry("standing in", false).containsEntry("watching", true);
  }

  @Test
  void eachDeathOfTheLeaderGetsTheFullGracePeriod() {
    start();
    gossip.peer("zealous", 0, 1, CHAIN::block);
    for (int death = 0; death < 2; death++) {
      gossip.peer("first", 0, 1, CHAIN::block);
      gossip.candidate.accept(
          new LeadershipMessage(new PkiId(Bytes.utf8("first")), new PeerTime(1, 1), true));
      gossip.removePeer("first");
      loop.advance(4);
    }
    assertThat(gossip.sent).isEmpty();

    loop.advance(1);
    assertThat(gossip.sent).isNotEmpty();
  }

  @Test
  void proxyThatClosesIdleConnectionsDoesNotDelayStandingIn() {
    start();
    follow(60);

    orderer.answer = CHAIN.block(1);
    orderer.end(DeliveryEnd.CONNECTION_LOST);
    follow(1);

    assertThat(gossip.published).containsExactly(1L);
  }

  @Test
  void forgedBlockCausesNoTakeover() {
    start();
    orderer.answer = CHAIN.signed(1, 99);
    follow(17); // The shortest pause after an invalid block is 15 s.

    assertThat(orderer.requests).as("one watch and one fetch").hasSize(2);
    assertThat(gossip.published).isEmpty();
    assertThat(gossip.measured).doesNotContainKey("standing in");
  }

  @Test
  void gapThatNoPeerCanFillIsFetchedFromAnOrderer() {
    start();
    deliver(CHAIN, 2, 3);
    orderer.answer = CHAIN.block(1);
    follow(3);

    assertThat(ledger.height()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "15, false"})
  void pulledBlocksSufficeOnlyWhileTheNodeIsCatchingUp(int lag, boolean asksOrderer) {
    start();
    for (int number = 1; number < 15; number++) {
      deliver(CHAIN, number);
      gossip.peer("first", 0, number + 1L + lag, CHAIN::block);
      follow(1);
    }

    assertThat(!orderer.requests.isEmpty()).isEqualTo(asksOrderer);
  }
}
