// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New blocks that wait behind a gap do not slow down the blocks that close the gap. */
@Tag("slow")
class BusyCatchUpTest {

  private static final int NEW_BLOCK_BYTES = 50_000;

  @ParameterizedTest
  @CsvSource({"256, 2500, 100, 1", "64, 600, 50000, 3"})
  void lateJoinerCatchesUpWhileFiftyBlocksArrivePerSecond(
      long heapMebibytes, int oldBlocks, int oldBytes, int peers) {
    catchUp(1, heapMebibytes, oldBlocks, oldBytes, peers);
  }

  @Test
  @Tag("nightly")
  void lateJoinerCatchesUpWithAnyHeap() {
    long seed = 0;
    for (long heap : new long[] {64, 128, 256, 512, 2_048}) {
      for (int peers : new int[] {1, 3}) {
        catchUp(++seed, heap, 5_000, 100, peers);
        catchUp(++seed, heap, 2_000, NEW_BLOCK_BYTES, peers);
      }
    }
  }

  private static void catchUp(long seed, long mebibytes, int oldBlocks, int oldBytes, int peers) {
    HeapLimits heap = new HeapLimits(mebibytes << 20);
    LateJoiner late = new LateJoiner(seed, peers, false, heap.applyTo(NodeSettings.defaults()));
    late.node.command(heap.asCommand());
    late.node.command(new Command.RequireEveryBlock(CHANNEL, true));
    late.peers.forEach(peer -> late.serve(peer, oldBlocks, oldBytes, _ -> true));

    // One peer supplies 220 blocks per second in ranges, but only 20 one by one.
    long newest = oldBlocks;
    do {
      newest++;
      SimulatedNode writer = late.peers.getFirst();
      writer.command(late.simulation.gossip(CHANNEL, newest, late.block(newest, NEW_BLOCK_BYTES)));
      Command report = new Command.UpdateLedgerHeight(CHANNEL, newest + 1);
      late.simulation.run(Duration.ofMillis(20));
      writer.command(report);
      assertThat(newest).as("seed %s at %s", seed, late.height).isLessThan(oldBlocks * 2L);
      // Once the gap has closed, the application does have a backlog for a moment.
      if (late.height < oldBlocks - 100 && newest % 10 == 0) {
        assertThat(Networks.rejections(late.node))
            .as("seed %s", seed)
            .doesNotContain(Rejection.SUBSCRIBER_FULL);
      }
    } while (late.height < newest - 10);

    assertThat(late.mostWaitingBytes).as("seed %s", seed).isLessThan(heap.unreadBlocks());
  }

  @Test
  void channelWithoutMemoryGetsTheOneLaterBlockThatASkipNeeds() {
    LateJoiner late = new LateJoiner(1, 1, false);
    // A limit below zero is what remains once other channels have exceeded the total.
    late.node.command(new Command.LimitMemory(1 << 30, -1, 1 << 30, 1 << 30));
    late.serve(late.peers.getFirst(), 300, 100, number -> number >= 100);

    late.await(20, () -> !late.skipped.isEmpty());

    assertThat(late.skipped).containsExactly(new BlockRange(1, 100));
    assertThat(late.delivered).hasSize(1);
  }
}
