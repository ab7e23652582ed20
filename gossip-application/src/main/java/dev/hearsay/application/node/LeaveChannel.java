// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.routing.PushGossip;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The use case of {@code leaveChan}. Leaving discards the blocks that a channel has not sent yet,
 * so the node first waits for those blocks, for at most two seconds. The channel's later commands
 * wait too. Once the peers have had time to notice, the node stops trusting the channel's
 * organizations.
 */
final class LeaveChannel {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private record Departure(long ticket, ChannelId channel, long calledNanos) {}

  private final ChannelOrder order;
  private final PushGossip push;
  private final ChannelState channels;
  private final WatchedLeaders leaders;
  private final Discovery discovery;
  private final TrustUpdates trust;
  private final Revalidate revalidate;
  private final OutputBuffer outputs;
  private final List<Departure> waiting = new ArrayList<>();

  LeaveChannel(
      ChannelOrder order,
      PushGossip push,
      ChannelState channels,
      WatchedLeaders leaders,
      Discovery discovery,
      TrustUpdates trust,
      Revalidate revalidate,
      OutputBuffer outputs) {
    this.order = order;
    this.push = push;
    this.channels = channels;
    this.leaders = leaders;
    this.discovery = discovery;
    this.trust = trust;
    this.revalidate = revalidate;
    this.outputs = outputs;
  }

  /** Begins to leave a channel. */
  void begin(long ticket, ChannelId channel, Now now) {
    if (!channels.isJoined(channel)) {
      outputs.unknownChannel(ticket, channel);
      return;
    }
    order.pause(channel);
    waiting.add(new Departure(ticket, channel, now.elapsedNanos()));
  }

  /**
   * Completes the departures that are ready. Called at the end of each step. It needs no timer,
   * because unsent blocks have timers of their own.
   */
  void advance(Now now) {
    // Resuming a channel can add departures to the list.
    for (int i = 0; i < waiting.size(); ) {
      if (isReady(waiting.get(i), now)) {
        leave(waiting.remove(i), now);
      } else {
        i++;
      }
    }
  }

  private boolean isReady(Departure departure, Now now) {
    return now.hasPassed(TIMEOUT, departure.calledNanos())
        || (push.pendingBlocks() == 0 && !channels.isSendingBlocks(departure.channel()));
  }

  private void leave(Departure departure, Now now) {
    ChannelId channel = departure.channel();
    channels.leave(channel, now);
    leaders.release(channel);
    discovery.replaceAnchors(channel, List.of(), now);
    outputs.done(departure.ticket());
    order.resume(channel, now);
  }

  /**
   * Has the adapters forget a channel's organizations, unless the node is in the channel or a
   * running join succeeds.
   */
  void endTrustUnlessJoined(ChannelId channel, Now now) {
    order.runNext(
        channel,
        _ -> {
          if (!channels.isJoined(channel)) {
            order.pause(channel);
            trust.forget(channel);
          }
        },
        now);
  }

  /** Revalidates all identities, because the adapters have forgotten a channel's organizations. */
  void trustEnded(ChannelId channel, Now now) {
    trust.completed();
    revalidate.all(now);
    order.resume(channel, now);
  }
}
