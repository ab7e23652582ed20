// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/** The reason why bytes could not be decoded. */
public enum DecodeFailure {
  /** The bytes are not a valid encoding. The rest of the stream is unreadable too. */
  MALFORMED(true),
  /**
   * The message has more fields and list elements than any valid message. If they were decoded,
   * they would occupy far more memory than they do in encoded form.
   */
  TOO_MANY_PARTS(false),
  /** The envelope has no payload. */
  MISSING_PAYLOAD(false),
  /** The message has no content, or a content type that this version does not recognize. */
  UNKNOWN_CONTENT(false),
  /** A heartbeat has no membership field. */
  MISSING_MEMBERSHIP(false),
  /** A heartbeat, StateInfo or leadership message has no timestamp. */
  MISSING_TIMESTAMP(false),
  /** A heartbeat, StateInfo, leadership, identity or handshake message has no PKI-ID. */
  MISSING_PKI_ID(false),
  /** A membership request does not include the sender's own heartbeat. */
  MISSING_SELF_INFORMATION(false),
  /** A StateInfo message has no properties. */
  MISSING_PROPERTIES(false),
  /** A data message has no payload field. */
  MISSING_BLOCK(false),
  /** A private data message has no payload field, or a private data element has no digest. */
  MISSING_PRIVATE_DATA(false);

  private final boolean fatal;

  DecodeFailure(boolean fatal) {
    this.fatal = fatal;
  }

  /**
   * Returns whether this failure closes the stream, as it does in Fabric. Otherwise, only the
   * message is rejected.
   */
  public boolean endsStream() {
    return fatal;
  }
}
