// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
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

  private final MessageCryptoService crypto;
  private final Offload<Input> offload;
  private final Set<PkiId> running = new HashSet<>();

  /** The identities that need another job, because the running one may have started too early. */
  private final Map<PkiId, ValidatedIdentity> repeats = new HashMap<>();

  Revalidations(MessageCryptoService crypto, Offload<Input> offload) {
    this.crypto = crypto;
    this.offload = offload;
  }

  /** Requests a validation, whose result is {@link Input.Revalidated}. */
  void request(ValidatedIdentity identity) {
    if (running.add(identity.pkiId())) {
      offload.submit(
          identity.pkiId(),
          () -> new Input.Revalidated(identity, crypto.validate(identity.identity())));
    } else {
      repeats.put(identity.pkiId(), identity);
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
