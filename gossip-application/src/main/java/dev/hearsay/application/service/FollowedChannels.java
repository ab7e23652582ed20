// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The logs of a node, of which a channel can have only one. Thread-safe. */
final class FollowedChannels {
  private final NodeApi node;
  private final Duration timeout;
  private final Supplier<Now> clock;
  private final Map<ChannelId, RunningLog> logs = new ConcurrentHashMap<>();
  private volatile boolean isStopped;

  /**
   * Creates the set for a node that follows no channel yet.
   *
   * @param timeout how long a block may be missing before its log counts as waiting
   */
  FollowedChannels(NodeApi node, Duration timeout, Supplier<Now> clock) {
    this.node = node;
    this.timeout = timeout;
    this.clock = clock;
  }

  ChannelLog follow(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps) {
    ChannelId channel = config.channel();
    ConfigurationGate gate = new ConfigurationGate(node, channel);
    WatchedStore watched = new WatchedStore(store, new CallWatch(timeout, clock));
    CallWatch consuming = new CallWatch(timeout, clock);
    LogWriter writer = new LogWriter(node, channel, watched, gate, gaps);
    RunningLog log =
        new RunningLog(
            node,
            writer,
            new LogReader(writer, consumer, gaps, consuming),
            new LogObstacles(
                node,
                writer,
                gate,
                watched.writes(),
                consuming,
                new CallWatch(timeout, clock),
                clock),
            () -> logs.remove(channel));
    // A node never delivers a block twice, so a log that came after the join could miss blocks.
    if (node.isInOrJoining(channel) || logs.putIfAbsent(channel, log) != null) {
      throw new IllegalStateException(
          "the node has already joined channel '%s'; call follow instead of joinChan, and only once"
              .formatted(channel));
    }
    log.start(config);
    if (isStopped) {
      log.stop();
    }
    return log;
  }

  /** Prevents all logs from calling their consumers again, because the node is closing. */
  void stopAll() {
    isStopped = true;
    logs.values().forEach(RunningLog::stop);
  }

  /** Tells a channel's log, if there is one, that a configuration has taken effect. */
  void configured(ChannelId channel) {
    Optional.ofNullable(logs.get(channel)).ifPresent(RunningLog::wake);
  }
}
