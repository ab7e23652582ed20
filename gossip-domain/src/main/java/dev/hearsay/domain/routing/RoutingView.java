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
 * What the routing rules look at for one batch.
 *
 * @param members the members of the network
 * @param policy who may learn of whom
 * @param orgLookup the organization of a peer, this node included; null if its identity is not
 *     known
 * @param channels the channels that this node joined
 * @param linked admits members that can be reached without a dial
 */
@InternalApi
public record RoutingView(
    MembershipView members,
    DisclosurePolicy policy,
    Function<PkiId, @Nullable OrgId> orgLookup,
    ChannelAudience.Lookup channels,
    Predicate<NetworkMember> linked) {

  /** The members that are alive, without this node, in an order that is the same in every run. */
  public List<NetworkMember> alive() {
    return members.alive();
  }

  /** The organization of a peer; null if its identity is not known. */
  public @Nullable OrgId orgOf(PkiId peer) {
    return orgLookup.apply(peer);
  }

  /** Whether a peer is known to belong to this node's organization. */
  public boolean isOwnOrg(PkiId peer) {
    return policy.isOwn(orgOf(peer));
  }
}
