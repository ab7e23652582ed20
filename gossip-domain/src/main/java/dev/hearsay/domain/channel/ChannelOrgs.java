// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.IdentityStore;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** The organizations of one channel. */
final class ChannelOrgs {

  private final IdentityStore identities;
  private final Set<OrgId> orgs = new LinkedHashSet<>();

  ChannelOrgs(IdentityStore identities) {
    this.identities = identities;
  }

  /** Replaces the current organizations with the organizations in the given configuration. */
  void set(ChannelConfig config) {
    orgs.clear();
    config.applicationOrgs().stream().map(Organization::org).forEach(orgs::add);
  }

  boolean contains(OrgId org) {
    return orgs.contains(org);
  }

  /**
   * Returns whether the member's organization is in the channel, even if the member's StateInfo is
   * unknown.
   */
  boolean isMemberOfChannel(NetworkMember member, Now now) {
    return orgOf(member, now).filter(orgs::contains).isPresent();
  }

  /** Returns the member's organization, or empty if its identity is unknown. */
  Optional<OrgId> orgOf(NetworkMember member, Now now) {
    return identities.get(member.pkiId(), now).map(ValidatedIdentity::org);
  }
}
