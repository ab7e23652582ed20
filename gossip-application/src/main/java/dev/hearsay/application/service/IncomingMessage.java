// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A message exactly as it arrived. Only the sender's identity has been verified. The tag, the
 * signature and the sender's permissions have not been checked.
 */
public final class IncomingMessage {

  private final ReceivedMessage received;
  private final DirectMessages answers;

  IncomingMessage(ReceivedMessage received, DirectMessages answers) {
    this.received = received;
    this.answers = answers;
  }

  /** Returns the message, its bytes, and the connection on which it arrived. */
  public ReceivedMessage received() {
    return received;
  }

  /** Returns the content of the message. */
  public Content content() {
    return received.content();
  }

  /** Returns the sender and its verified handshake. */
  public ConnectionInfo from() {
    return received.from();
  }

  /**
   * Sends an unsigned response on the connection on which the message arrived. This never opens a
   * new connection. If the peer is no longer connected, the response is dropped and counted.
   *
   * @return a stage that completes when the response is queued for sending
   */
  public CompletionStage<Void> respond(GossipMessage message) {
    Arguments.requireComplete("message", message);
    return answers.respond(received, message);
  }

  /**
   * Acknowledges the message. As in Fabric, an acknowledgment without an error text reports
   * success. To report an exception, pass its {@code toString()}, because its message may be null.
   *
   * @param error the reason why processing failed; null or empty on success
   */
  public CompletionStage<Void> acknowledge(@Nullable String error) {
    return answers.acknowledge(received, error == null ? "" : error);
  }
}
