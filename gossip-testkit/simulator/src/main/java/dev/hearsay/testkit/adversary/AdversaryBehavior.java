// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.SignedMessage;

/**
 * One way of violating the protocol. Regardless of its behavior, an {@link Adversary} also sends
 * the same heartbeats and StateInfo messages as an honest member without any blocks.
 *
 * <p>Implementations call {@link AdversaryContext#countAttack()} for each violation.
 */
public interface AdversaryBehavior {

  /** Called once a second. */
  default void tick(AdversaryContext context) {}

  /** Called for each message that the adversary receives from a node. */
  default void received(AdversaryContext context, PeerLink from, SignedMessage message) {}

  /**
   * Returns the timestamp for the adversary's next heartbeat or StateInfo.
   *
   * @param honest the timestamp that an honest member would use
   */
  default PeerTime timestamp(AdversaryContext context, PeerTime honest) {
    return honest;
  }

  /** Returns the ledger height that the adversary reports to a peer. */
  default long height(AdversaryContext context, PeerLink to) {
    return 1;
  }
}
