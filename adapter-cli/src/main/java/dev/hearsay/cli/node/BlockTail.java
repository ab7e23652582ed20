// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.commit.CommitListener;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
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
  private final Lock lock = new ReentrantLock();
  private final Map<BlockId, BlockDelivered> deliveries = BoundedCollections.map(MAX_PENDING);

  private record BlockId(ChannelId channel, long number) {}

  /** Creates a listener that prints to {@code lines}. */
  public BlockTail(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof BlockDelivered delivery) {
      lock.lock();
      try {
        deliveries.put(new BlockId(delivery.channel(), delivery.number()), delivery);
      } finally {
        lock.unlock();
      }
    }
  }

  private Optional<BlockDelivered> delivery(BlockId id) {
    lock.lock();
    try {
      return Optional.ofNullable(deliveries.remove(id));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void committed(BlockSummary block, Bytes hash, int bytes) {
    ChannelId channel = block.channel();
    String origin =
        delivery(new BlockId(channel, block.number())).map(BlockTail::origin).orElse("");
    lines.accept(
        "%s #%s %s %s %s, %s bytes%s"
            .formatted(
                channel,
                Long.toUnsignedString(block.number()),
                start(hash),
                block.transactions(),
                block.transactions() == 1 ? "transaction" : "transactions",
                bytes,
                origin));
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
