// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;

/** Is told of removed identities. {@code NodeEvents} implements it. */
@FunctionalInterface
@InternalApi
public interface IdentityListener {

  /**
   * An identity was removed: pull store, membership and connections must forget the peer, too. The
   * mapper may be called.
   */
  void purged(PkiId peer, PurgeCause cause, Now now);
}
