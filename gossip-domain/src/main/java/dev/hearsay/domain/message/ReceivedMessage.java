// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * A message together with the authenticated connection on which it arrived.
 *
 * @param signed the message and its bytes
 * @param from the sender, which is not always the author
 */
public record ReceivedMessage(SignedMessage signed, ConnectionInfo from) {

  /** Returns the content of the message. */
  public Content content() {
    return signed.content();
  }
}
