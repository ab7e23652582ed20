// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.application.service.EventListeners.CALLBACK_TIMEOUT;

import dev.hearsay.application.eventloop.LoopThreads;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.service.FollowedChannel.Shared;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.platform.Deadline;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The channels that a node follows, each of them once. Thread-safe. */
final class FollowedChannels {
  private final NodeApi node;
  private final Shared shared;
  private final LoopThreads threads = new LoopThreads();
  private final CallbackPool consumers = new CallbackPool("subscriber");
  private final Map<ChannelId, FollowedChannel> channels = new ConcurrentHashMap<>();
  private volatile boolean isStopped;

  FollowedChannels(NodeApi node, BlockSettings settings) {
    this.node = node;
    this.shared =
        new Shared(
            node.ports.codec(),
            node.ports.blockFormat(),
            node.ports.crypto(),
            settings,
            consumers,
            new ConfigurationPool(),
            new BatchMemory(HeapLimits.ofThisProcess().batches()));
  }

  ChannelLog follow(FollowedChannel.Request request) {
    ChannelId name = request.config().channel();
    ThreadLoop loop = new ThreadLoop("channel-" + name, threads);
    var channel = new FollowedChannel(new ServiceGossip(node, name), loop, shared, request);
    // A node never delivers a block twice, so a log that came after the join could miss blocks.
    if (node.isInOrJoining(name) || channels.putIfAbsent(name, channel) != null) {
      throw new IllegalStateException(
          "the node has already joined channel '%s'; call follow instead of joinChan, and only once"
              .formatted(name));
    }
    BlockingLog log = new BlockingLog(node, name, channel);
    log.start();
    if (isStopped) {
      channel.stop();
    }
    return log;
  }

  Optional<FollowedChannel> find(ChannelId name) {
    return Optional.ofNullable(channels.get(name));
  }

  /** Forgets a channel that has stopped. */
  void release(ChannelId name) {
    node.ledgers.remove(name);
    channels.remove(name);
  }

  /** See {@link CallbackPool#stopWaitingForCaller}. */
  void stopWaitingForCaller() {
    consumers.stopWaitingForCaller();
  }

  /**
   * Waits for the running consumers, and then for the stores to save the positions. No channel
   * stops before all consumers have returned, because a consumer may publish in any channel.
   */
  void close() {
    isStopped = true;
    channels.values().forEach(FollowedChannel::stopConsuming);
    if (!consumers.awaitTasks(Deadline.after(CALLBACK_TIMEOUT))) {
      EventListeners.warnOfAbandonedCallback(CALLBACK_TIMEOUT);
      consumers.stopWaitingForAll();
      channels.values().forEach(FollowedChannel::abandonConsumer);
    }
    channels.values().forEach(FollowedChannel::stop);
    Deadline saved = Deadline.after(CALLBACK_TIMEOUT);
    consumers.awaitTasks(saved);
    // A loop may have started one last task for its consumer, which then saves the position.
    if (!consumers.awaitTasks(saved)) {
      EventListeners.warnOfAbandonedCallback(CALLBACK_TIMEOUT);
    }
    consumers.release();
    threads.release();
  }
}
