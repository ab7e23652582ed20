// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static dev.hearsay.peer.history.OrdererHeight.ANSWER_TIMEOUT;
import static dev.hearsay.peer.history.OrdererHeight.MAX_WAIT;
import static dev.hearsay.peer.history.ReportedHeight.STALL_TIMEOUT;
import static dev.hearsay.peer.testing.NewestBlocks.DOWN;
import static dev.hearsay.peer.testing.NewestBlocks.HUNG;
import static dev.hearsay.peer.testing.NewestBlocks.REFUSES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a node asks for the orderers' height, and how long a starting node waits for it. */
class OrdererHeightTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C" + ".".repeat(2_000));
  private static final long LIE = 1L << 60;

  private ChannelLifecycle start(Leadership role) {
    leadership = role;
    return join(CHAIN, 0);
  }

  /** Commits one block after each interval. */
  private void receive(int blocks, long intervalSeconds) {
    for (int i = 0; i < blocks; i++) {
      loop.advance(intervalSeconds);
      deliver(CHAIN, ledger.height());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STATIC", "ELECTED"})
  void nodeWaitsUntilItHasReachedTheOrderersHeight(Leadership role) {
    newest.heights = host -> 601L;
    ChannelLifecycle channel = start(role);

    receive(590, 1);
    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 591, but an orderer reports height 601");
    receive(10, 1);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).hasSizeLessThanOrEqualTo(6);
  }

  @Test
  void blocksThatWereOrderedDuringTheCatchUpCountToo() {
    newest.heights = host -> 20L;
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(2, 1);

    newest.heights = host -> 60L;
    receive(20, 1);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 23, but an orderer reports height 60");
  }

  @Test
  void nodeUnderSteadyTrafficWaitsOnlyForTheFirstAnswer() {
    newest.heights = host -> ledger.height() + 50;
    ChannelLifecycle channel = start(Leadership.STATIC);

    for (int second = 0; second < 3; second++) {
      receive(100, 0);
      loop.advance(1);
    }

    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).hasSize(1);
  }

  @Test
  void nodeOnAnIdleChannelNeverAsks() {
    ChannelLifecycle channel = start(Leadership.STATIC);

    loop.advance(600);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).isEmpty();
  }

  @Test
  void staticLeaderWaitsFromItsFirstBlock() {
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(1, 0);

    assertThat(channel.snapshot().ordererLag()).contains("is asking an orderer for its height");
  }

  @Test
  void candidateAsksBeforeItsLeaderHasSentABlock() {
    newest.heights = host -> 601L;
    ChannelLifecycle channel = start(Leadership.ELECTED);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 1, but an orderer reports height 601");
  }

  @Test
  void candidateThatStartsDuringAnOutageAsksAgainAtItsFirstBlock() {
    ChannelLifecycle channel = start(Leadership.ELECTED);
    loop.advance(600);
    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).isEmpty();

    newest.heights = host -> 601L;
    receive(2, 1);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 3, but an orderer reports height 601");
  }

  @Test
  void staticFollowerNeverAsks() {
    ChannelLifecycle channel = start(Leadership.NONE);

    receive(10, 1);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).isEmpty();
  }

  @Test
  void leaderThatHasCaughtUpAsksOncePerHundredBlocksAtMost() {
    newest.heights = host -> ledger.height();
    start(Leadership.STATIC);

    receive(250, 10);

    assertThat(newest.asked).hasSize(2);
  }

  @Test
  void firstBlockCountsWhileItIsStillArriving() {
    newest.heights = host -> 601L;
    ChannelLifecycle channel = start(Leadership.STATIC);

    orderer.sendPart(100_000);
    loop.advance(1);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 1, but an orderer reports height 601");
  }

  @ParameterizedTest
  @ValueSource(longs = {HUNG, REFUSES, 1})
  void nodeDoesWithoutTheHeightIfNoOrdererKnowsIt(long answer) {
    newest.heights = host -> answer;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(1, 0);
    loop.advance(ANSWER_TIMEOUT.toSeconds() + 1);
    assertThat(channel.snapshot().ordererLag()).isEmpty();
    int asked = newest.asked.size();

    loop.advance(600);
    assertThat(newest.asked).hasSize(asked);
  }

  @ParameterizedTest
  @ValueSource(longs = {HUNG, REFUSES, 1})
  void nextOrdererIsAskedIfOneFailsOrLags(long answer) {
    format = new Orderers(2);
    newest.heights =
        host -> newest.asked.isEmpty() ? HUNG : newest.asked.size() == 1 ? answer : 601L;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(1, 0);
    loop.advance(ANSWER_TIMEOUT.toSeconds() + 1);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 2, but an orderer reports height 601");
    assertThat(newest.asked)
        .startsWith(channel.snapshot().delivery().orElseThrow().orderer().host())
        .doesNotHaveDuplicates();
  }

  @Test
  void largeAnswerIsAwaitedWhileItArrives() {
    newest.heights = host -> HUNG;
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(1, 0);

    for (int second = 0; second < 60; second++) {
      loop.advance(1);
      newest.sendPart();
    }

    assertThat(channel.snapshot().ordererLag()).isPresent();
  }

  @Test
  void honestOrdererOverrulesALiar() {
    format = new Orderers(2);
    newest.heights =
        host ->
            newest.asked.isEmpty() || host.equals(newest.asked.getFirst()) ? LIE : ledger.height();
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(20, 1);
    assertThat(channel.snapshot().ordererLag()).isPresent();
    receive(20, 1);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  @Test
  void onlyOrdererIsNotBelievedOnceTheLedgerHasStalled() {
    newest.heights = host -> LIE;
    ChannelLifecycle channel = start(Leadership.STATIC);
    orderer.send(CHAIN.block(1));

    loop.advance(STALL_TIMEOUT.toSeconds());
    assertThat(channel.snapshot().ordererLag()).isPresent();
    loop.advance(2);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  @Test
  void onlyOrdererCannotProlongALieForeverByFeedingBlocks() {
    newest.heights = host -> LIE;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive((int) MAX_WAIT.toMinutes() / 4 - 1, 240);
    assertThat(channel.snapshot().ordererLag()).isPresent();
    receive(2, 240);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  @Test
  void outageDuringTheCatchUpDoesNotEndTheWait() {
    newest.heights = host -> 601L;
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(2, 1);

    newest.heights = host -> REFUSES;
    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.UNREACHABLE);
    loop.advance(2 * STALL_TIMEOUT.toSeconds());

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 3, but an orderer reports height 601");
  }

  // ---- Failed questions

  @ParameterizedTest
  @ValueSource(ints = {5, 11, 60, 600})
  void leaderWithoutAHeightWaitsThroughAnOutage(int seconds) {
    newest.heights = host -> DOWN;
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(1, 0);
    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.UNREACHABLE);

    for (int second = 0; second < seconds + 60; second++) {
      if (second == seconds) {
        orderer.isUnreachable = false;
        newest.heights = host -> 601L;
      }
      loop.advance(1);
      assertThat(channel.snapshot().ordererLag()).as("second %s", second).isPresent();
    }
  }

  @Test
  void leaderWhoseClientCannotAskDoesNotWaitThroughAnOutage() {
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(2, 1);
    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.UNREACHABLE);

    loop.advance(ANSWER_TIMEOUT.toSeconds());

    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  @Test
  void leaderAsksAgainAfterARefusedConnection() {
    newest.heights = host -> newest.asked.size() <= 1 ? REFUSES : 601L;
    ChannelLifecycle channel = start(Leadership.STATIC);

    for (int second = 0; second < 30; second++) {
      receive(1, 1);
      assertThat(channel.snapshot().ordererLag()).isPresent();
    }
  }

  @Test
  void lateAnswerCountsUntilTheLeaderHasCaughtUp() {
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(20, 1);
    assertThat(channel.snapshot().ordererLag()).isEmpty();

    newest.heights = host -> 601L;
    receive(45, 1);
    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 66, but an orderer reports height 601");

    receive(535, 1);
    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  @Test
  void fiveSilentOrderersDelayReadinessNoLongerThanOne() {
    format = new Orderers(5);
    newest.heights = host -> HUNG;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(1, 0);
    loop.advance(ANSWER_TIMEOUT.toSeconds() + 1);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
  }

  // ---- Second answers

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void laggingOrdererDoesNotEndTheWait(boolean answersFirst) {
    format = new Orderers(2);
    newest.heights =
        host ->
            newest.asked.isEmpty() || host.equals(newest.asked.getFirst()) == answersFirst
                ? 8L
                : 601L;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(7, 0);
    for (int second = 0; second < 120; second++) {
      loop.advance(1);
      assertThat(channel.snapshot().ordererLag()).isPresent();
    }
  }

  @Test
  void ordererThatIsDownDoesNotDelayANodeThatHasAnAnswer() {
    format = new Orderers(2);
    newest.heights = host -> newest.asked.size() <= 1 ? ledger.height() + 1 : REFUSES;
    ChannelLifecycle channel = start(Leadership.STATIC);

    receive(1, 0);
    loop.advance(1);
    assertThat(channel.snapshot().ordererLag()).isEmpty();

    receive(50, 1);
    assertThat(newest.asked).hasSize(2);
  }

  @Test
  void ordererThatWasDownStillExposesALaggingOne() {
    format = new Orderers(2);
    newest.heights = host -> newest.asked.size() <= 1 ? 2L : DOWN;
    ChannelLifecycle channel = start(Leadership.STATIC);
    receive(1, 0);
    loop.advance(600);
    assertThat(channel.snapshot().ordererLag()).isEmpty();

    newest.heights = host -> 601L;
    loop.advance(31);

    assertThat(channel.snapshot().ordererLag())
        .contains("is at height 2, but an orderer reports height 601");
  }

  @ParameterizedTest
  @ValueSource(longs = {HUNG, REFUSES, 1})
  void ordererThatIsUpIsAskedOnlyOnceForASecondAnswer(long answer) {
    format = new Orderers(2);
    newest.heights = host -> newest.asked.size() <= 1 ? 2L : answer;
    start(Leadership.STATIC);
    receive(1, 0);

    loop.advance(600);

    assertThat(newest.asked).hasSize(2);
  }

  // ---- Restarts

  @ParameterizedTest
  @EnumSource(names = {"STATIC", "ELECTED"})
  void nodeThatHasMissedNothingDownloadsNoBlockTwice(Leadership role) {
    newest.heights = host -> ledger.height();
    ChannelLifecycle channel = start(role);

    loop.advance(4);
    assertThat(channel.snapshot().ordererLag()).isEmpty();
    receive(20, 10);

    assertThat(channel.snapshot().ordererLag()).isEmpty();
    assertThat(newest.asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 5, 600})
  void outageOfAnIdleChannelCausesNoQuestion(int beginSeconds) {
    newest.heights = host -> ledger.height();
    start(Leadership.STATIC);
    loop.advance(beginSeconds);
    orderer.isUnreachable = true;
    orderer.end(DeliveryEnd.UNREACHABLE);
    loop.advance(8);
    orderer.isUnreachable = false;
    loop.advance(20);

    receive(3, 1);

    assertThat(newest.asked).isEmpty();
  }

  @Test
  void nodeThatIsLevelLeavesNoRequestOpen() {
    newest.heights = host -> 1L;
    start(Leadership.STATIC);
    assertThat(newest.openWatches).isOne();

    loop.advance(4);

    assertThat(newest.openWatches).isZero();
  }

  private record Orderers(int count) implements BlockFormat {
    @Override
    public Optional<OrderingService> orderingService(Bytes block) {
      List<Orderer> orderers =
          Stream.of("a", "b", "c", "d", "e")
              .limit(count)
              .map(host -> new Orderer(Endpoint.of(host, 7050), List.of()))
              .toList();
      return configTransaction(block).map(found -> new OrderingService("etcdraft", orderers));
    }

    @Override
    public Optional<BlockSummary> summarize(Bytes block) {
      return Chain.FORMAT.summarize(block);
    }

    @Override
    public Optional<ChannelConfig> configuration(Bytes block) {
      return Chain.FORMAT.configuration(block);
    }

    @Override
    public Optional<ConfigTransaction> configTransaction(Bytes block) {
      return Chain.FORMAT.configTransaction(block);
    }

    @Override
    public Optional<Long> numberOf(Bytes header) {
      return summarize(header).map(BlockSummary::number);
    }
  }
}
