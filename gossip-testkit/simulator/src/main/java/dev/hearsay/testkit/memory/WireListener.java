// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.Envelope;
import java.util.function.Consumer;

/** Receives what nodes write to each other. Called under the network's lock. */
@FunctionalInterface
@InternalApi
public interface WireListener {

  /**
   * Returns what receives the envelopes that the node {@code from} writes to open links with the
   * node {@code to}; called once for each direction.
   */
  Consumer<Envelope> between(String from, String to);
}
