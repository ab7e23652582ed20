// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import java.util.List;

/**
 * A rule that determines which peers receive which messages. Implemented by {@link AliveRouting},
 * {@link ChannelRouting} and {@link OrgRouting}.
 */
interface RoutingRule {

  /**
   * Returns whether this rule applies to {@code message}. The first rule that applies routes it.
   */
  boolean handles(OutgoingMessage message, RoutingView view);

  /**
   * Selects the targets for the messages.
   *
   * @param batch the messages in a batch that this rule handles, oldest first; never empty
   */
  RoutingResult route(List<OutgoingMessage> batch, RoutingView view);
}
