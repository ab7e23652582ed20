// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.testkit.contracts.GossipMetricsContract;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link BlockTail} beside another listener, as in a node. */
class BlockTailTest extends GossipMetricsContract {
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

    new BlockTail(lines::add).committed(new BlockSummary(channel, 7, 1, 1, 0), Bytes.EMPTY, 2101);

    assertThat(lines).containsExactly("mychannel #7 - 1 transaction, 2101 bytes");
  }
}
