// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import java.time.Instant;

/**
 * An identity that was issued by a trusted organization. Instances are created only by identity
 * validation.
 *
 * @param pkiId the PKI-ID, which is computed from the identity and never taken from a message
 * @param identity the serialized identity
 * @param org the organization
 * @param expiresAt when the certificate expires, or {@link Instant#MAX} if it never does
 */
public record ValidatedIdentity(PkiId pkiId, PeerIdentity identity, OrgId org, Instant expiresAt) {

  /**
   * Returns an equal identity that does not retain a larger backing array, or this object if it is
   * already compact.
   */
  @SuppressWarnings("ReferenceEquality") // compact() returns the same object if it copies nothing.
  public ValidatedIdentity compact() {
    Bytes own = identity.serialized().compact();
    return own == identity.serialized()
        ? this
        : new ValidatedIdentity(pkiId, new PeerIdentity(own), org, expiresAt);
  }

  /** Returns whether the certificate has expired as of the wall-clock time {@code wall}. */
  public boolean isExpiredAt(Instant wall) {
    return wall.isAfter(expiresAt);
  }
}
