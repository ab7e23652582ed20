// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The reasons for rejecting messages, connections and identities. Each rejection is counted under
 * exactly one of them.
 *
 * <p>The groups follow the processing of a message: decode, admit, verify, apply; then connections
 * and queues.
 */
public enum Rejection {
  // ---- decode ----
  /** The payload cannot be decoded. The stream is closed. */
  MALFORMED_MESSAGE,
  /** The envelope has no payload. */
  EMPTY_PAYLOAD,
  /** The content is missing, or unknown to this version. */
  UNKNOWN_CONTENT,
  /** A mandatory part is missing. */
  MISSING_PART,
  /** The message is larger than the limit. */
  OVERSIZED_MESSAGE,

  // ---- admit ----
  /** The tag is not the one that the content requires. */
  ILLEGAL_TAG,
  /** A PKI-ID that is not 32 bytes long. */
  BAD_PKI_ID_LENGTH,
  /** A channel name that Fabric does not permit. */
  BAD_CHANNEL_NAME,
  /** A list in the message is longer than the limit. */
  TOO_MANY_ELEMENTS,
  /** The endpoint text is too long, contains control characters, or cannot be dialled. */
  MALFORMED_ENDPOINT,
  /** An element of a compound message does not have the type that belongs there. */
  UNEXPECTED_ELEMENT,
  /** An alive message that is not newer than the known one. */
  STALE_ALIVE,
  /** Another node uses this node's PKI-ID. */
  OWN_PKI_ID,
  /** Information about the sender that another peer has signed. */
  SENDER_MISMATCH,
  /** The author's identity is unknown, so the message cannot be verified. */
  UNKNOWN_IDENTITY,
  /** A channel that was not joined. */
  UNKNOWN_CHANNEL,
  /** An answer without a request, or from another peer than the one that was asked. */
  UNSOLICITED,
  /** The membership table is full. */
  MEMBERSHIP_FULL,
  /** A block, or a part of a block, that is already known. */
  KNOWN_BLOCK,
  /** A block below the ledger height, or further behind than this node keeps track of. */
  OLD_BLOCK,
  /**
   * A block that cannot be verified before the ledger has a configuration that it needs. It is
   * pulled again then.
   */
  EARLY_BLOCK,
  /** A state info that is not newer than the known one. */
  STALE_STATE_INFO,
  /** A leadership message that is not newer than the known one. */
  STALE_LEADERSHIP,
  /** The organization of the sender or author is not in the channel. */
  NOT_IN_CHANNEL,
  /** A message that is restricted to one organization came from a member of another. */
  NOT_OWN_ORGANIZATION,
  /** The channel MAC does not match the author and the channel. */
  BAD_CHANNEL_MAC,
  /** The sender has not sent a state info of the channel, so it may not pull its blocks. */
  NOT_ELIGIBLE,
  /** This node has left the channel. */
  CHANNEL_LEFT,
  /** The author of an element is not a known member. */
  UNKNOWN_MEMBER,
  /** A store of the channel is full. */
  CHANNEL_FULL,
  /** Too many verifications are pending. The message may arrive again. */
  OVERLOADED,

  // ---- verify ----
  /** No trusted organization accepts the identity. */
  INVALID_IDENTITY,
  /** The identity's organization is not trusted. */
  FOREIGN_IDENTITY,
  /** The identity's certificate was revoked. */
  REVOKED_IDENTITY,
  /** The identity's certificate has expired. */
  EXPIRED_IDENTITY,
  /** The PKI-ID does not match the identity. */
  PKI_ID_MISMATCH,
  /** A required signature is missing. */
  MISSING_SIGNATURE,
  /** The signature is not a valid one of the author. */
  BAD_SIGNATURE,
  /** The author does not satisfy the readers policy of the channel, or the signature is invalid. */
  READERS_RULE_NOT_MET,
  /** The sender may not have private data of this collection. */
  COLLECTION_RULE_NOT_MET,
  /** The configuration of a collection is malformed, or did not come with its private data. */
  BAD_COLLECTION,
  /** The block is invalid: hashes, number, channel or signatures. */
  BAD_BLOCK,
  /** A part of a block is malformed, or does not match the manifest that its source signed. */
  BAD_PART,
  /** A source announced a block, but its parts stopped arriving. The block is fetched whole. */
  INCOMPLETE_BLOCK,
  /** Members missed most of the parts that a peer was to forward. It gets no share for a while. */
  PARTS_NOT_RELAYED,
  /** The block does not continue the one before it: it belongs to a fork of the channel. */
  WRONG_PREVIOUS_HASH,
  /** The signature of the secret is missing or invalid. */
  BAD_SECRET_SIGNATURE,

