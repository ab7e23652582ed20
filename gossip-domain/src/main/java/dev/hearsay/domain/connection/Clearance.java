// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps a channel's blocks from the peers that a configuration update may exclude. Implemented by
 * {@code ChannelOutbox}. Block numbers are unsigned.
 */
@InternalApi
public interface Clearance {

  /** Withholds nothing. */
  Clearance ALL = new Clearance() {};

  /** Returns whether a peer must not get a block, or any part of it, at this time. */
  default boolean isWithheld(PkiId peer, long number) {
    return false;
  }

  /**
   * Runs {@code send} once a block is no longer {@linkplain #isWithheld withheld}. It never runs if
   * the peer is excluded, or if too much is waiting.
   */
  default void sendLater(PkiId peer, long number, int bytes, Consumer<Now> send, Now now) {}

  /** Returns the peers in the local organization that an update has excluded. */
  default List<PkiId> excluded() {
    return List.of();
  }
}
