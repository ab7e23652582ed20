// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;

/**
 * One copy of a message for one peer.
 *
 * @param target the recipient
 * @param message the message to send
 */
public record PeerMessage(NetworkMember target, SignedMessage message) {

  /** Returns the envelope to send. */
  public Envelope envelope() {
    return message.envelope();
  }
}
