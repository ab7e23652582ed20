// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps each channel's commands in call order. A join takes effect only after an offloaded job has
 * passed its configuration to the adapters. The channel is paused during that job, and its later
 * commands wait here. Other channels are not delayed. Owned by the node loop.
 */
final class ChannelOrder {

  private record Waiting(long bytes, Consumer<Now> action) {}

  private static final class Line {
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;
    private boolean isPaused;
  }

  private final Load limit;

  /** The channels that are paused, or whose waiting actions are being run. */
  private final Map<ChannelId, Line> lines = new HashMap<>();

  /**
   * Creates the order of a node without paused channels.
   *
   * @param limit the load at which a channel {@linkplain #isFull is full}
   */
  ChannelOrder(Load limit) {
    this.limit = limit;
  }

  /** Runs an action now, or after the earlier actions if its channel is paused. */
  void runInTurn(ChannelId channel, long bytes, Consumer<Now> action, Now now) {
    Line line = lines.get(channel);
    if (line == null) {
      action.accept(now);
    } else {
      line.waiting.addLast(new Waiting(bytes, action));
      line.bytes += bytes;
    }
  }

  /** Runs an action now, or ahead of the waiting actions if its channel is paused. */
  void runNext(ChannelId channel, Consumer<Now> action, Now now) {
    Line line = lines.get(channel);
    if (line == null) {
      action.accept(now);
    } else {
      line.waiting.addFirst(new Waiting(0, action));
    }
  }

  /** Makes a channel's actions wait until {@link #resume} is called. */
  void pause(ChannelId channel) {
    lines.computeIfAbsent(channel, absent -> new Line()).isPaused = true;
  }

  /** Runs a channel's waiting actions, until one of them pauses the channel again. */
  void resume(ChannelId channel, Now now) {
    Line line = lines.getOrDefault(channel, new Line());
    line.isPaused = false;
    while (!line.isPaused && !line.waiting.isEmpty()) {
      Waiting next = line.waiting.removeFirst();
      line.bytes -= next.bytes();
      next.action().accept(now);
    }
    if (!line.isPaused) {
      lines.remove(channel);
    }
  }

  /** Returns whether so much is waiting in a channel that further commands must be rejected. */
  boolean isFull(ChannelId channel) {
    Line line = lines.get(channel);
    return line != null && (line.waiting.size() >= limit.items() || line.bytes > limit.bytes());
  }

  /** Returns whether an action is waiting in any channel. */
  boolean hasWaiting() {
    return lines.values().stream().anyMatch(line -> !line.waiting.isEmpty());
  }

  /** Returns the number of a channel's waiting actions. */
  int waitingIn(ChannelId channel) {
    Line line = lines.get(channel);
    return line == null ? 0 : line.waiting.size();
  }
}
