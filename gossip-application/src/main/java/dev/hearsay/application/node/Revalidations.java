// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.trust.AdvisedCrypto;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Validates stored identities again, outside the node loop. Each identity has at most one job, so
 * an application that keeps suspecting its peers cannot queue jobs without limit. Owned by the node
 * loop.
 */
final class Revalidations {

  private final AdvisedCrypto crypto;
  private final Offload<Input> offload;
  private final Set<PkiId> running = new HashSet<>();

  /** The identities that need another job, because the running one may have started too early. */
  private final Map<PkiId, ValidatedIdentity> repeats = new HashMap<>();

  Revalidations(AdvisedCrypto crypto, Offload<Input> offload) {
    this.crypto = crypto;
    this.offload = offload;
  }

  /** Requests a validation, whose result is {@link Input.Revalidated}. */
  void request(ValidatedIdentity identity) {
    if (running.add(identity.pkiId())) {
      offload.submit(identity.pkiId(), () -> validate(identity));
    } else {
      repeats.put(identity.pkiId(), identity);
    }
  }

  /**
   * If the crypto service fails, the node stops, because it might keep a revoked identity. If only
   * the advisor fails, the identity is still known to be valid.
   */
  private Input.Revalidated validate(ValidatedIdentity identity) {
    IdentityVerdict verdict = crypto.validateWithoutAdvice(identity.identity());
    try {
      return new Input.Revalidated(identity, crypto.advise(verdict));
    } catch (AdapterException failure) {
      return new Input.Revalidated(identity, verdict, failure.getMessage());
    }
  }

  /** Records that the job for a peer's identity has delivered its result. */
  void completed(PkiId peer) {
    running.remove(peer);
    ValidatedIdentity again = repeats.remove(peer);
    if (again != null) {
      request(again);
    }
  }
}
