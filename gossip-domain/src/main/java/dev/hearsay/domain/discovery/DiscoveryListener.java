// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;

/**
 * A listener for membership changes. It is called on the node loop, after the tables have been
 * updated. {@code NodeEvents} implements this interface.
 */
@InternalApi
public interface DiscoveryListener {

  /** Reports that a member was marked alive, declared dead or removed. */
  void membersChanged(Now now);

  /**
   * Reports that a member was removed from all tables. A call to {@link #membersChanged} follows.
   */
  void forgotten(PkiId member, Now now);

  /**
   * Reports that a heartbeat was rejected because its author's identity is unknown. The listener
   * should pull the identity.
   *
   * @param sender the peer that sent the heartbeat, and therefore knows the author
   */
  void unknownAuthor(PkiId author, PkiId sender, Now now);
}
