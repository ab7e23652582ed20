// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.domain.time.Now;

/**
 * The dependencies of a fetcher and its sources.
 *
 * @param loop the scope in which they run
 */
public record FetchPorts(LoopScope loop, ChannelGossip gossip, BatchMemory memory) {

  Now now() {
    return loop.now();
  }
}
