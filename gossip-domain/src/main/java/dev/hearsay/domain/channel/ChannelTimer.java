// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.id.ChannelId;

/** The timers of the channels. Each comes back to {@link ChannelState#timer}. */
@InternalApi
public sealed interface ChannelTimer {

  /** What a timer of one channel is for. */
  enum Kind {
    /** The publish interval of the own StateInfo ended. */
    PUBLISH_STATE_INFO,
    /** The first own StateInfo is published after the heartbeat that carries the identity. */
    PUBLISH_FIRST_STATE_INFO,
    /** The own ledger height may have been unchanged for long enough to be published. */
    PUBLISH_HEIGHT,
    /** The next regular round of requests for StateInfos. */
    REQUEST_STATE_INFOS,
    /** An extra round of requests, since new members may be there. */
    REQUEST_STATE_INFOS_EARLY,
    /** Report peers that came and went. */
    TRACK_MEMBERSHIP,
    /** Remove the StateInfos of forgotten members. */
    SWEEP_STATE_INFOS,
    /** Others had time to learn that this node has left the channel. */
    RELEASE
  }

  /**
   * A timer of one channel.
   *
   * @param joining the number of the joining that set it; a timer of an earlier one is ignored
   */
  record OfChannel(ChannelId channel, long joining, Kind kind) implements ChannelTimer {}

  /**
   * A timer of the blocks of one channel.
   *
   * @param joining the number of the joining that set it; a timer of an earlier one is ignored
   */
  record OfBlocks(ChannelId channel, long joining, BlockTimer timer) implements ChannelTimer {}

  /** The next removal of old StateInfos of channels that were not joined. */
  record SweepUnjoined() implements ChannelTimer {}
}
