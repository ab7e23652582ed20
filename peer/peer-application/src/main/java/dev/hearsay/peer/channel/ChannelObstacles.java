// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.peer.eventloop.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells an operator in one sentence why a channel is not receiving blocks. Thread-safe. */
final class ChannelObstacles {

  private static final Duration MAX_BLOCKED = Duration.ofSeconds(30);

  private ChannelObstacles() {}

  /**
   * Returns the first reason that applies. A cause comes before its symptoms: a channel that has
   * stopped, for example, also waits for a block.
   *
   * @param run the channel's latest run, or null if no node has attached yet
   */
  static Optional<String> mostImportant(
      ChannelLifecycle channel, @Nullable ChannelRun run, EventLoop loop) {
    ChannelId name = channel.joinBlock().channel();
    boolean hasLeft = run != null && run.gossip().view().channel(name).isEmpty();
    boolean hasPeers = run != null && !run.gossip().peers().isEmpty();
    return Stream.of(
            channel.failure().map(cause -> "the channel has stopped: " + cause).orElse(""),
            loop.blockedFor().compareTo(MAX_BLOCKED) < 0
                ? ""
                : "the block consumer or the ledger has not returned",
            channel.waiting(),
            channel.isAdmitted() ? "" : "the channel's configuration does not admit this node",
            hasLeft ? "the node has left the channel" : "",
            channel
                .delivery()
                .map(DeliveryView::problem)
                .orElse(hasPeers ? "" : "no peer in the channel is reachable"))
        .filter(reason -> !reason.isEmpty())
        .findFirst();
  }
}
