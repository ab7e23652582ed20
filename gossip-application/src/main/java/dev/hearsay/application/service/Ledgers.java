// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.BlockLogReadException;
import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The application's ledgers, from which old blocks are served to other peers. Thread-safe. */
final class Ledgers {

  private static final Logger LOG = LoggerFactory.getLogger(Ledgers.class);

  private final Map<ChannelId, BlockReader> readers = new ConcurrentHashMap<>();
  private final RepeatFilter<ChannelId> warnings = new RepeatFilter<>(Duration.ofMinutes(1), 100);
  private final Supplier<Now> clock;
  private final GossipMetrics metrics;

  Ledgers(Supplier<Now> clock, GossipMetrics metrics) {
    this.clock = clock;
    this.metrics = metrics;
  }

  void put(ChannelId channel, BlockReader ledger) {
    readers.put(channel, ledger);
  }

  boolean contains(ChannelId channel) {
    return readers.containsKey(channel);
  }

  void remove(ChannelId channel) {
    readers.remove(channel);
  }

  /**
   * Returns a reader for a channel's ledger. The reader never throws. If the application has not
   * registered a ledger, the reader does not find any blocks.
   */
  BlockReader of(ChannelId channel) {
    BlockReader ledger = readers.getOrDefault(channel, number -> Optional.empty());
    return number -> read(ledger, channel, number);
  }

  private Optional<Bytes> read(BlockReader ledger, ChannelId channel, long number) {
    try {
      return Objects.requireNonNull(ledger.read(number), "the ledger returned null");
    } catch (Throwable unreadable) {
      metrics.on(new GossipEvent.BlockUnreadable(channel, number));
      if (warnings.tryPass(channel, clock.get().elapsedNanos()).isPresent()) {
        warn(channel, number, unreadable);
      }
      return Optional.empty();
    }
  }

  private static void warn(ChannelId channel, long number, Throwable failure) {
    if (failure instanceof BlockLogReadException known) {
      LOG.warn(
          "cannot serve block {} of channel '{}' to a peer because the block cannot be read ({}):"
              + " check the disk; {}",
          Long.toUnsignedString(number),
          channel,
          known.getMessage(),
          known.repair());
    } else {
      LOG.warn(
          "cannot serve block {} of channel '{}' to a peer because the block cannot be read",
          Long.toUnsignedString(number),
          channel,
          CallbackFailure.printable(failure));
    }
  }
}
