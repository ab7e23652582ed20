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
 * @param identity the identity for the domain
 * @param key verifies the member's signatures
 * @param certificate the certificate with low S
 * @param identifier identifies the member in policies: the MSP ID and a hash of {@code
 *     certificate}. PKI-IDs do not, since one certificate can be encoded in several ways
 * @param roles the only role; empty if the organization does not enforce roles
 * @param admin whether it is an administrator, by its role or because its certificate is listed
 * @param certifiersIdentifier a hash of the chain of authorities that issued the certificate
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