  // ---- connections ----
  /** The first message on a stream is not a handshake. */
  HANDSHAKE_EXPECTED,
  /** The handshake did not arrive in time. */
  HANDSHAKE_TIMEOUT,
  /**
   * The handshake names another TLS certificate than the one in use: it was replayed, or the
   * connection is relayed.
   */
  TLS_BINDING_MISMATCH,
  /** The other side presented no TLS certificate. */
  NO_TLS_CERTIFICATE,
  /** The TLS handshake failed: an untrusted certificate, no common version, or no TLS at all. */
  TLS_HANDSHAKE_FAILED,
  /**
   * An unexpected peer answered at an endpoint, and it belongs to another organization than the
   * expected one.
   */
  UNEXPECTED_PEER,
  /**
   * The other side has this node's own identity: the node dialled itself, or another node uses its
   * key.
   */
  SELF_CONNECTION,
  /** There are too many streams, in total or from one peer. */
  TOO_MANY_LINKS,
  /** The organization of a bootstrap or anchor peer is not the one that was expected. */
  WRONG_ORGANIZATION,
  /** The disclosure policy does not permit an answer. The connection is closed. */
  NOT_DISCLOSABLE,
  /** The message arrived on a stream that this node has closed. */
  LINK_ENDED,

  // ---- queues ----
  /** The send queue of a lane is full. */
  LANE_FULL,
  /** Messages of this type are not gossiped, only sent to single peers. */
  NO_ROUTE,
  /** There is no connection to the peer, and none can be opened. */
  UNREACHABLE,
  /** The node has no subscriber for messages of this type. */
  NO_SUBSCRIBER,
  /** A subscriber's queue is full. */
  SUBSCRIBER_FULL,

  // ---- private data ----
  /** Private data were refused by the store, usually because it is full. */
  NOT_STORED,
  /** Private data could not be read or written. */
  STORE_FAILED;

  /** The name as text: {@code BAD_PKI_ID_LENGTH} becomes {@code bad PKI-ID length}. */
  public String words() {
    return EnumText.of(this)
        .replace("pki id", "PKI-ID")
        .replace("tls", "TLS")
        .replace(" mac", " MAC");
  }

  /**
   * The reason and its detail as one phrase.
   *
   * @param detail empty if the reason says all
   */
  public String explained(String detail) {
    if (detail.isEmpty()) {
      return words();
    }
    return this == UNREACHABLE ? detail : words() + " (" + detail + ")";
  }

  /** The rejection for a message that could not be decoded. */
  public static Rejection of(DecodeFailure failure) {
    return switch (failure) {
      case MALFORMED -> MALFORMED_MESSAGE;
      case TOO_MANY_PARTS -> TOO_MANY_ELEMENTS;
      case MISSING_PAYLOAD -> EMPTY_PAYLOAD;
      case UNKNOWN_CONTENT -> UNKNOWN_CONTENT;
      case MISSING_MEMBERSHIP,
          MISSING_TIMESTAMP,
          MISSING_PKI_ID,
          MISSING_SELF_INFORMATION,
          MISSING_PROPERTIES,
          MISSING_BLOCK,
          MISSING_PRIVATE_DATA ->
          MISSING_PART;
    };
  }
}
