// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The reasons for rejecting messages, connections and identities. Each rejection is counted under
 * exactly one reason.
 *
 * <p>The constants are grouped by the stages of message processing (decode, admit, verify and
 * apply), followed by connections and queues.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum Rejection {
  // ---- Decode ----
  /** The payload cannot be decoded. The stream is closed. */
  MALFORMED_MESSAGE,
  /** The envelope has no payload. */
  EMPTY_PAYLOAD,
  /** The content is missing, or unknown to this version. */
  UNKNOWN_CONTENT,
  /** A required field is missing. */
  MISSING_PART,
  /** The message exceeds the size limit. */
  OVERSIZED_MESSAGE,

  // ---- Admit ----
  /** The tag is not the one that the content requires. */
  ILLEGAL_TAG,
  /** A PKI-ID is not 32 bytes long. */
  BAD_PKI_ID_LENGTH,
  /** The channel name is not valid in Fabric. */
  BAD_CHANNEL_NAME,
  /** A list in the message exceeds the length limit. */
  TOO_MANY_ELEMENTS,
  /** The endpoint is too long, contains control characters, or cannot be dialed. */
  MALFORMED_ENDPOINT,
  /**
   * A message that is nested in another message, such as an element of a response, has the wrong
   * type.
   */
  UNEXPECTED_ELEMENT,
  /** The heartbeat is not newer than the one already stored. */
  STALE_ALIVE,
  /** Another node is using this node's PKI-ID. */
  OWN_PKI_ID,
  /** A membership request contains another peer's heartbeat instead of the sender's own. */
  SENDER_MISMATCH,
  /** The author's identity is unknown, so the message cannot be verified. */
  UNKNOWN_IDENTITY,
  /** This node has not joined the channel. */
  UNKNOWN_CHANNEL,
  /**
   * The response does not match any request, or came from a peer other than the one that was asked.
   */
  UNSOLICITED,
  /** The membership table is full. */
  MEMBERSHIP_FULL,
  /** The block, or block part, is already known. */
  KNOWN_BLOCK,
  /** The block is below the ledger height, or too old for this node to track. */
  OLD_BLOCK,
  /**
   * The block cannot be verified until the ledger has the configuration that the block depends on.
   * Once the ledger has that configuration, the block is pulled again.
   */
  EARLY_BLOCK,
  /** The StateInfo message is not newer than the one already stored. */
  STALE_STATE_INFO,
  /** The leadership message is not newer than the one already stored. */
  STALE_LEADERSHIP,
  /** The sender's or author's organization is not in the channel. */
  NOT_IN_CHANNEL,
  /**
   * A message that must stay within one organization came from a member of a different
   * organization.
   */
  NOT_OWN_ORGANIZATION,
  /** The channel MAC does not match the author and the channel. */
  BAD_CHANNEL_MAC,
  /**
   * The sender has not sent a StateInfo message for the channel, so it may not pull the channel's
   * blocks. Also counts the messages that are not sent because an update has excluded the peer.
   */
  NOT_ELIGIBLE,
  /** This node has left the channel. */
  CHANNEL_LEFT,
  /** A message that is nested in another message has an author that is not a known member. */
  UNKNOWN_MEMBER,
  /** One of the channel's stores is full. */
  CHANNEL_FULL,
  /** Too many verifications are pending. The message may arrive again. */
  OVERLOADED,

  // ---- Verify ----
  /** The crypto adapter threw an exception, so the input could not be verified. */
  CRYPTO_ADAPTER_FAILED,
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
  /** The signature cannot be verified with the author's identity. */
  BAD_SIGNATURE,
  /** The author does not satisfy the channel's Readers policy, or the signature is invalid. */
  READERS_RULE_NOT_MET,
  /** The sender is not authorized to have this collection's private data. */
  COLLECTION_RULE_NOT_MET,
  /** A collection's configuration is malformed, or was not included with the private data. */
  BAD_COLLECTION,
  /** The block has an invalid hash, number, channel or signature. */
  BAD_BLOCK,
  /**
   * One of the parts that a large block was split into is malformed, or does not match the block's
   * manifest. The manifest is a description of the parts, signed by the block's source.
   */
  BAD_PART,
  /**
   * A peer announced that it would send a large block in parts, but the parts stopped arriving. The
   * whole block is fetched instead.
   */
  INCOMPLETE_BLOCK,
  /**
   * A peer was supposed to forward some parts of a large block, but most of those parts did not
   * reach the other members. That peer will not be asked to forward parts again for a while.
   */
  PARTS_NOT_RELAYED,
  /** The block does not chain to the previous block, so it belongs to a fork of the channel. */
  WRONG_PREVIOUS_HASH,
  /** The secret's signature is missing or invalid. */
  BAD_SECRET_SIGNATURE,

  // ---- Connections ----
  /** The first message on a stream is not a handshake. */
  HANDSHAKE_EXPECTED,
  /** The handshake did not arrive in time. */
  HANDSHAKE_TIMEOUT,
  /**
   * The gossip handshake refers to a TLS certificate other than the one used on this connection.
   * Either the handshake was replayed or an intermediary is relaying the connection.
   */
  TLS_BINDING_MISMATCH,
  /** The remote side presented no TLS certificate. */
  NO_TLS_CERTIFICATE,
  /**
   * The TLS handshake failed because of an untrusted certificate, because there is no common TLS
   * version, or because the remote side does not use TLS.
   */
  TLS_HANDSHAKE_FAILED,
  /**
   * An unexpected peer answered at an endpoint, and it does not belong to the expected
   * organization.
   */
  UNEXPECTED_PEER,
  /**
   * The remote side has this node's identity. Either this node dialed itself or another node is
   * using this node's key.
   */
  SELF_CONNECTION,
  /** There are too many streams, either in total or from one peer. */
  TOO_MANY_LINKS,
  /** A bootstrap or anchor peer does not belong to the expected organization. */
  WRONG_ORGANIZATION,
  /**
   * The disclosure policy does not allow this node to answer the peer's membership request. The
   * connection is closed.
   */
  NOT_DISCLOSABLE,
  /** The message arrived on a stream that this node has closed. */
  LINK_ENDED,

  // ---- Queues ----
  /** A lane's send queue is full. */
  LANE_FULL,
  /** Messages of this type cannot be gossiped; they can only be sent to individual peers. */
  NO_ROUTE,
  /** There is no connection to the peer, and none can be opened. */
  UNREACHABLE,
  /** The node has no subscriber for messages of this type. */
  NO_SUBSCRIBER,
  /** A subscriber's queue is full. */
  SUBSCRIBER_FULL,

  /** The channel waits for a missing block, and has no room for more of the later blocks. */
  WAITING_FOR_BLOCK,

  // ---- Private data ----
  /** The store rejected the private data, usually because the store is full. */
  NOT_STORED,
  /** Private data could not be read or written. */
  STORE_FAILED,

  // ---- Acknowledgments ----
  /** A message was not sent, because this node is waiting for too many acknowledgments. */
  TOO_MANY_PENDING_ACKS;

  /**
   * Returns the name in readable form. For example, {@code BAD_PKI_ID_LENGTH} becomes {@code bad
   * PKI-ID length}.
   */
  public String words() {
    return EnumText.of(this)
        .replace("pki id", "PKI-ID")
        .replace("tls", "TLS")
        .replace(" mac", " MAC");
  }

  /**
   * Returns the reason and its detail as a single phrase.
   *
   * @param detail additional information; empty if the reason is self-explanatory
   */
  public String explained(String detail) {
    if (detail.isEmpty()) {
      return words();
    }
    return this == UNREACHABLE ? detail : words() + " (" + detail + ")";
  }

  /** Returns the rejection reason for a message that could not be decoded. */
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

  /**
   * Returns whether this reason occurs in every healthy network and needs no attention. Typical
   * causes are duplicates, late responses, a member that has stopped, and a bootstrap address that
   * points to the node itself.
   */
  public boolean isRoutine() {
    return switch (this) {
      case STALE_ALIVE,
          STALE_STATE_INFO,
          STALE_LEADERSHIP,
          KNOWN_BLOCK,
          OLD_BLOCK,
          EARLY_BLOCK,
          NOT_ELIGIBLE,
          CHANNEL_LEFT,
          UNKNOWN_MEMBER,
          UNREACHABLE,
          SELF_CONNECTION,
          UNSOLICITED,
          UNKNOWN_IDENTITY,
          UNKNOWN_CHANNEL,
          NOT_DISCLOSABLE,
          LINK_ENDED ->
          true;
      default -> false;
    };
  }
}
