// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.time.Now;
import java.util.Optional;

/** A store of validated peer identities. {@code IdentityMapper} implements this interface. */
public interface IdentityStore {

  /** Returns this node's identity, whether or not it is stored. */
  ValidatedIdentity self();

  /**
   * Returns the stored identity of a peer or of this node, if there is one, and marks it as used.
   */
  Optional<ValidatedIdentity> get(PkiId peer, Now now);

  /**
   * Stores an identity. If an identity with the same PKI-ID is already stored, the existing
   * identity is kept and is not marked as used.
   *
   * @return whether the identity is now stored; if not, the rejection has been reported
   */
  boolean put(ValidatedIdentity identity, Now now);
}
