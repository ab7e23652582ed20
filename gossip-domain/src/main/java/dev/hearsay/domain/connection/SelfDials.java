// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.limit.BoundedCollections;
import java.util.Set;

/**
 * Decides whether a dial that finds this node's identity has reached another node. A node often
 * dials itself, and addresses cannot reveal that, because of proxies and NAT. But a node that
 * answers its own dial must have accepted a link while the dial was running. Any such link counts,
 * but only for one dial, so this class may miss a duplicate but never reports a false one.
 */
final class SelfDials {
  private static final int MAX_MATCHED = 100;

  private final ConnectionContext context;

  /** The ordinal numbers of the accepted links that have already explained a dial. */
  private final Set<Long> matched = BoundedCollections.set(MAX_MATCHED);

  SelfDials(ConnectionContext context) {
    this.context = context;
  }

  /** Handles a dial whose peer has proven this node's identity. */
  void foundOwnIdentity(Link link, Endpoint dialed) {
    long accepted = context.links().acceptedLinks();
    for (long candidate = link.acceptedBefore(); candidate < accepted; candidate++) {
      if (matched.add(candidate)) {
        return;
      }
    }
    // If concurrent dials outnumber the accepted links, any of them may be the foreign one.
    context.emit(new DuplicateIdentity(link.acceptedBefore() == accepted ? dialed : Endpoint.NONE));
  }
}
