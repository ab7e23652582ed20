// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;

/** Reports events about the blocks of one channel. */
@InternalApi
public record BlockReports(ChannelId channel, GossipMetrics metrics, Rejections rejections) {

  public BlockReports(ChannelId channel, NodeServices<?> services) {
    this(channel, services.metrics(), services.rejections());
  }

  /** Reports a rejected block. */
  public void rejected(Rejection reason, PkiId source, long number) {
    rejected(reason, source, Long.toUnsignedString(number));
  }

  public void rejected(Rejection reason, PkiId source, String detail) {
    rejections.add(reason, source, detail);
  }

  public void delivered(
      long number, Bytes block, BlockRoute route, PkiId from, Duration sinceArrival) {
    metrics.on(
        new GossipEvent.BlockDelivered(channel, number, route, from, block.length(), sinceArrival));
  }

  /**
   * Reports a block that does not belong to the chain. Not used for blocks that have just arrived
   * from a peer.
   */
  public void forked(String source, String detail) {
    rejections.add(Rejection.WRONG_PREVIOUS_HASH, source, detail);
  }

  /** Reports delivered blocks that turned out to belong to a fork. */
  public void withdrawn(BlockRange fork, String reason) {
    forked(
        "earlier deliveries",
        "%s to %s: these blocks %s"
            .formatted(
                Long.toUnsignedString(fork.from()), Long.toUnsignedString(fork.to() - 1), reason));
  }

  /** Reports that {@code count} blocks below the given number were skipped. */
  public void skipped(long below, long count) {
    metrics.on(new GossipEvent.BlocksSkipped(channel, below, count));
  }
}
