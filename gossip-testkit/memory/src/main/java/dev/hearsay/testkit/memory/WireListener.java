// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.Envelope;

/**
 * A listener for the envelopes that nodes write to each other. It is called under the network's
 * lock.
 */
@FunctionalInterface
@InternalApi
public interface WireListener {

  /** Called when node {@code from} writes an envelope to an open link with node {@code to}. */
  void written(String from, String to, Envelope envelope);

  /**
   * Called when the last byte of an envelope has left its sender, before link conditions apply.
   * Unless the sender's uplink is limited, this happens as soon as the envelope is written.
   */
  default void transmitted(String from, String to, Envelope envelope) {}
}
