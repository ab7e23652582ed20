// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The limits for publishers and subscribers.
 *
 * @param unpushed the limit on a channel's backlog of blocks waiting to be pushed. Above this
 *     limit, {@code gossip} makes its callers wait. Each copy in a peer's send queue counts
 *     separately.
 * @param maxWaitingPublishers the maximum number of waiting calls
 * @param unreadBlocks the limit on a subscription's unread blocks. Above this limit, the channel
 *     accepts only the lowest missing blocks. Above a second threshold, the channel does not accept
 *     any blocks. That threshold is twice this limit plus the number of blocks that can be under
 *     verification at one time. Blocks that are already being verified are still delivered.
 * @param unreadMessages the limit on a subscription's unread messages other than blocks; additional
 *     messages are dropped and counted. In a pass-through subscription, the space that one sender's
 *     messages occupy may not exceed the queue's free space. However, a message from a sender with
 *     no unread messages is accepted until the queue reaches twice the limit.
 * @param readerTimeout the time after which a subscription with too many unread blocks is closed if
 *     nothing has been read from it. This value is also the interval between checks, so closing can
 *     take up to twice this long.
 */
public record ServiceSettings(
    Load unpushed,
    int maxWaitingPublishers,
    Load unreadBlocks,
    Load unreadMessages,
    Duration readerTimeout) {

  private static final long MIB = 1L << 20;

  /**
   * Validates the values.
   *
   * @throws IllegalArgumentException if a limit for subscribers or waiting publishers is not
   *     positive
   */
  public ServiceSettings {
    Require.positive("maxWaitingPublishers", maxWaitingPublishers);
    requirePositive("unreadBlocks", unreadBlocks);
    requirePositive("unreadMessages", unreadMessages);
    Require.positive("readerTimeout", readerTimeout);
  }

  private static void requirePositive(String name, Load bound) {
    Require.that(
        bound.items() > 0 && bound.bytes() > 0, name, bound, "allow at least 1 message and 1 byte");
  }

  /** Returns a copy with the given limit on blocks waiting to be pushed. */
  public ServiceSettings withUnpushed(Load bound) {
    return with(values -> values.unpushed = bound);
  }

  /** Returns a copy with the given limit on both unread blocks and other unread messages. */
  public ServiceSettings withUnread(Load bound) {
    return with(values -> {
      values.unreadBlocks = bound;
      values.unreadMessages = bound;
    });
  }

  /** Returns a copy with the given reader timeout. */
  public ServiceSettings withReaderTimeout(Duration timeout) {
    return with(values -> values.readerTimeout = timeout);
  }

  /**
   * Returns the defaults. The push backlog is limited to 500 block copies or 32 MiB. A subscription
   * may have 1,000 unread blocks and 10,000 other unread messages, and each of the two kinds is
   * also limited to 64 MiB. The reader timeout is two minutes.
   */
  public static ServiceSettings defaults() {
    return new Builder().build();
  }

  /** Returns a modified copy, as in {@code with(values -> values.maxWaitingPublishers = 10)}. */
  public ServiceSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.unpushed = unpushed;
    values.maxWaitingPublishers = maxWaitingPublishers;
    values.unreadBlocks = unreadBlocks;
    values.unreadMessages = unreadMessages;
    values.readerTimeout = readerTimeout;
    change.accept(values);
    return values.build();
  }

  /**
   * The mutable values from which new settings are built. The field initializers are the defaults.
   */
  public static final class Builder {
    public Load unpushed = new Load(500, 32 * MIB);
    public int maxWaitingPublishers = 10_000;
    public Load unreadBlocks = new Load(1_000, 64 * MIB);
    public Load unreadMessages = new Load(10_000, 64 * MIB);
    public Duration readerTimeout = Duration.ofMinutes(2);

    private Builder() {}

    private ServiceSettings build() {
      return new ServiceSettings(
          unpushed, maxWaitingPublishers, unreadBlocks, unreadMessages, readerTimeout);
    }
  }
}
