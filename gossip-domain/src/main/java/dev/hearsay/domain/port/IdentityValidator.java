// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.Optional;

/** The part of {@link MessageCryptoService} that validates identities and their signatures. */
public interface IdentityValidator {

  /**
   * Computes the PKI-ID of an identity without validating the identity. Returns empty if the bytes
   * are not an identity. A PKI-ID has 32 bytes. Gossip does not call this method, because {@link
   * #validate} returns the PKI-ID; {@code hearsay doctor} does. An adapter that is only for the
   * gossip service may therefore return empty for an invalid identity.
   */
  Optional<PkiId> pkiIdOf(PeerIdentity identity);

  /**
   * Checks that an identity was issued by a trusted organization. This method does not check
   * expiry; the caller must compare {@link ValidatedIdentity#expiresAt()} with the current time.
   */
  IdentityVerdict validate(PeerIdentity identity);

  /**
   * Returns whether {@code signature} is a valid signature by {@code author} over {@code message}.
   * A node keeps validated identities, so an adapter should do as Fabric does, and also return
   * false if the author is no longer valid, or belongs to another organization and may not read any
   * of the node's channels.
   */
  boolean verify(ValidatedIdentity author, Bytes signature, Bytes message);

  /**
   * Returns the name in the certificate of a recently validated peer, or empty if the name is
   * unknown. Intended for logging.
   */
  default Optional<String> nameOf(PkiId peer) {
    return Optional.empty();
  }
}
