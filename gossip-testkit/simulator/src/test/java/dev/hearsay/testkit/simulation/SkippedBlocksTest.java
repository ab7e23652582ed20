// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that reports its height gets skipped blocks once a peer has them again. */
class SkippedBlocksTest {

  /** The first block of the peer that is always there. */
  private static final int FIRST = 150;

  private static final int LAST = 449;

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  private static void skipOldBlocks(LateJoiner late) {
    late.serve(late.peers.getFirst(), LAST, 100, number -> number >= FIRST);
    late.await(25, () -> late.delivered.size() > LAST - FIRST);
    assertThat(late.skipped).containsExactly(new BlockRange(1, FIRST));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "30, false", "30, true", "900, false", "900, true"})
  void blocksArriveOnceSoonAfterTheirHolderReturns(int seconds, boolean isForeign) {
    LateJoiner late = new LateJoiner(seconds, 2, isForeign);
    late.actAsSubscriber();
    skipOldBlocks(late);
    late.simulation.run(Duration.ofSeconds(seconds));

    late.serve(late.peers.getLast(), FIRST - 1, 100, _ -> true);
    late.await(15, () -> late.height > LAST);
    late.requests.clear();
    late.simulation.run(Duration.ofMinutes(2));

    assertThat(late.delivered).containsExactlyInAnyOrderElementsOf(numbers(1, LAST));
    assertThat(late.requests).noneMatch(request -> request.peer().equals(late.peers.getFirst()));
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 100, 500})
  void peerThatHasDeniedTheBlocksIsAskedAgainWithinAMinute(int seconds) {
    LateJoiner late = new LateJoiner(seconds, 1, false);
    late.actAsSubscriber();
    skipOldBlocks(late);
    late.simulation.run(Duration.ofSeconds(seconds));
    assertThat(late.requests)
        .filteredOn(request -> request.range().first() < FIRST)
        .hasSizeLessThan(60);

    late.serve(late.peers.getFirst(), LAST, 100, _ -> true);

    late.await(55, () -> late.height > LAST);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 70, FIRST})
  void onlyBlocksFromTheHighestReportedHeightOnAreFetched(long highest) {
    LateJoiner late = new LateJoiner(highest, 1, false);
    skipOldBlocks(late);
    late.delivered.clear();

    late.node.command(new Command.UpdateLedgerHeight(CHANNEL, highest));
    late.actAsSubscriber();
    late.serve(late.peers.getFirst(), LAST, 100, _ -> true);
    late.simulation.run(Duration.ofMinutes(1));

    assertThat(late.delivered).containsExactlyInAnyOrderElementsOf(numbers(highest, FIRST - 1));
  }

  @Test
  void heightThatTheNodeReportsForALogFetchesNothing() {
    LateJoiner late = new LateJoiner(1, 1, false);
    late.node.command(new Command.UpdateLedgerHeight(CHANNEL, 1, Bytes.EMPTY));
    skipOldBlocks(late);
    late.requests.clear();

    late.serve(late.peers.getFirst(), LAST, 100, _ -> true);
    late.simulation.run(Duration.ofMinutes(2));

    assertThat(late.requests).isEmpty();
  }

  @Test
  void blockThatTheApplicationPublishesIsNotDeliveredLater() {
    LateJoiner late = new LateJoiner(1, 1, false);
    late.actAsSubscriber();
    skipOldBlocks(late);

    late.node.command(late.simulation.gossip(CHANNEL, 7, late.block(7, 100)));
    late.serve(late.peers.getFirst(), LAST, 100, _ -> true);
    late.simulation.run(Duration.ofMinutes(1));

    assertThat(late.delivered).doesNotContain(7L).doesNotHaveDuplicates().hasSize(LAST - 1);
  }

  @Test
  void onlySourceInAnotherOrganizationKeepsSupplyingLaterBlocks() {
    LateJoiner late = new LateJoiner(1, 1, true);
    late.actAsSubscriber();
    skipOldBlocks(late);

    for (long number = LAST + 1; number < LAST + 30; number++) {
      long newest = number;
      late.peers.getFirst().command(new Command.UpdateLedgerHeight(CHANNEL, newest + 1));
      late.await(10, () -> late.delivered.contains(newest));
    }

    assertThat(late.delivered).containsExactlyInAnyOrderElementsOf(numbers(FIRST, LAST + 29));
  }
}
