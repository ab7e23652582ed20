// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The information that the routing rules use to route one batch.
 *
 * @param members the members of the network
 * @param policy the policy that determines which peers may learn about which other peers
 * @param orgLookup a function that returns the organization of a peer or of this node, or null if
 *     the identity is unknown
 * @param channels the channels that this node has joined
 * @param linked tests whether a member can be reached without dialing it
 */
@InternalApi
public record RoutingView(
    MembershipView members,
    DisclosurePolicy policy,
    Function<PkiId, @Nullable OrgId> orgLookup,
    ChannelAudience.Lookup channels,
    Predicate<NetworkMember> linked) {

  /** Returns the live members, excluding this node, in a deterministic order. */
  public List<NetworkMember> alive() {
    return members.alive();
  }

  /** Returns a peer's organization, or null if its identity is unknown. */
  public @Nullable OrgId orgOf(PkiId peer) {
    return orgLookup.apply(peer);
  }

  /** Returns whether a peer is known to belong to the local organization. */
  public boolean isOwnOrg(PkiId peer) {
    return policy.isOwn(orgOf(peer));
  }
}
