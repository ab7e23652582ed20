// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelDeliveryTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("CC" + ".".repeat(30));

  private ChannelLifecycle start(Leadership mode) {
    leadership = mode;
    return join(CHAIN, 0);
  }

  private void sendThrough(long last) {
    LongStream.rangeClosed(1, last).mapToObj(CHAIN::block).forEach(orderer::send);
    loop.advance(1);
  }

  @Test
  void eachBlockIsVerifiedWithTheConfigurationBeforeItAndPublishedAndCommitted() {
    start(Leadership.STATIC);

    sendThrough(3);

    assertThat(gossip.published).containsExactly(1L, 2L, 3L);
    assertThat(gossip.reportedHeight).isEqualTo(4);
  }

  static Stream<Bytes> invalidBlocks() {
    return Stream.of(new Chain("fork", "C.").block(1), CHAIN.signed(1, 99));
  }

  @ParameterizedTest
  @MethodSource("invalidBlocks")
  void invalidBlockIsNeitherPublishedNorStoredAndIsRequestedAgain(Bytes invalid) {
    start(Leadership.STATIC);

    orderer.send(invalid);
    loop.advance(40);

    assertThat(gossip.published).isEmpty();
    assertThat(ledger.height()).isEqualTo(1);
    assertThat(orderer.requests).containsExactly(1L, 1L);
  }

  @Test
  void blockThatExtendsTheLedgerIsStoredEvenIfGossipHasSeenAnotherWithItsNumber() {
    gossip.publishFailure = new ForkedBlockException(Chain.CHANNEL, 1, "another block is known");
    start(Leadership.STATIC);

    sendThrough(1);
    loop.advance(1);

    assertThat(ledger.height()).isEqualTo(2);
    assertThat(gossip.published).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"20, 2", "1, 12"})
  void publishingWaitsForASlowPeerUntilThePeerCatchesUpOrStalls(long peerHeight, long seconds) {
    gossip.peer("slow", 0, 1, CHAIN::block);
    start(Leadership.STATIC);
    sendThrough(25);
    loop.advance(1);
    assertThat(gossip.published).hasSize(20);
    assertThat(gossip.reportedHeight).isEqualTo(26);
    assertThat(gossip.offeredHeight).isEqualTo(21);

    gossip.peer("slow", 0, peerHeight, CHAIN::block);
    loop.advance(seconds);

    assertThat(gossip.published).hasSize(25);
    assertThat(gossip.offeredHeight).isEqualTo(26);
  }

  @ParameterizedTest
  @CsvSource({"STATIC, true", "ELECTED, false"})
  void onlyAnElectedLeaderGivesUpOnUnreachableOrderers(Leadership mode, boolean keepsTrying) {
    orderer.isUnreachable = true;
    ChannelLifecycle channel = start(mode);
    loop.advance(3_600);
    assertThat(channel.snapshot().delivery()).isPresent();

    loop.advance(30);

    assertThat(channel.snapshot().delivery().isPresent()).isEqualTo(keepsTrying);
  }

  @Test
  void staticLeaderKeepsItsOrdererClientOpenThroughAnyOutage() {
    orderer.isUnreachable = true;
    start(Leadership.STATIC);

    loop.advance(3_630);

    assertThat(orderer.isOpen).isTrue();
  }

  @Test
  void leaderThatHasGivenUpStandsInOnceAnOrdererIsBack() {
    orderer.isUnreachable = true;
    ChannelLifecycle channel = start(Leadership.ELECTED);
    loop.advance(3_607);
    assertThat(orderer.isOpen).isFalse();

    orderer.isUnreachable = false;
    orderer.answer = CHAIN.block(1);
    loop.advance(4);

    assertThat(channel.snapshot().delivery()).isEmpty();
    assertThat(gossip.published).containsExactly(1L);
  }

  @Test
  void electedLeaderWithoutOrderersStepsDownEvenIfPeersKeepItUpToDate() {
    orderer.isUnreachable = true;
    ChannelLifecycle channel = start(Leadership.ELECTED);
    loop.advance(10);
    assertThat(channel.snapshot().delivery()).isPresent();

    gossip.peer("other", 0, 2, CHAIN::block);
    gossip.deliver(CHAIN.block(1));
    loop.advance(30);

    assertThat(channel.snapshot().delivery()).isEmpty();
  }

  @Test
  void electedLeaderFetchesBlocksUntilAPeerWithALowerIdDeclaresItself() {
    gossip.peer("first", 0, 1, CHAIN::block);
    start(Leadership.ELECTED);
    loop.advance(6);
    assertThat(gossip.sent).extracting(LeadershipMessage::declaration).containsExactly(false, true);
    assertThat(orderer.isOpen).isTrue();

    gossip.candidate.accept(
        new LeadershipMessage(new PkiId(Bytes.utf8("first")), new PeerTime(1, 1), true));
    sendThrough(1);

    assertThat(orderer.isOpen).isFalse();
    assertThat(ledger.height()).isEqualTo(1);
  }

  @Test
  void deposedLeaderHasStoredWhatItPublishedAndOffersTheRest() {
    gossip.peer("first", 0, 1, CHAIN::block);
    gossip.network = new CompletableFuture<>();
    start(Leadership.ELECTED);
    loop.advance(6);
    sendThrough(30);

    gossip.candidate.accept(
        new LeadershipMessage(new PkiId(Bytes.utf8("first")), new PeerTime(1, 1), true));

    assertThat(gossip.published).hasSizeBetween(1, 29);
    assertThat(ledger.height()).isEqualTo(31);
    assertThat(gossip.offeredHeight).isEqualTo(31);
  }

  /** Sends as many of the 30 blocks as the node allows. */
  private void sendPermitted(ChannelLifecycle channel) {
    for (long next = channel.committer().height(); next <= 30 && orderer.permitted > 0; next++) {
      orderer.send(CHAIN.block(next));
      loop.advance(0);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void congestedNetworkDelaysFetchingOnlyWithoutALedgerAndLosesNoBlock(boolean hasLedger) {
    store = hasLedger ? store : LedgerStore.none();
    gossip.maxFetchedBytes = 3L * CHAIN.block(2).length();
    gossip.network = new CompletableFuture<>();
    ChannelLifecycle channel = start(Leadership.STATIC);
    sendPermitted(channel);
    assertThat(channel.committer().height() == 31).isEqualTo(hasLedger);

    gossip.network.complete(null);
    loop.advance(0);
    sendPermitted(channel);

    assertThat(gossip.published).isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
  }

  @Test
  void consumerDoesNotDelayThePublicationOfItsBlock() {
    List<Boolean> wasPublished = new ArrayList<>();
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            wasPublished.add(gossip.published.contains(number));
          }
        });
    start(Leadership.STATIC);

    sendThrough(30);

    assertThat(wasPublished).hasSize(30).containsOnly(true);
  }

  @Test
  void staticLeaderStartsOverAfterAnUnexpectedException() {
    ChannelLifecycle channel = start(Leadership.STATIC);
    orderer.failure = new IllegalStateException("planted");
    sendThrough(1);
    assertThat(channel.snapshot().delivery().orElseThrow().problem()).contains("stopped");
    loop.advance(20);

    orderer.failure = null;
    loop.advance(20);
    long next = orderer.requests.getLast();
    orderer.send(CHAIN.block(next));
    loop.advance(1);

    assertThat(ledger.height()).isEqualTo(next + 1);
    assertThat(channel.snapshot().delivery().orElseThrow().isConnected()).isTrue();
  }

  @Test
  void candidateIsIdleWhileTheNodeIsOutsideTheChannel() {
    ChannelLifecycle channel = start(Leadership.ELECTED);
    loop.advance(6);
    await(gossip.leave());
    loop.advance(60);
    assertThat(channel.snapshot().delivery()).isEmpty();

    await(gossip.join(channel.committer().config()));
    loop.advance(20);
    assertThat(channel.snapshot().delivery()).isPresent();
  }
}
