// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how much heap the channels occupy while a node runs. The estimate covers each channel's
 * configuration, state and metrics, but not its blocks. If the heap size were not checked against
 * this estimate, a node with too little heap would collect garbage forever instead of starting.
 *
 * <p>The static methods check join blocks. An instance follows the configurations of one node's
 * open channels as they are updated, and is thread-safe.
 */
@InternalApi
public final class ChannelMemory {
  private static final long NODE_BYTES = 20_000_000;
  private static final long CHANNEL_BYTES = 34_000;

  /**
   * The memory that the first use of an MSP takes in addition to its serialized form, as a multiple
   * of that form. This is an upper bound: certificates take more than CRLs.
   */
  private static final double PARSED_FACTOR = 2.6;

  /** The memory that each further use of an MSP takes, for policies and TLS certificates. */
  private static final long ORGANIZATION_BYTES = 4_000;

  /**
   * If the heap is larger than the estimate multiplied by this factor, it has enough room for
   * blocks and garbage.
   */
  private static final int HEADROOM_FACTOR = 2;

  /** Added channels may use the heap that the node itself leaves free, divided by this value. */
  private static final int HEAP_SHARE = 4;

  private final ConfigurationPool pool = new ConfigurationPool();
  private final long heap;
  private final LongSupplier lasting;
  private final Map<ChannelId, Reservation> reservations = new HashMap<>();
  private final Estimate estimate = new Estimate();

  private record Reservation(ChannelConfig joined, ChannelConfig newest) {}

  /** Creates an instance for the heap of this process. */
  public ChannelMemory() {
    this(Runtime.getRuntime().maxMemory(), ChannelMemory::longLivedHeapBytes);
  }

  ChannelMemory(long heap, LongSupplier lasting) {
    this.heap = heap;
    this.lasting = lasting;
  }

  /** Returns the pool through which the channels share their MSPs. */
  public ConfigurationPool pool() {
    return pool;
  }

  /**
   * Accounts for a channel's newest configuration, unless the channels would outgrow the heap.
   *
   * @param joined the configuration in the join block, which stays in memory
   * @return the problem and its fix, or empty if the configuration fits
   */
  synchronized Optional<String> reserve(ChannelConfig joined, ChannelConfig newest) {
    long before = estimate.bytes;
    Reservation next = new Reservation(joined, newest);
    Reservation previous = replace(joined.channel(), next);
    long needed = estimate.bytes;
    if (needed <= before || needed <= heap / HEADROOM_FACTOR || needed <= lasting.getAsLong()) {
      return Optional.empty();
    }
    var _ = replace(joined.channel(), previous);
    return Optional.of(
        "a heap of %s MB has no room for its MSPs and CRLs; restart with -Xmx%sm or more"
            .formatted(heap >> 20, (HEADROOM_FACTOR * needed) >> 20));
  }

  /** Goes back to the configuration that is in effect, unless the channel has been released. */
  synchronized void revert(ChannelConfig joined, ChannelConfig inEffect) {
    if (reservations.containsKey(joined.channel())) {
      var _ = replace(joined.channel(), new Reservation(joined, inEffect));
    }
  }

  /** Removes a channel from the estimate. */
  synchronized void release(ChannelId channel) {
    var _ = replace(channel, /* next= */ null);
  }

  private @Nullable Reservation replace(ChannelId channel, @Nullable Reservation next) {
    Reservation previous = reservations.remove(channel);
    if (next != null) {
      reservations.put(channel, next);
      estimate.change(next, 1);
    }
    if (previous != null) {
      estimate.change(previous, -1);
    }
    return previous;
  }

  /** A running total that counts each distinct MSP once. */
  private static final class Estimate {
    private final Map<Bytes, Integer> serialized = new HashMap<>();
    private final Map<Bytes, Integer> parsed = new HashMap<>();
    private long bytes = NODE_BYTES;

    /** Adds a channel if {@code sign} is 1, and removes it if {@code sign} is -1. */
    void change(Reservation channel, int sign) {
      List<Bytes> newest = ConfigurationPool.mspsOf(channel.newest()).toList();
      bytes += sign * CHANNEL_BYTES;
      for (Bytes msp : newest) {
        long perUse = Math.min(ORGANIZATION_BYTES, msp.length());
        bytes += sign * perUse;
        count(parsed, msp, sign, (long) (PARSED_FACTOR * msp.length()) - perUse);
      }
      Stream.concat(ConfigurationPool.mspsOf(channel.joined()), newest.stream())
          .forEach(msp -> count(serialized, msp, sign, msp.length()));
    }

    private void count(Map<Bytes, Integer> users, Bytes msp, int sign, long size) {
      int before = users.getOrDefault(msp, 0);
      if (before == 0 || before + sign == 0) {
        bytes += sign * size;
      }
      users.compute(msp, (same, old) -> before + sign == 0 ? null : before + sign);
    }
  }

  /** Returns the number of bytes that an idle node with these channels retains. */
  static long of(List<ChannelConfig> channels) {
    Estimate estimate = new Estimate();
    channels.forEach(channel -> estimate.change(new Reservation(channel, channel), 1));
    return estimate.bytes;
  }

  /**
   * Checks that this process has enough heap for the channels.
   *
   * @throws SetupException if the heap is too small; the message gives the required size
   */
  public static void require(List<ChannelConfig> channels) {
    long needed = of(channels);
    long heap = Runtime.getRuntime().maxMemory();
    if (needed > heap / HEADROOM_FACTOR) {
      require(channels.size(), needed, heap, longLivedHeapBytes());
    }
  }

  /**
   * Checks that one more channel leaves the rest of the heap to the node's buffers. A channel that
   * already has a ledger is exempt, so that a restart or an upgrade does not drop any channels.
   *
   * @throws SetupException if it does not
   */
  public static void requireRoomFor(
      JoinBlock added, Collection<JoinBlock> joined, LedgerStore ledgers) {
    requireRoomFor(added, joined, ledgers, Runtime.getRuntime().maxMemory());
  }

  static void requireRoomFor(
      JoinBlock added, Collection<JoinBlock> joined, LedgerStore ledgers, long heap) {
    Stream<JoinBlock> all = Stream.concat(joined.stream(), Stream.of(added));
    if (!ledgers.contains(added) && !fit(all.map(JoinBlock::config).toList(), heap)) {
      throw new SetupException(
          "%s: a heap of %s MB has no room for more channels; increase the heap with -Xmx, or leave a channel"
              .formatted(added.source(), heap >> 20));
    }
  }

  private static boolean fit(List<ChannelConfig> channels, long heap) {
    return of(channels) - NODE_BYTES <= (heap - NODE_BYTES) / HEAP_SHARE;
  }

  /**
   * Returns the space available for long-lived objects. Some collectors divide the heap into pools,
   * so this is the size of the largest pool, minus a reserve of 5%. Without that reserve, the JVM
   * would do little but collect garbage.
   */
  private static long longLivedHeapBytes() {
    long largest =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getUsage().getMax())
            .max()
            .orElse(Long.MAX_VALUE);
    return largest - largest / 20;
  }

  static void require(int channels, long needed, long heap, long lasting) {
    if (needed > lasting) {
      throw new SetupException(
          "%s channels need %s MB of memory, but a heap of %s MB has room for %s MB; start with -Xmx%sm, or with fewer channels"
              .formatted(
                  channels,
                  needed >> 20,
                  heap >> 20,
                  lasting >> 20,
                  (HEADROOM_FACTOR * needed) >> 20));
    }
  }
}
