// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.Optional;

/** The role of {@link MessageCryptoService} that validates identities and their signatures. */
public interface IdentityValidator {

  /**
   * Computes the PKI-ID of an identity without validating it; empty if the bytes are not an
   * identity.
   */
  Optional<PkiId> pkiIdOf(PeerIdentity identity);

  /**
   * Checks that a trusted organization issued an identity. Expiry is not checked here: compare
   * {@link ValidatedIdentity#expiresAt()}.
   */
  IdentityVerdict validate(PeerIdentity identity);

  /** Whether {@code signature} is a signature of {@code author} over {@code message}. */
  boolean verify(ValidatedIdentity author, Bytes signature, Bytes message);

  /**
   * The name in the certificate of a recently validated peer, for logs; empty if it is not known.
   */
  default Optional<String> nameOf(PkiId peer) {
    return Optional.empty();
  }
}
