// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.peer.delivery.Stall.Cause;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.NoLedger;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a channel counts as stalled, and when it stops being stalled. */
class StallDetectorTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C.......");
  private static final PkiId PEER = new PkiId(Bytes.utf8("peer"));
  private static final long GRACE = StallDetector.GRACE_PERIOD.toSeconds();

  private final StallDetector detector = new StallDetector();

  private List<Cause> observe(ChannelLifecycle channel) {
    detector.observe(List.of(), List.of(channel), gossip.view(), loop.now());
    return detector.stalls().stream().map(Stall::cause).toList();
  }

  private List<Cause> after(long seconds, ChannelLifecycle channel) {
    for (int second = 0; second < seconds; second++) {
      observe(channel);
      loop.advance(1);
    }
    return observe(channel);
  }

  /** Adds a peer that reports a height but has no blocks. */
  private void claim(String peer, long height) {
    gossip.peer(peer, height, height, CHAIN::block);
  }

  @Test
  void idleChannelIsNotStalled() {
    claim("peer", 1);

    assertThat(after(600, join(CHAIN, 0))).isEmpty();
  }

  @Test
  void leaderNeedsNoPeers() {
    gossip.outsiders.add("outsider");
    leadership = Leadership.STATIC;

    assertThat(after(600, join(CHAIN, 0))).isEmpty();
  }

  @Test
  void firstNodeOfANetworkIsNotStalled() {
    assertThat(after(600, join(CHAIN, 0))).isEmpty();
  }

  @Test
  void onlyNodeInAChannelElectsItselfWithinTheGracePeriod() {
    gossip.outsiders.add("outsider");
    leadership = Leadership.ELECTED;

    assertThat(after(GRACE, join(CHAIN, 0))).isEmpty();
  }

  @Test
  void nodeWithoutASourceIsStalledUntilAPeerJoins() {
    gossip.outsiders.add("outsider");
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(after(GRACE - 1, channel)).isEmpty();
    assertThat(after(1, channel)).containsExactly(Cause.NO_PEERS);

    claim("peer", 1);

    assertThat(after(1, channel)).isEmpty();
  }

  @Test
  void leaderWithoutAnOrdererIsStalledUnlessPeersSupplyBlocks() {
    leadership = Leadership.STATIC;
    orderer.isUnreachable = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(after(GRACE + 1, channel)).containsExactly(Cause.NO_ORDERER);

    deliver(CHAIN, 1);

    assertThat(after(GRACE - 1, channel)).isEmpty();
  }

  @Test
  void blockFromAnOrdererThatIsTooLargeStallsTheLeaderAtOnce() {
    leadership = Leadership.STATIC;
    ChannelLifecycle channel = join(CHAIN, 0);
    loop.advance(1);

    orderer.end(DeliveryEnd.BLOCK_TOO_LARGE);

    assertThat(after(1, channel)).containsExactly(Cause.BLOCK_TOO_LARGE);
    assertThat(detector.stalls().getFirst().describePublicly())
        .contains("increase the heap, or raise peer.maxRecvMsgSize");
  }

  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "BLOCK_TOO_LARGE"})
  void readinessNamesTheKindOfFailureButDoesNotQuoteTheOrderer(DeliveryEnd end) {
    leadership = Leadership.STATIC;
    ChannelLifecycle channel = join(CHAIN, 0);
    loop.advance(1);
    orderer.isUnreachable = end == DeliveryEnd.UNREACHABLE;
    orderer.end(end);
    after(orderer.isUnreachable ? GRACE + 1 : 1, channel);
    ReadinessMonitor readiness = new ReadinessMonitor(Duration.ZERO, /* mayStartFirst= */ true);

    readiness.observe(List.of(channel), detector.stalls(), gossip.view(), loop.now());

    assertThat(detector.stalls().getFirst().describe()).contains("no route");
    assertThat(readiness.problems())
        .anyMatch(line -> line.matches(".*makes no progress.*:\\d+: " + end + ".*"))
        .noneMatch(line -> line.contains("no route"));
  }

  @Test
  void readinessNamesTheLimitOnStreamsIfTheOrdererIsUnavailable() {
    leadership = Leadership.STATIC;
    orderer.isFull = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    after(GRACE + 1, channel);
    ReadinessMonitor readiness = new ReadinessMonitor(Duration.ZERO, /* mayStartFirst= */ true);

    readiness.observe(List.of(channel), detector.stalls(), gossip.view(), loop.now());

    assertThat(readiness.problems())
        .anyMatch(line -> line.matches(".*NO_ORDERER.*SERVICE_UNAVAILABLE.*limit on streams.*"))
        .noneMatch(line -> line.contains("no route"));
  }

  @Test
  void fullDiskStallsTheChannelUntilThereIsSpace() {
    claim("peer", 1);
    ChannelLifecycle channel = join(CHAIN, 0);
    ledger.isFull = true;
    deliver(CHAIN, 1);
    assertThat(observe(channel)).containsExactly(Cause.CANNOT_STORE);

    ledger.isFull = false;

    assertThat(after(5, channel)).isEmpty();
  }

  @Test
  void loopThatHangsIsNoticed() {
    claim("peer", 1);
    ChannelLifecycle channel = join(CHAIN, 0);
    observe(channel);

    Duration later = StallDetector.GRACE_PERIOD;
    Now now = new Now(later.toNanos(), Instant.EPOCH.plus(later));
    detector.observe(List.of(), List.of(channel), gossip.view(), now);

    assertThat(detector.stalls()).extracting(Stall::cause).containsExactly(Cause.CANNOT_STORE);
  }

  @Test
  void shortWaitOfTheLoopDoesNotReplaceAnotherCause() {
    leadership = Leadership.STATIC;
    orderer.isUnreachable = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    after(GRACE + 1, channel);

    loop.block(Duration.ofSeconds(3));
    assertThat(observe(channel)).containsExactly(Cause.NO_ORDERER);
    loop.block(StallDetector.GRACE_PERIOD);
    assertThat(observe(channel)).containsExactly(Cause.CANNOT_STORE);
  }

  @Test
  void gapStallsTheChannelUntilTheBlockArrives() {
    claim("peer", 1);
    ChannelLifecycle channel = join(CHAIN, 0);
    deliver(CHAIN, 2);
    assertThat(after(30, channel)).containsExactly(Cause.BLOCK_MISSING);

    deliver(CHAIN, 1);

    assertThat(after(2, channel)).isEmpty();
  }

  @Test
  void onlyAMajorityOfPeersIsBelievedThatABlockExists() {
    claim("honest", 1);
    claim("liar", 7);
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(after(600, channel)).isEmpty();

    claim("third", 2);

    assertThat(after(1, channel)).containsExactly(Cause.BLOCK_MISSING);
  }

  @Test
  void missingBlockIsTooLargeOnlyIfTheNodeHasRejectedThatBlockForItsSize() {
    claim("peer", 2);
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(after(40, channel)).containsExactly(Cause.BLOCK_MISSING);

    gossip.rejection = Rejection.OVERSIZED_MESSAGE;

    assertThat(after(4, channel)).containsExactly(Cause.BLOCK_TOO_LARGE);
  }

  @Test
  void hungLedgerIsTheCauseOfAMissingBlock() {
    claim("peer", 2);
    ChannelLifecycle channel = join(CHAIN, 0);
    after(40, channel);

    loop.block(StallDetector.GRACE_PERIOD);

    assertThat(observe(channel)).containsExactly(Cause.CANNOT_STORE);
  }

  @ParameterizedTest
  @EnumSource
  void applicationAndOperatorGetTheSameAnswer(Leadership mode) {
    leadership = mode;
    orderer.isUnreachable = true;
    gossip.outsiders.add("outsider");
    ChannelLifecycle channel = join(CHAIN, 0);

    after(2 * GRACE, channel);

    assertThat(channel.obstacle()).contains(detector.stalls().getFirst().detail());
  }

  @Test
  void nodeThatHasLeftDoesNotBlameItsPeers() {
    gossip.outsiders.add("outsider");
    ChannelLifecycle channel = join(CHAIN, 0);

    await(gossip.leave());

    assertThat(after(GRACE + 1, channel)).containsExactly(Cause.NO_PEERS);
    assertThat(detector.stalls().getFirst().detail()).isEqualTo("the node has left the channel");
  }

  @Test
  void largeBlockThatIsStillArrivingIsNoStall() {
    gossip.peer("peer", 0, 7, CHAIN::block);
    gossip.isSilent = true;
    gossip.responding.add(PEER);

    assertThat(after(600, join(CHAIN, 0))).isEmpty();
  }

  @Test
  void unusableJoinBlocksAreReportedTogetherUntilTheyAreGone() {
    detector.observe(List.of("a: empty", "b: empty"), List.of(), gossip.view(), loop.now());
    assertThat(detector.stalls())
        .extracting(Stall::detail)
        .containsExactly("a: empty (and 1 more, which the log lists)");

    detector.observe(List.of(), List.of(), gossip.view(), loop.now());

    assertThat(detector.stalls()).isEmpty();
  }

  @Test
  void channelWithoutALedgerIsStalledOnlyIfItShouldHaveOne() {
    store = LedgerStore.none();
    assertThat(observe(join(CHAIN, 0))).isEmpty();

    store = channel -> new NoLedger("not mounted");
    assertThat(observe(join(CHAIN, 0))).containsExactly(Cause.CANNOT_STORE);
  }

  /** Every way in which a node that is set to fetch blocks can have no source. */
  @ParameterizedTest
  @CsvSource({
    "STATIC, unreachable, false",
    "STATIC, unreachable, true",
    "STATIC, unlisted, false",
    "STATIC, unlisted, true",
    "ELECTED, unreachable, false",
    "ELECTED, unreachable, true",
    "ELECTED, unlisted, false",
    "ELECTED, unlisted, true"
  })
  void fetchingNodeWithoutASourceStaysStalled(Leadership mode, String orderers, boolean hasPeer) {
    leadership = mode;
    giveUpAfter(Duration.ofSeconds(5));
    orderer.isUnreachable = true;
    format = orderers.equals("unlisted") ? withoutOrderers(format) : format;
    if (hasPeer) {
      claim("peer", 1);
    }
    ChannelLifecycle channel = join(CHAIN, 0);
    after(2 * GRACE, channel);

    for (int second = 0; second < 600; second++) {
      assertThat(after(1, channel)).as("second %s", second).containsExactly(Cause.NO_ORDERER);
    }
  }

  @Test
  void leaderThatHasSteppedDownRecoversWithItsOrderer() {
    leadership = Leadership.ELECTED;
    giveUpAfter(Duration.ofSeconds(5));
    orderer.isUnreachable = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(after(2 * GRACE, channel)).containsExactly(Cause.NO_ORDERER);

    orderer.isUnreachable = false;

    assertThat(after(100, channel)).isEmpty();
    assertThat(after(600, channel)).isEmpty();
  }

  @Test
  void standbyThatIsConnectedToAnOrdererIsNotStalled() {
    leadership = Leadership.ELECTED;
    giveUpAfter(Duration.ofSeconds(5));
    orderer.isUnreachable = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    after(2 * GRACE, channel);

    orderer.isUnreachable = false;
    for (int second = 0;
        second < 100 && !gossip.measured.getOrDefault("watching", false);
        second++) {
      after(1, channel);
    }

    assertThat(channel.snapshot().delivery()).isEmpty();
    assertThat(observe(channel)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {-60, 60})
  void wallClockDoesNotDecideWhetherTheOrdererIsBack(long jumpSeconds) {
    leadership = Leadership.ELECTED;
    giveUpAfter(Duration.ofSeconds(5));
    orderer.isUnreachable = true;
    ChannelLifecycle channel = join(CHAIN, 0);
    after(2 * GRACE, channel);
    orderer.isUnreachable = false;
    for (int second = 0; second < 100 && channel.snapshot().delivery().isEmpty(); second++) {
      after(1, channel);
    }

    loop.jumpWall(Duration.ofSeconds(jumpSeconds));

    loop.advance(1);
    assertThat(channel.obstacle().orElseThrow()).contains("has stepped down");
    loop.advance(delivery.connectTimeout().toSeconds() + 1);
    assertThat(channel.obstacle()).isEmpty();
  }

  @Test
  void nodeThatNeverFetchesNeedsNoOrderer() {
    format = withoutOrderers(format);
    gossip.outsiders.add("outsider");

    assertThat(after(600, join(CHAIN, 0))).isEmpty();
  }

  private void giveUpAfter(Duration time) {
    delivery =
        new DeliverySettings(
            delivery.firstPause(),
            delivery.longestPause(),
            delivery.connectTimeout(),
            time,
            delivery.lagTimeout());
  }

  private static BlockFormat withoutOrderers(BlockFormat format) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            method.getName().equals("orderingService")
                ? Optional.of(new OrderingService("etcdraft", List.of()))
                : method.invoke(format, arguments);
    return (BlockFormat)
        Proxy.newProxyInstance(
            BlockFormat.class.getClassLoader(), new Class<?>[] {BlockFormat.class}, handler);
  }
}
