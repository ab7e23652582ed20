// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.RoutingResult.Cause;
import dev.hearsay.domain.routing.RoutingResult.Unrouted;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the targets of each message by applying the first {@link RoutingRule} that handles the
 * message.
 */
@InternalApi
public final class Router {

  private final List<RoutingRule> rules;

  /**
   * Creates a router with all rules.
   *
   * @param strategy the strategy that selects the targets for blocks
   * @param peers the number of peers to which any other message is sent
   */
  public Router(DisseminationStrategy strategy, int peers, Randomness randomness) {
    this.rules =
        List.of(
            new ChannelRouting(strategy, peers, randomness),
            new OrgRouting(peers, randomness),
            new AliveRouting(peers, randomness));
  }

  /** Selects the targets for a batch of messages. */
  public RoutingResult route(List<OutgoingMessage> batch, RoutingView view) {
    List<PeerMessage> messages = new ArrayList<>();
    List<Unrouted> unrouted = new ArrayList<>();
    List<OutgoingMessage> rest = batch;
    for (RoutingRule rule : rules) {
      List<OutgoingMessage> handled = new ArrayList<>();
      List<OutgoingMessage> others = new ArrayList<>();
      rest.forEach(message -> (rule.handles(message, view) ? handled : others).add(message));
      if (!handled.isEmpty()) {
        RoutingResult result = rule.route(handled, view);
        messages.addAll(result.messages());
        unrouted.addAll(result.unrouted());
      }
      rest = others;
    }
    rest.forEach(message -> unrouted.add(new Unrouted(message, Cause.NOT_PUSHED)));
    return new RoutingResult(messages, unrouted);
  }
}
