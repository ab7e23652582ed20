// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/**
 * What the router has decided for a batch.
 *
 * @param messages the copies to be sent, in order
 * @param unrouted the messages that no rule can route
 */
@InternalApi
public record RoutingResult(List<PeerMessage> messages, List<Unrouted> unrouted) {

  /** Keeps unmodifiable copies. */
  public RoutingResult {
    messages = List.copyOf(messages);
    unrouted = List.copyOf(unrouted);
  }

  /** A result in which every message was routed, though maybe to nobody. */
  public static RoutingResult of(List<PeerMessage> messages) {
    return new RoutingResult(messages, List.of());
  }

  /** A message that cannot be routed, whoever is alive. */
  public record Unrouted(OutgoingMessage message, Cause cause) {}

  /** Why a message cannot be routed. */
  public enum Cause {
    /** Its channel was not joined, so its audience is unknown. */
    CHANNEL_NOT_JOINED,
    /** Messages of this kind are requested or answered, never pushed. */
    NOT_PUSHED
  }
}
