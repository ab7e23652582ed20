// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules for which peers may learn about which members (discovery §9, identities §9.3). A member
 * is visible to other organizations if it has an external endpoint, and hidden otherwise.
 *
 * <pre>
 * Message              Disclosed to the local org  Disclosed to another org
 * membership response  local members               its own members, visible local members
 * pushed heartbeat     all members                 its own members, visible local members
 * identity             all members                 visible members of both organizations
 * StateInfo snapshot   all members                 all except hidden local members
 * </pre>
 *
 * <p>Each rule takes the recipient's organization, the member's organization, and whether the
 * member is visible. Internal endpoints need no rule, because {@code EnvelopeFilter} in {@code
 * domain.connection} removes them from everything that leaves the organization.
 *
 * @param own the local organization
 */
@InternalApi
public record DisclosurePolicy(OrgId own) {

  /**
   * Returns whether {@code org} is the local organization. Returns false for null, which means that
   * the organization is unknown.
   */
  public boolean isOwn(@Nullable OrgId org) {
    return own.equals(org);
  }

  /**
   * Returns whether this node and a peer may exchange membership requests, and thereby learn about
   * each other.
   */
  boolean mayConnect(OrgId recipient, boolean bothVisible) {
    return isOwn(recipient) || bothVisible;
  }

  /** Returns whether a membership response may list a member. */
  boolean mayListMember(OrgId recipient, OrgId member, boolean visible) {
    return member.equals(recipient) || (isOwn(member) && visible);
  }

  /**
   * Returns whether this node and a peer would both be allowed to disclose a member to each other.
   * The result does not depend on which of the two actually knows the member.
   */
  boolean isShared(OrgId peer, OrgId member, boolean visible) {
    return mayListMember(peer, member, visible)
        && new DisclosurePolicy(peer).mayListMember(own, member, visible);
  }

  /**
   * Returns whether a member's heartbeat may be pushed to a peer. The peer's organization may be
   * unknown.
   */
  public boolean mayPushHeartbeat(@Nullable OrgId recipient, OrgId member, boolean visible) {
    return isOwn(recipient) || (isOwn(member) ? visible : member.equals(recipient));
  }

  /**
   * Returns whether a member's heartbeats may also be pushed to hidden peers, which are peers
   * without an external endpoint. Hidden peers do not learn about other organizations.
   */
  public boolean mayPushToHidden(OrgId member) {
    return isOwn(member);
  }

  /** Returns whether a member's identity may be offered to a peer. */
  public boolean mayOfferIdentity(OrgId recipient, OrgId member, boolean visible) {
    return isOwn(recipient) || (visible && (isOwn(member) || member.equals(recipient)));
  }

  /** Returns whether a snapshot for a peer in the same channel may include a member's StateInfo. */
  public boolean mayListStateInfo(OrgId recipient, OrgId member, BooleanSupplier visible) {
    return isOwn(recipient) || !isOwn(member) || visible.getAsBoolean();
  }
}
