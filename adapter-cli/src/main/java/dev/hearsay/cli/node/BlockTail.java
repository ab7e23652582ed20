// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A listener that prints one line for each block in the node's channels, in order. The sender of a
 * block is taken from the node's delivery event for that block, so each such event is kept until
 * its block is committed. Thread-safe.
 *
 * <pre>mychannel #7 3f6b0475691109af 1 transaction, 2101 bytes, pushed by 5ed1bd12fe4a in 1.9 ms
 * </pre>
 */
public final class BlockTail implements GossipMetrics, CommitListener {
  private static final int MAX_PENDING = 10_000;
  private static final int HASH_BYTES = 8;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Consumer<String> lines;
  private final Map<BlockId, BlockDelivered> deliveries =
      Collections.synchronizedMap(BoundedCollections.map(MAX_PENDING));

  private record BlockId(ChannelId channel, long number) {}

  /** Creates a listener that prints to {@code lines}. */
  public BlockTail(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof BlockDelivered delivery) {
      deliveries.put(new BlockId(delivery.channel(), delivery.number()), delivery);
    }
  }

  @Override
  public void committed(BlockSummary block, Bytes hash, int bytes) {
    ChannelId channel = block.channel();
    BlockDelivered delivery = deliveries.remove(new BlockId(channel, block.number()));
    lines.accept(
        "%s #%s %s %s, %s bytes%s"
            .formatted(
                channel,
                Long.toUnsignedString(block.number()),
                start(hash),
                Quantity.of(block.transactions(), "transaction"),
                bytes,
                delivery == null ? "" : origin(delivery)));
  }

  /**
   * Returns the first bytes of a hash, or a dash if the node's crypto adapter does not compute
   * hashes.
   */
  private static String start(Bytes hash) {
    return hash.isEmpty() ? "-" : hash.slice(0, HASH_BYTES).toHex();
  }

  private static String origin(BlockDelivered delivery) {
    double millis = delivery.sinceFirstSight().toNanos() / NANOS_PER_MILLI;
    return switch (delivery.route()) {
      case PUBLISHED -> ", published here";
      case PUSHED ->
          String.format(Locale.ROOT, ", pushed by %s in %.1f ms", delivery.from(), millis);
      case PULLED ->
          String.format(Locale.ROOT, ", pulled from %s in %.1f ms", delivery.from(), millis);
    };
  }
}
