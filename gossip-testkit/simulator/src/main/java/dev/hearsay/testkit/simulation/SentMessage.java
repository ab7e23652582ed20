// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;

/**
 * A message that a node wrote to a link.
 *
 * @param sender the sending node
 * @param receiver the name of the node or adversary at the other end of the link
 * @param isWithinOrg whether the sender and the receiver are in the same organization
 * @param message the decoded message; its content is {@link Content.Empty} if the envelope cannot
 *     be decoded
 */
public record SentMessage(
    SimulatedNode sender, String receiver, boolean isWithinOrg, SignedMessage message) {

  /** Returns the envelope that was written. */
  public Envelope envelope() {
    return message.envelope();
  }

  /** Returns the content of the message. */
  public Content content() {
    return message.content();
  }
}
