// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;

/**
 * Receives changes of the membership. Called on the node loop, after the tables have changed.
 * {@code NodeEvents} implements it.
 */
@InternalApi
public interface DiscoveryListener {

  /** A member became alive or dead, or was removed. */
  void membersChanged(Now now);

  /** A member was removed from all tables. {@link #membersChanged} follows. */
  void forgotten(PkiId member, Now now);

  /**
   * An alive message was rejected because the identity of its author is unknown. The identity
   * should be pulled.
   *
   * @param sender the peer that sent the message, and therefore knows the author
   */
  void unknownAuthor(PkiId author, PkiId sender, Now now);
}
