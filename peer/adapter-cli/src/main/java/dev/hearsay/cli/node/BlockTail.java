// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.cli.support.Quantity;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that prints one line for each block in the node's channels, in order. The sender of a
 * block is taken from the node's delivery event for that block, so each such event is kept until
 * its block is committed.
 *
 * <p>Committing never waits for the reader. If too many lines are unread, only the numbers of later
 * blocks are kept, and their lines are created from the ledger, without a sender. Thread-safe.
 *
 * <pre>mychannel #7 3f6b0475691109af 1 transaction, 2101 bytes, pushed by 5ed1bd12fe4a in 1.9 ms
 * </pre>
 */
public final class BlockTail extends CommitListener.Ignoring implements InlineListener {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The limit on unread lines, which take about 8 MB. */
  static final int MAX_UNREAD = 50_000;

  private static final int MAX_PENDING = 10_000;
  private static final int HASH_BYTES = 8;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Consumer<String> lines;
  private final Map<BlockId, BlockDelivered> deliveries =
      Collections.synchronizedMap(BoundedCollections.map(MAX_PENDING));

  private final ThreadPool printer = Threads.pool("tail", 1);
  private final Semaphore room = new Semaphore(MAX_UNREAD);

  /** The last block of each channel whose lines will have to be created from the ledger. */
  private final Map<ChannelId, Long> lastDeferred = new ConcurrentHashMap<>();

  private volatile Replayer ledgers = (channel, number, listener) -> false;

  /** Reads the blocks in the node's ledgers. */
  @FunctionalInterface
  public interface Replayer {
    /** Reports a block as committed again, or returns false if the block is not stored. */
    boolean replay(ChannelId channel, long number, CommitListener listener);
  }

  private record BlockId(ChannelId channel, long number) {}

  /** Creates a listener that prints to {@code lines}, which may block. */
  public BlockTail(Consumer<String> lines) {
    this.lines = lines;
  }

  void readFrom(Replayer stored) {
    ledgers = stored;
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
    long number = block.number();
    if (lastDeferred.replace(channel, number) != null) {
      return;
    }
    if (room.tryAcquire()) {
      String line = describe(block, hash, bytes) + (delivery == null ? "" : origin(delivery));
      printer.offer(() -> {
        lines.accept(line);
        room.release();
      });
    } else {
      lastDeferred.put(channel, number);
      printer.offer(() -> printDeferred(channel, number));
    }
  }

  private void printDeferred(ChannelId channel, long first) {
    CommitListener print =
        new CommitListener.Ignoring() {
          @Override
          public void committed(BlockSummary block, Bytes hash, int bytes) {
            lines.accept(describe(block, hash, bytes));
          }
        };
    long last = Objects.requireNonNull(lastDeferred.remove(channel));
    long missing = 0;
    for (long number = first; !BlockNumbers.isBelow(last, number); number++) {
      try {
        missing += ledgers.replay(channel, number, print) ? 0 : 1;
      } catch (RuntimeException unreadable) {
        missing++;
      }
    }
    if (missing > 0) {
      LOG.warn(
          "--tail omitted {} blocks of channel '{}': its reader is too slow, and they cannot be"
              + " read from the ledger",
          missing,
          channel);
    }
  }

  /** Ignores later blocks, and waits until the reader has received the remaining lines. */
  void finish(Duration timeout) {
    printer.shutdown();
    try {
      if (!printer.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        LOG.warn("--tail omitted the last blocks: its reader is too slow");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    printer.shutdownNow();
  }

  private static String describe(BlockSummary block, Bytes hash, int bytes) {
    return "%s #%s %s %s, %s bytes"
        .formatted(
            block.channel(),
            Long.toUnsignedString(block.number()),
            start(hash),
            Quantity.of(block.transactions(), "transaction"),
            bytes);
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
