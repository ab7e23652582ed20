// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.signature.VerificationKey;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.util.Set;

/**
 * A valid identity of an organization, with everything that policies need to know about it.
 *
 * @param identity the identity as the domain layer represents it
 * @param key the public key that verifies the member's signatures
 * @param certificate the certificate, with its signature normalized to low S
 * @param identifier the member's identifier for policy evaluation: the MSP ID plus a hash of {@code
 *     certificate}. The PKI-ID cannot serve this purpose, because the same certificate can be
 *     encoded in several ways
 * @param roles the member's single role, or an empty set if the organization does not enforce roles
 * @param admin whether the member is an administrator, either by role or because its certificate is
 *     listed as an admin certificate
 * @param certifiersIdentifier a hash of the chain of CAs that issued the certificate
 */
@InternalApi
public record Member(
    ValidatedIdentity identity,
    VerificationKey key,
    Certificate certificate,
    String identifier,
    Set<Role> roles,
    boolean admin,
    Bytes certifiersIdentifier) {

  /** Copies the set. */
  public Member {
    roles = Set.copyOf(roles);
  }

  @Override
  public String toString() {
    return certificate + " of " + identity.org();
  }
}
