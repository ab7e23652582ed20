// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Estimates how much heap the channels occupy while a node runs. The estimate covers each channel's
 * configuration, state and metrics, but not its blocks. If the heap size were not checked against
 * this estimate, a node with too little heap would collect garbage forever instead of starting.
 */
@InternalApi
public final class ChannelMemory {
  private static final long NODE_BYTES = 20_000_000;
  private static final long CHANNEL_BYTES = 34_000;

  /**
   * The overhead factor for an organization's definition. The definition is held in memory three
   * times: in its original form, as part of the block, and as certificates.
   */
  private static final double COPIES = 3.6;

  /**
   * If the heap is larger than the estimate multiplied by this factor, it has enough room for
   * blocks and garbage.
   */
  private static final int HEADROOM_FACTOR = 2;

  /** Added channels may use the heap that the node itself leaves free, divided by this value. */
  private static final int HEAP_SHARE = 4;

  private ChannelMemory() {}

  /** Returns the number of bytes that an idle node with these channels retains. */
  static long of(List<ChannelConfig> channels) {
    long organizations =
        channels.stream()
            .flatMap(channel ->
                Stream.concat(channel.applicationOrgs().stream(), channel.ordererOrgs().stream()))
            .map(Organization::msp)
            .mapToLong(definition -> definition.length())
            .sum();
    return NODE_BYTES + CHANNEL_BYTES * channels.size() + (long) (COPIES * organizations);
  }

  /**
   * Checks that this process has enough heap for the channels.
   *
   * @throws SetupException if the heap is too small; the message gives the required size
   */
  static void require(List<ChannelConfig> channels) {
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
