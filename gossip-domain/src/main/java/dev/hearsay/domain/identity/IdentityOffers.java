// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Fingerprint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The identities that this node offers to the peers of each organization (identities §9.3).
 *
 * <p>The digests are cached until an identity or a member changes.
 */
final class IdentityOffers {

  /**
   * The offer made to the peers of one organization.
   *
   * @param names the digests, in arrival order
   * @param fingerprint the fingerprint of the identities; a peer that sends a matching fingerprint
   *     already has all of them
   * @param from when the offer was created
   * @param until when the first of these identities expires
   */
  record Offer(List<Bytes> names, Bytes fingerprint, Instant from, Instant until) {

    /**
     * Returns whether the offer is still valid. It becomes invalid when one of its identities
     * expires, or when the wall clock is set back to a time before the offer was created.
     */
    private boolean holds(Instant wall) {
      return !wall.isBefore(from) && !wall.isAfter(until);
    }
  }

  private final IdentityMessages messages;
  private final MembershipView members;
  private final DisclosurePolicy policy;
  private final Map<OrgId, Offer> offers = new LinkedHashMap<>();
  private long itemsVersion;
  private long membersVersion;

  IdentityOffers(IdentityMessages messages, MembershipView members, DisclosurePolicy policy) {
    this.messages = messages;
    this.members = members;
    this.policy = policy;
  }

  /**
   * Returns whether peers in {@code org} may receive an identity. An expired identity is never
   * offered, and neither is the identity of a member that discovery does not know. Each node
   * removes an unused identity at a different time, so the nodes would keep pulling it back from
   * each other.
   */
  boolean isFor(OrgId org, ValidatedIdentity identity, Now now) {
    return !identity.isExpiredAt(now.wall())
        && members.lookup(identity.pkiId()).isPresent()
        && policy.mayOfferIdentity(
            org, identity.org(), members.hasExternalEndpoint(identity.pkiId()));
  }

  /** Returns the current offer for peers in {@code org}. */
  Offer to(OrgId org, Now now) {
    if (itemsVersion != messages.version() || membersVersion != members.version()) {
      offers.clear();
      itemsVersion = messages.version();
      membersVersion = members.version();
    }
    return offers.compute(
        org, (_, known) -> known != null && known.holds(now.wall()) ? known : make(org, now));
  }

  private Offer make(OrgId org, Now now) {
    List<ValidatedIdentity> offered =
        messages.identities().stream().filter(identity -> isFor(org, identity, now)).toList();
    List<PkiId> peers = offered.stream().map(ValidatedIdentity::pkiId).toList();
    return new Offer(
        peers.stream().map(PkiId::value).toList(),
        Fingerprint.of(peers),
        now.wall(),
        offered.stream()
            .map(ValidatedIdentity::expiresAt)
            .min(Instant::compareTo)
            .orElse(Instant.MAX));
  }
}
