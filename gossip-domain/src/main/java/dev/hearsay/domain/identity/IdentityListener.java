// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;

/**
 * A listener that is notified when an identity is removed. {@code NodeEvents} implements this
 * interface.
 */
@FunctionalInterface
@InternalApi
public interface IdentityListener {

  /**
   * Reports that an identity was removed. The store of identity messages, the membership table and
   * the connection layer must then forget the peer too. An implementation may call back into the
   * identity mapper.
   */
  void purged(PkiId peer, PurgeCause cause, Now now);
}
