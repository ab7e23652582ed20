// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.message.Envelope;

/** A frame exchanged between two transports. See {@link FrameStream} for its encoding. */
sealed interface TlsFrame {

  /**
   * The first frame from a dialer that wants to open a link. The remote side echoes this frame if
   * it accepts the link.
   */
  record Open() implements TlsFrame {}

  /**
   * The first frame from a dialer that only checks whether a node is up. The remote side responds
   * by echoing this frame.
   */
  record Ping() implements TlsFrame {}

  /** An envelope, which the remote side must have requested. */
  record Message(Envelope envelope) implements TlsFrame {}

  /** A request that allows the remote side to send this many more messages. */
  record Request(int messages) implements TlsFrame {}

  /** The last frame on a link that is closed gracefully. */
  record Finish() implements TlsFrame {}

  /** The last frame on a link that is aborted. */
  record Abort(String reason) implements TlsFrame {}
}
