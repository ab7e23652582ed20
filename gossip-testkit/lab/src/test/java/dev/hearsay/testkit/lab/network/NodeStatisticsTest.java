// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.testkit.contracts.GossipMetricsContract;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeStatisticsTest extends GossipMetricsContract {
  private final NodeStatistics statistics = new NodeStatistics();

  @Override
  protected GossipMetrics listener() {
    return statistics;
  }

  @Override
  protected long messagesSent(GossipMetrics listener) {
    return statistics.messages();
  }

  @Test
  void countsMessagesDialsAndRejections() {
    Lane any = Lane.CONTROL;
    statistics.on(new GossipEvent.MessageSent(PkiId.NONE, any, 1));
    statistics.on(new GossipEvent.MessageReceived(PkiId.NONE, any, 1));
    statistics.on(new GossipEvent.DialStarted(Endpoint.NONE));
    statistics.on(new GossipEvent.Rejected(Rejection.STALE_ALIVE, "peer1", ""));
    statistics.on(new GossipEvent.Rejected(Rejection.STALE_ALIVE, "peer1", ""));

    assertThat(statistics.messages()).isEqualTo(2);
    assertThat(statistics.dials()).isEqualTo(1);
    assertThat(statistics.rejections()).isEqualTo(Map.of(Rejection.STALE_ALIVE, 2L));
  }

  @Test
  void countsBytesBlockCopiesAndSignatures() {
    statistics.on(new GossipEvent.MessageSent(PkiId.NONE, Lane.BLOCKS, 1_000));
    statistics.on(new GossipEvent.MessageSent(PkiId.NONE, Lane.CONTROL, 10));
    statistics.on(new GossipEvent.BlockPushed(ChannelId.of("c"), 1, 3));
    statistics.on(new GossipEvent.SignaturesChecked(2));

    assertThat(statistics.bytesSent()).isEqualTo(1_010);
    assertThat(statistics.blockCopies()).isEqualTo(3);
    assertThat(statistics.signatures()).isEqualTo(2);
  }

  @Test
  void ignoresOtherEvents() {
    statistics.on(new GossipEvent.HiddenFromOtherOrgs());

    assertThat(statistics.messages() + statistics.dials()).isZero();
    assertThat(statistics.rejections()).isEmpty();
  }
}
