// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.id.ChannelId;

/** The timers used by channels. All of them are routed to {@link ChannelState#timer}. */
@InternalApi
public sealed interface ChannelTimer {

  /** The purpose of a per-channel timer. */
  enum Kind {
    /** Ends the publish interval for this node's StateInfo. */
    PUBLISH_STATE_INFO,
    /** Publishes this node's first StateInfo, after the heartbeat that carries its identity. */
    PUBLISH_FIRST_STATE_INFO,
    /** Publishes the local ledger height if it has been unchanged for long enough. */
    PUBLISH_HEIGHT,
    /** Completes the commands that have waited too long for the StateInfo to be signed. */
    END_WAIT_FOR_SIGNATURE,
    /** Starts the next regular round of StateInfo requests. */
    REQUEST_STATE_INFOS,
    /** Starts an extra round of StateInfo requests, because there may be new members. */
    REQUEST_STATE_INFOS_EARLY,
    /** Reports the peers that joined or left. */
    TRACK_MEMBERSHIP,
    /** Removes the StateInfos of forgotten members. */
    SWEEP_STATE_INFOS,
    /** Releases the channel, once peers have had time to learn that this node left it. */
    RELEASE,
    /** Fails the messages that have waited too long for their recipient's verdict. */
    END_WAIT_FOR_VERDICT
  }

  /**
   * A timer for one channel.
   *
   * @param joining the number of the session that set the timer; timers from earlier sessions are
   *     ignored
   */
  record OfChannel(ChannelId channel, long joining, Kind kind) implements ChannelTimer {}

  /**
   * A timer for one channel's blocks.
   *
   * @param joining the number of the session that set the timer; timers from earlier sessions are
   *     ignored
   */
  record OfBlocks(ChannelId channel, long joining, BlockTimer timer) implements ChannelTimer {}

  /** Triggers the removal of old StateInfos for channels that this node has not joined. */
  record SweepUnjoined() implements ChannelTimer {}
}
