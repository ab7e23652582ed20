// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/**
 * The router's decisions for a batch.
 *
 * @param messages the copies to be sent, in order
 * @param unrouted the messages that no rule can route
 */
@InternalApi
public record RoutingResult(List<PeerMessage> messages, List<Unrouted> unrouted) {

  /** Makes unmodifiable copies of both lists. */
  public RoutingResult {
    messages = List.copyOf(messages);
    unrouted = List.copyOf(unrouted);
  }

  /** Returns a result in which every message was routed, even if some messages have no targets. */
  public static RoutingResult of(List<PeerMessage> messages) {
    return new RoutingResult(messages, List.of());
  }

  /** A message that cannot be routed, regardless of which peers are alive. */
  public record Unrouted(OutgoingMessage message, Cause cause) {}

  /** The reason why a message cannot be routed. */
  public enum Cause {
    /** This node has not joined the message's channel, so the audience is unknown. */
    CHANNEL_NOT_JOINED,
    /** Messages of this kind are requests or responses, and are never pushed. */
    NOT_PUSHED
  }
}
