// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.testkit.contracts.GossipMetricsContract;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link BlockTail} beside another listener, as in a node. */
class BlockTailTest extends GossipMetricsContract {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final RecordingMetrics beside = new RecordingMetrics();

  @Override
  protected GossipMetrics listener() {
    return GossipMetrics.all(List.of(new BlockTail(_ -> {}), beside));
  }

  @Override
  protected long messagesSent(GossipMetrics listener) {
    return beside.count(GossipEvent.MessageSent.class);
  }

  @Test
  void blockWithoutAKnownHashHasADash() {
    ChannelId channel = ChannelId.of("mychannel");
    List<String> lines = new ArrayList<>();

    BlockTail tail = new BlockTail(lines::add);
    tail.committed(new BlockSummary(channel, 7, 1, 1, 0), Bytes.EMPTY, 2101);
    tail.finish(TIMEOUT);

    assertThat(lines).containsExactly("mychannel #7 - 1 transaction, 2101 bytes");
  }

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void pausedReaderBlocksNoCommitAndThenGetsEveryBlockInOrder() {
    CompletableFuture<Void> reads = new CompletableFuture<>();
    List<String> lines = new ArrayList<>();
    List<Long> replayed = new ArrayList<>();
    BlockTail tail =
        new BlockTail(line -> {
          reads.join();
          lines.add(line);
        });
    tail.readFrom((channel, number, listener) -> {
      commit(channel, number, listener);
      return replayed.add(number);
    });
    List<ChannelId> channels = List.of(ChannelId.of("a"), ChannelId.of("b"));
    long queued = BlockTail.MAX_UNREAD / channels.size();
    List<Long> numbers = LongStream.range(0, queued + 1_000).boxed().toList();

    for (long number : numbers) {
      channels.forEach(channel -> commit(channel, number, tail));
      if (number == queued + 100) {
        reads.complete(null);
      }
    }
    tail.finish(TIMEOUT);

    assertThat(replayed).startsWith(queued);
    for (ChannelId channel : channels) {
      assertThat(lines.stream().filter(line -> line.startsWith(channel + " ")).toList())
          .isEqualTo(
              numbers.stream()
                  .map(number -> channel + " #" + number + " - 1 transaction, 9 bytes")
                  .toList());
    }
  }

  private static void commit(ChannelId channel, long number, CommitListener listener) {
    listener.committed(new BlockSummary(channel, number, 1, 1, 0), Bytes.EMPTY, 9);
  }
}
