// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Signers;
import java.util.List;

/** Signers that are either peers or administrators of their organizations. */
record KeylessSigners(KeylessAuthority authority, List<ValidatedIdentity> members)
    implements Signers {

  @Override
  public int count() {
    return members.size();
  }

  @Override
  public boolean fits(int signer, Principal.OfMember principal) {
    ValidatedIdentity member = members.get(signer);
    if (principal instanceof InRole(OrgId org, Role role)
        && authority.isAdministrator(member.identity())) {
      return member.org().equals(org) && (role == Role.MEMBER || role == Role.ADMIN);
    }
    return Peers.one(member.org(), member.identity()).fits(0, principal);
  }
}
