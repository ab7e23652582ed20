// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.startup;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.peer.startup.Readiness.MAJORITY_TIMEOUT;
import static dev.hearsay.peer.startup.Readiness.SETTLING_TIME;
import static dev.hearsay.peer.startup.Readiness.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.Heights;
import dev.hearsay.peer.startup.Readiness.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration NEVER = Duration.ofHours(1);

  private final Readiness readiness = new Readiness();
  private final List<Transition> transitions = new ArrayList<>();
  private List<String> obstacles = List.of();
  private List<String> stalls = List.of();
  private long elapsedNanos = -INTERVAL.toNanos();

  @Test
  void nodeWithoutChannelsIsReady() {
    assertThat(observe()).isEmpty();
  }

  @Test
  void nodeThatIsLevelWithItsPeersIsReadyAfterTheSettlingTime() {
    assertThat(timeUntilReady(_ -> heights(100, 100, 100, 101))).isEqualTo(SETTLING_TIME);
  }

  @Test
  void nodeThatIsAloneIsReadyAfterTheTimeout() {
    assertThat(observe(heights(1, 1))).containsExactly("channel 'mychannel' has no peers yet");

    assertThat(timeUntilReady(_ -> heights(1, 1))).isEqualTo(TIMEOUT.minus(INTERVAL));
  }

  @Test
  void nodeThatLacksProvenBlocksIsNotReadyEvenIfItIsAlone() {
    assertThat(timeUntilReady(_ -> heights(10, 610))).isEqualTo(NEVER);
    assertThat(observe(heights(10, 610)))
        .containsExactly(
            "channel 'mychannel' is at height 10, but verified blocks prove height 610");
  }

  @Test
  void nodeIsNotReadyUntilItHasCaughtUpWithAnIdleChannel() {
    assertThat(timeUntilReady(tick -> heights(tick, tick, 200, 200)))
        .isEqualTo(INTERVAL.multipliedBy(200 - Readiness.TOLERANCE));
  }

  @Test
  void reasonNamesTheHighestBelievedHeightThroughoutACatchUp() {
    assertThat(List.of(observe(heights(10, 10, 610)), observe(heights(12, 90, 610))))
        .allMatch(problems -> problems.getFirst().endsWith("peers report height 610"));
  }

  @Test
  void laggingPeerThatAnswersFirstDoesNotMakeTheNodeReady() {
    assertThat(observe(heights(10, 10, 10))).isNotEmpty();
    LongStream.range(0, 10).forEach(_ -> observe(heights(10, 10, 10, 610)));

    assertThat(observe(heights(10, 10, 10, 610)))
        .containsExactly("channel 'mychannel' is at height 10, but peers report height 610");
  }

  @Test
  void peerThatUnderstatesItsHeightDoesNotMakeTheNodeReady() {
    assertThat(timeUntilReady(tick -> heights(tick, tick, 0, 200, 200)))
        .isEqualTo(INTERVAL.multipliedBy(200 - Readiness.TOLERANCE));
  }

  @ParameterizedTest
  @ValueSource(longs = {200, Long.MAX_VALUE, HIGHEST})
  void lyingPeerDelaysReadinessOnlyByTheTimeout(long lie) {
    assertThat(timeUntilReady(_ -> heights(100, 100, lie))).isEqualTo(TIMEOUT);
  }

  @Test
  void steadyTrafficDoesNotProlongALie() {
    assertThat(timeUntilReady(tick -> heights(tick, tick, tick, tick + 1_000))).isEqualTo(TIMEOUT);
  }

  @Test
  void lyingMajorityCannotKeepTheNodeUnreadyByFeedingItBlocks() {
    assertThat(timeUntilReady(tick -> heights(tick, tick, HIGHEST, HIGHEST, tick)))
        .isEqualTo(MAJORITY_TIMEOUT);
  }

  @Test
  void lyingPeerThatComesAndGoesDoesNotRestartTheTimeout() {
    assertThat(timeUntilReady(tick -> tick % 4 == 3 ? heights(9, 9) : heights(9, 9, HIGHEST)))
        .isEqualTo(TIMEOUT);
  }

  @Test
  void readyNodeIgnoresLiesAndTheLossOfItsPeers() {
    becomeReady();

    assertThat(observe(heights(100, 100, HIGHEST))).isEmpty();
    assertThat(observe(heights(100, 100))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50, 5_000})
  void steadyTrafficNeverMakesAReadyNodeUnready(int blocksPerTick) {
    Random random = new Random(blocksPerTick);
    LongFunction<Heights> traffic =
        tick -> {
          long end = (tick + 2) * blocksPerTick;
          return heights(end - random.nextInt(2 * blocksPerTick), end, end, end - blocksPerTick);
        };
    assertThat(timeUntilReady(traffic)).isLessThan(TIMEOUT);

    assertThat(LongStream.range(100, 10_000).mapToObj(traffic).map(this::observe))
        .allMatch(List::isEmpty);
  }

  @Test
  void readyNodeThatStandsStillBehindProvenBlocksIsUnreadyUntilItCatchesUp() {
    becomeReady();

    for (long tick = 1; tick < TIMEOUT.dividedBy(INTERVAL); tick++) {
      assertThat(observe(heights(100, 700, 700))).isEmpty();
    }
    assertThat(observe(heights(100, 700, 700))).hasSize(1);
    assertThat(observe(heights(700, 700, 700))).isEmpty();
  }

  @Test
  void slowBurstNeverMakesAReadyNodeUnready() {
    becomeReady();

    assertThat(LongStream.range(0, 1_000).mapToObj(tick -> observe(heights(100 + tick / 20, 700))))
        .allMatch(List::isEmpty);
  }

  @Test
  void eachChangeIsReportedOnce() {
    stalls = List.of("no orderer");
    assertThat(timeUntilReady(_ -> heights(100, 100, 100))).isEqualTo(NEVER);
    assertThat(transitions).isEmpty();

    for (List<String> next : List.of(List.<String>of(), List.of("disk full"), List.<String>of())) {
      stalls = next;
      observe(heights(100, 100, 100));
      assertThat(observe(heights(100, 100, 100))).isEqualTo(next);
    }

    assertThat(transitions)
        .containsExactly(Transition.CAUGHT_UP, Transition.STALLED, Transition.RECOVERED);
  }

  @Test
  void everyChannelMustCatchUp() {
    Heights other = new Heights(ChannelId.of("other"), 1, 50, List.of(50L));
    LongStream.range(0, 10).forEach(_ -> observe(heights(9, 9, 9), other));

    assertThat(observe(heights(9, 9, 9), other)).singleElement().asString().contains("'other'");
    assertThat(observe(heights(9, 9, 9))).isEmpty();
  }

  @Test
  void joiningAChannelDoesNotInterruptReadiness() {
    becomeReady();

    assertThat(observe(heights(100, 100, 100), new Heights(ChannelId.of("new"), 1, 1, List.of())))
        .isEmpty();
  }

  @Test
  void obstacleHoldsUpOnlyAStartingNode() {
    obstacles = List.of("no source");
    assertThat(timeUntilReady(_ -> heights(100, 100, 100))).isEqualTo(NEVER);

    obstacles = List.of();
    becomeReady();

    obstacles = List.of("no source");
    assertThat(observe(heights(100, 100, 100))).isEmpty();
  }

  private void becomeReady() {
    assertThat(timeUntilReady(_ -> heights(100, 100, 100))).isLessThan(NEVER);
  }

  /** Reports the heights for ticks 0, 1, 2, and so on, until the node is ready. */
  private Duration timeUntilReady(LongFunction<Heights> heightsAtTick) {
    long tick = 0;
    while (tick < NEVER.dividedBy(INTERVAL) && !observe(heightsAtTick.apply(tick)).isEmpty()) {
      tick++;
    }
    return INTERVAL.multipliedBy(tick);
  }

  private List<String> observe(Heights... channels) {
    elapsedNanos += INTERVAL.toNanos();
    readiness
        .observe(List.of(channels), obstacles, stalls, new Now(elapsedNanos, Instant.EPOCH))
        .ifPresent(transitions::add);
    return readiness.problems();
  }

  private static Heights heights(long ledger, long proven, long... claims) {
    return new Heights(CHANNEL, ledger, proven, LongStream.of(claims).boxed().toList());
  }
}
