// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.Require;
import java.util.function.Consumer;

/**
 * Count and size limits for channels. Every limit is at least 1.
 *
 * @param maxChannels the maximum number of channels that a node can join
 * @param maxStateInfos the maximum number of StateInfos stored per channel, one for each peer
 * @param maxStateInfoBytes the maximum size of a StateInfo, including its signature
 * @param maxStoreBytes the maximum total size of a channel's StateInfos
 * @param maxSnapshotElements the maximum number of elements in an incoming or outgoing snapshot
 * @param maxSnapshotBytes the maximum total size of the elements in an outgoing snapshot
 * @param maxUnknownStateInfos the maximum number of StateInfos kept for channels that the node has
 *     not joined
 * @param maxUnknownBytes the maximum total size of the StateInfos kept for channels that the node
 *     has not joined
 * @param maxLeaders the maximum number of authors of leadership messages per channel
 */
@InternalApi
public record ChannelLimits(
    int maxChannels,
    int maxStateInfos,
    int maxStateInfoBytes,
    long maxStoreBytes,
    int maxSnapshotElements,
    long maxSnapshotBytes,
    int maxUnknownStateInfos,
    long maxUnknownBytes,
    int maxLeaders) {

  /** The maximum number of peers per channel with an outstanding snapshot request. */
  static final int MAX_REQUESTS = 4_096;

  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a limit is not positive; the message identifies the limit
   */
  public ChannelLimits {
    Require.positive("maxChannels", maxChannels);
    Require.positive("maxStateInfos", maxStateInfos);
    Require.positive("maxStateInfoBytes", maxStateInfoBytes);
    Require.positive("maxStoreBytes", maxStoreBytes);
    Require.positive("maxSnapshotElements", maxSnapshotElements);
    Require.positive("maxSnapshotBytes", maxSnapshotBytes);
    Require.positive("maxUnknownStateInfos", maxUnknownStateInfos);
    Require.positive("maxUnknownBytes", maxUnknownBytes);
    Require.positive("maxLeaders", maxLeaders);
  }

  /** Returns the default limits, which allow 1,000 channels with up to 20,000 peers each. */
  public static ChannelLimits defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these limits, for example {@code with(values -> values.maxChannels =
   * 10)}.
   */
  public ChannelLimits with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.maxChannels = maxChannels;
    values.maxStateInfos = maxStateInfos;
    values.maxStateInfoBytes = maxStateInfoBytes;
    values.maxStoreBytes = maxStoreBytes;
    values.maxSnapshotElements = maxSnapshotElements;
    values.maxSnapshotBytes = maxSnapshotBytes;
    values.maxUnknownStateInfos = maxUnknownStateInfos;
    values.maxUnknownBytes = maxUnknownBytes;
    values.maxLeaders = maxLeaders;
    change.accept(values);
    return values.build();
  }

  /** Mutable values for building new limits, initialized to the defaults. */
  public static final class Builder {
    public int maxChannels = 1_000;
    public int maxStateInfos = 20_000;
    public int maxStateInfoBytes = 64 * KIB;
    public long maxStoreBytes = 64L * MIB;
    public int maxSnapshotElements = 20_000;
    public long maxSnapshotBytes = 64L * MIB;
    public int maxUnknownStateInfos = 20_000;
    public long maxUnknownBytes = 16L * MIB;
    public int maxLeaders = 1_000;

    private Builder() {}

    private ChannelLimits build() {
      return new ChannelLimits(
          maxChannels,
          maxStateInfos,
          maxStateInfoBytes,
          maxStoreBytes,
          maxSnapshotElements,
          maxSnapshotBytes,
          maxUnknownStateInfos,
          maxUnknownBytes,
          maxLeaders);
    }
  }
}
