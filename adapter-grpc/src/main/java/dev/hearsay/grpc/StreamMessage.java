// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.message.Envelope;

/**
 * The result of parsing a message on the gossip stream. Failures are represented as values, because
 * if a marshaller threw an exception, gRPC would log it and close the call without telling the
 * handler why.
 */
sealed interface StreamMessage {

  /** A well-formed envelope. This is the only kind of message that can be sent. */
  record Valid(Envelope envelope) implements StreamMessage {}

  /** Bytes that are not an envelope. */
  record Malformed(String reason) implements StreamMessage {}

  /** A message that exceeded the size limit during decompression. */
  record Oversized(String reason) implements StreamMessage {}
}
