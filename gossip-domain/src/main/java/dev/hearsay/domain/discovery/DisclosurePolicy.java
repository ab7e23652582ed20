// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Who may learn of whom (discovery §9, identities §9.3). A member is visible to other organizations
 * if it has an external endpoint.
 *
 * <pre>
 *                       this organization learns of   another one learns of
 * membership response   its members                   its members, and visible ones of this one
 * pushed heartbeat      everybody                     its members, and visible ones of this one
 * identity              everybody                     visible members of both
 * StateInfo snapshot    everybody                     everybody but hidden members of this one
 * </pre>
 *
 * <p>Each rule takes the organization of the peer that is told, that of the member, and whether the
 * member is visible. Internal endpoints need no rule: {@code EnvelopeFilter} in {@code
 * domain.connection} removes them from everything that leaves the organization.
 *
 * @param own the organization of this node
 */
@InternalApi
public record DisclosurePolicy(OrgId own) {

  /** Whether an organization, if it is known, is that of this node. */
  public boolean isOwn(@Nullable OrgId org) {
    return own.equals(org);
  }

  /** Whether this node and a peer may ask each other for members, and so learn of each other. */
  boolean mayConnect(OrgId told, boolean bothVisible) {
    return isOwn(told) || bothVisible;
  }

  /** Whether a membership response may list a member. */
  boolean mayListMember(OrgId told, OrgId member, boolean visible) {
    return member.equals(told) || (isOwn(member) && visible);
  }

  /** Whether this node and a peer may list a member for each other, whichever of them knows it. */
  boolean isShared(OrgId peer, OrgId member, boolean visible) {
    return mayListMember(peer, member, visible)
        && new DisclosurePolicy(peer).mayListMember(own, member, visible);
  }

  /** Whether a heartbeat of a member may be pushed to a peer, whose organization may be unknown. */
  public boolean mayPushHeartbeat(@Nullable OrgId told, OrgId member, boolean visible) {
    return isOwn(told) || (isOwn(member) ? visible : member.equals(told));
  }

  /**
   * Whether heartbeats of a member may also be pushed to peers that are not visible themselves:
   * these do not learn of other organizations.
   */
  public boolean mayPushToHidden(OrgId member) {
    return isOwn(member);
  }

  /** Whether the identity of a member may be offered. */
  public boolean mayOfferIdentity(OrgId told, OrgId member, boolean visible) {
    return isOwn(told) || (visible && (isOwn(member) || member.equals(told)));
  }

  /** Whether a snapshot for a peer in the same channel may have the StateInfo of a member. */
  public boolean mayListStateInfo(OrgId told, OrgId member, BooleanSupplier visible) {
    return isOwn(told) || !isOwn(member) || visible.getAsBoolean();
  }
}
