// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.stream.Stream;

/**
 * The heap that channels take as long as a node runs, blocks aside: their configurations, and the
 * state and metrics of each. Without it, a node would collect garbage for ever instead of starting.
 */
final class ChannelMemory {
  private static final long NODE_BYTES = 20_000_000;
  private static final long CHANNEL_BYTES = 34_000;

  /** The definition of an organization is there as it came, in the block, and as certificates. */
  private static final double COPIES = 3.6;

  /** A larger heap than this leaves room for blocks and garbage. */
  private static final int COMFORTABLE = 2;

  private ChannelMemory() {}

  /** The bytes that a node with these channels keeps while no blocks come. */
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
   * Checks that the heap of this process can hold channels.
   *
   * @throws SetupException if it cannot, with the heap that is needed
   */
  static void require(List<ChannelConfig> channels) {
    long needed = of(channels);
    long heap = Runtime.getRuntime().maxMemory();
    if (needed > heap / COMFORTABLE) {
      require(channels.size(), needed, heap, lastingBytes());
    }
  }

  /**
   * The largest part of the heap, which is for objects that stay if the collector divides it. A
   * twentieth is left, or it would hardly do anything else than collect.
   */
  private static long lastingBytes() {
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
                  channels, needed >> 20, heap >> 20, lasting >> 20, (COMFORTABLE * needed) >> 20));
    }
  }
}
