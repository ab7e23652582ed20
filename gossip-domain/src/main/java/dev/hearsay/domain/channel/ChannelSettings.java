// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.time.DerivedTimeout;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The intervals and limits for channels. Settings that also exist in Fabric have the same names and
 * defaults as in Fabric.
 *
 * @param publishStateInfoInterval how often this node's StateInfo is published if it has changed
 * @param requestStateInfoInterval how often other peers are asked for their StateInfos
 * @param pullPeerNum how many members are asked at a time
 * @param earlyRequestGap the minimum time between two requests when a StateInfo is missing
 * @param snapshotTimeout how long to wait for a peer to answer a snapshot request
 * @param membershipTrackerInterval how often changes in the channel's membership are reported
 * @param sweepInterval how often the StateInfos of former members are removed
 * @param leadershipMemory how long a leadership message supersedes older ones
 * @param unknownChannelMemory how long a StateInfo for a channel that the node has not joined
 *     supersedes older ones
 * @param announcement when the ledger height is published early
 * @param blocks how each channel's blocks are stored and pulled
 * @param limits the count and size limits
 * @param isMemorySet whether the application has set {@code unknownChannelMemory}
 */
public record ChannelSettings(
    Duration publishStateInfoInterval,
    Duration requestStateInfoInterval,
    int pullPeerNum,
    Duration earlyRequestGap,
    Duration snapshotTimeout,
    Duration membershipTrackerInterval,
    Duration sweepInterval,
    Duration leadershipMemory,
    Duration unknownChannelMemory,
    AnnouncementSettings announcement,
    BlockSettings blocks,
    ChannelLimits limits,
    boolean isMemorySet) {

  private static final int INTERVALS_REMEMBERED = 100;

  /**
   * Validates the settings, individually and against each other.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   *     and the requirement
   */
  public ChannelSettings {
    Require.positive("publishStateInfoInterval", publishStateInfoInterval);
    Require.positive("requestStateInfoInterval", requestStateInfoInterval);
    Require.positive("earlyRequestGap", earlyRequestGap);
    Require.positive("snapshotTimeout", snapshotTimeout);
    Require.positive("membershipTrackerInterval", membershipTrackerInterval);
    Require.positive("sweepInterval", sweepInterval);
    Require.positive("leadershipMemory", leadershipMemory);
    Require.positive("unknownChannelMemory", unknownChannelMemory);
    Require.positive("pullPeerNum", pullPeerNum);
    Require.notLonger(
        "earlyRequestGap", earlyRequestGap, "requestStateInfoInterval", requestStateInfoInterval);
  }

  /**
   * Returns how long this node keeps announcing that it has left a channel. The period is long
   * enough to allow for slow signing and for retries.
   */
  public Duration farewellTime() {
    return publishStateInfoInterval.multipliedBy(2);
  }

  /**
   * Returns the default settings, which match Fabric's. Early publishing and early requests have no
   * counterpart in Fabric.
   */
  public static ChannelSettings defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these settings, for example {@code with(values -> values.pullPeerNum
   * = 5)}.
   */
  public ChannelSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.publishStateInfoInterval = publishStateInfoInterval;
    values.requestStateInfoInterval = requestStateInfoInterval;
    values.pullPeerNum = pullPeerNum;
    values.earlyRequestGap = earlyRequestGap;
    values.snapshotTimeout = snapshotTimeout;
    values.membershipTrackerInterval = membershipTrackerInterval;
    values.sweepInterval = sweepInterval;
    values.leadershipMemory = leadershipMemory;
    values.unknownChannelMemory = values.memory.offer(unknownChannelMemory, isMemorySet);
    values.announcement = announcement;
    values.blocks = blocks;
    values.limits = limits;
    change.accept(values);
    values.unknownChannelMemory =
        values.memory.resolve(
            values.unknownChannelMemory,
            values.publishStateInfoInterval.multipliedBy(INTERVALS_REMEMBERED));
    return values.build();
  }

  /** Returns a copy of these settings with every duration divided by {@code factor}. */
  public ChannelSettings faster(int factor) {
    return with(faster -> {
      faster.publishStateInfoInterval = publishStateInfoInterval.dividedBy(factor);
      faster.requestStateInfoInterval = requestStateInfoInterval.dividedBy(factor);
      faster.earlyRequestGap = earlyRequestGap.dividedBy(factor);
      faster.snapshotTimeout = snapshotTimeout.dividedBy(factor);
      faster.membershipTrackerInterval = membershipTrackerInterval.dividedBy(factor);
      faster.sweepInterval = sweepInterval.dividedBy(factor);
      faster.leadershipMemory = leadershipMemory.dividedBy(factor);
      faster.unknownChannelMemory =
          faster.memory.offer(unknownChannelMemory.dividedBy(factor), isMemorySet);
      faster.announcement = announcement.faster(factor);
      faster.blocks = blocks.faster(factor);
    });
  }

  /** Returns a copy of these settings with the given block settings. */
  public ChannelSettings withBlocks(BlockSettings others) {
    return with(settings -> settings.blocks = others);
  }

  /** Returns a copy of these settings with the given limits. */
  public ChannelSettings withLimits(ChannelLimits others) {
    return with(settings -> settings.limits = others);
  }

  /** Mutable values for building new settings, initialized to the defaults. */
  public static final class Builder {
    public Duration publishStateInfoInterval = Duration.ofSeconds(4);
    public Duration requestStateInfoInterval = Duration.ofSeconds(4);
    public int pullPeerNum = 3;
    public Duration earlyRequestGap = Duration.ofMillis(500);
    public Duration snapshotTimeout = Duration.ofSeconds(10);
    public Duration membershipTrackerInterval = Duration.ofSeconds(5);
    public Duration sweepInterval = Duration.ofSeconds(20);
    public Duration leadershipMemory = Duration.ofSeconds(100);
    public Duration unknownChannelMemory = Duration.ofSeconds(400);
    public AnnouncementSettings announcement = AnnouncementSettings.defaults();
    public BlockSettings blocks = BlockSettings.defaults();
    public ChannelLimits limits = ChannelLimits.defaults();
    private final DerivedTimeout memory = new DerivedTimeout();

    private Builder() {}

    private ChannelSettings build() {
      return new ChannelSettings(
          publishStateInfoInterval,
          requestStateInfoInterval,
          pullPeerNum,
          earlyRequestGap,
          snapshotTimeout,
          membershipTrackerInterval,
          sweepInterval,
          leadershipMemory,
          unknownChannelMemory,
          announcement,
          blocks,
          limits,
          memory.isSet());
    }
  }
}
