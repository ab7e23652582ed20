// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.Envelope;
import java.util.function.Consumer;

/**
 * A listener for the envelopes that nodes write to each other. It is called under the network's
 * lock.
 */
@FunctionalInterface
@InternalApi
public interface WireListener {

  /**
   * Returns the consumer for the envelopes that node {@code from} writes to its open links with
   * node {@code to}. Called once per direction.
   */
  Consumer<Envelope> between(String from, String to);

  /**
   * Called when the last byte of an envelope has left its sender, before link conditions apply.
   * Unless the sender's uplink is limited, this happens as soon as the envelope is written.
   */
  default void transmitted(String from, String to, Envelope envelope) {}
}
