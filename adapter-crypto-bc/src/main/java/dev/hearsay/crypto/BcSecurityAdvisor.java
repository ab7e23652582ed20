// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.SecurityAdvisor;
import java.util.Optional;

/**
 * A security advisor that uses the trusted MSPs to determine an identity's organization.
 * Thread-safe.
 */
public final class BcSecurityAdvisor implements SecurityAdvisor {

  private final TrustRegistry trust;

  BcSecurityAdvisor(TrustRegistry trust) {
    this.trust = trust;
  }

  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    return trust.orgOf(identity);
  }
}
