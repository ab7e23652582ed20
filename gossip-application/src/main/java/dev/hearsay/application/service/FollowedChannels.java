// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.eventloop.LoopThreads;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.id.ChannelId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The channels that a node follows, each of them once. Thread-safe. */
final class FollowedChannels {
  private final NodeApi node;
  private final Shared shared;
  private final Map<ChannelId, FollowedChannel> channels = new ConcurrentHashMap<>();
  private volatile boolean isStopped;

  /**
   * What all followed channels use.
   *
   * @param timeout how long a block or a call may take before its channel counts as waiting
   * @param maxMessageBytes the size of the largest block message that the node accepts
   */
  record Shared(
      LoopThreads threads, ConfigurationPool pool, Duration timeout, int maxMessageBytes) {}

  FollowedChannels(NodeApi node, BlockSettings settings) {
    this.node = node;
    this.shared =
        new Shared(
            new LoopThreads(),
            new ConfigurationPool(),
            settings.lossTimeout(),
            settings.checks().maxBlockBytes());
  }

  ChannelLog follow(FollowedChannel.Request request) {
    ChannelId name = request.config().channel();
    FollowedChannel channel = new FollowedChannel(node, shared, request);
    // A node never delivers a block twice, so a log that came after the join could miss blocks.
    if (node.isInOrJoining(name) || channels.putIfAbsent(name, channel) != null) {
      throw new IllegalStateException(
          "the node has already joined channel '%s'; call follow instead of joinChan, and only once"
              .formatted(name));
    }
    channel.start();
    if (isStopped) {
      channel.stop();
    }
    return channel;
  }

  Optional<FollowedChannel> find(ChannelId name) {
    return Optional.ofNullable(channels.get(name));
  }

  void remove(ChannelId name) {
    channels.remove(name);
  }

  /** Prevents all channels from calling their consumers again, because the node is closing. */
  void stopAll() {
    isStopped = true;
    channels.values().forEach(FollowedChannel::stop);
    shared.threads().release();
  }
}
