// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import java.util.List;

/**
 * The content of a gossip message. There is one record for each content type in the protocol.
 *
 * <p>The decoder creates a record only if all of its required fields are present. Lists are
 * unmodifiable, and 64-bit numbers are unsigned.
 *
 * <p>Applications switch over these types, so adding one breaks them. Wrap a new message in an
 * existing type instead, as {@code PartCodec} does. If Fabric itself adds a type, add its field to
 * {@code message.proto} and to the decoder, and check what the compiler cannot flag: {@link
 * TagRules#isExempt}, the rules in {@code domain.routing}, and the lists in {@code
 * application.service} of the types that applications can publish and subscribe to.
 */
public sealed interface Content {

  // ---- Membership ----

  /**
   * The heartbeat of a peer.
   *
   * @param membership the author and its external endpoint
   * @param time the timestamp that orders the author's heartbeats
   * @param identity the author's identity if the author started only a short time ago, and
   *     otherwise {@link PeerIdentity#NONE}
   */
  record AliveMessage(Member membership, PeerTime time, PeerIdentity identity) implements Content {

    /** Returns the author's PKI-ID. */
    public PkiId author() {
      return membership.pkiId();
    }
  }

  /**
   * A peer's description of itself.
   *
   * @param externalEndpoint the endpoint that other organizations use; empty if the peer is
   *     invisible to them
   * @param metadata arbitrary application-defined bytes
   * @param pkiId the peer's PKI-ID
   */
  record Member(Endpoint externalEndpoint, Bytes metadata, PkiId pkiId) {}

  /**
   * A request for the members that the receiver knows.
   *
   * @param selfInformation the sender's signed heartbeat
   * @param known the {@link dev.hearsay.domain.id.Fingerprint} of the members that the sender
   *     knows; empty if the sender omits it, as Fabric peers do
   */
  record MembershipRequest(Envelope selfInformation, List<Bytes> known) implements Content {
    public MembershipRequest {
      known = List.copyOf(known);
    }
  }

  /**
   * The response to a membership request.
   *
   * @param alive the signed heartbeats of live members
   * @param dead the last signed heartbeats of dead members
   */
  record MembershipResponse(List<Envelope> alive, List<Envelope> dead) implements Content {
    public MembershipResponse {
      alive = List.copyOf(alive);
      dead = List.copyOf(dead);
    }
  }

  // ---- Handshake and identities ----

  /**
   * The handshake, which is the first message in each direction on a stream (wire §7).
   *
   * @param pkiId the sender's PKI-ID
   * @param identity the sender's identity
   * @param tlsCertHash the SHA-256 hash of the TLS certificate that the sender uses on this
   *     connection; empty without TLS
   * @param probe whether the sender only wants to learn the identity of the peer at the endpoint
   */
  record ConnEstablish(PkiId pkiId, PeerIdentity identity, Bytes tlsCertHash, boolean probe)
      implements Content {}

  /**
   * A peer's identity, signed by that peer. It is only sent inside a data update.
   *
   * @param pkiId the PKI-ID of the identity's owner
   * @param identity the serialized identity
   * @param metadata a field that is always sent empty
   */
  record PeerIdentityMessage(PkiId pkiId, PeerIdentity identity, Bytes metadata)
      implements Content {}

  // ---- Pull ----

  /**
   * One of the four messages in a pull exchange. Its nonce is separate from the nonce of the
   * enclosing message.
   */
  sealed interface Pull extends Content {
    /** Returns the nonce that all four messages in an exchange share. */
    long nonce();

    /** Returns the type of the items being pulled. */
    PullType type();
  }

  /**
   * The message that starts a pull exchange.
   *
   * @param metadata in an identity pull, the {@link dev.hearsay.domain.id.Fingerprint} of the
   *     identities that the sender has; empty if the sender omits it, as Fabric does
   */
  record GossipHello(long nonce, Bytes metadata, PullType type) implements Pull {}

  /**
   * The response to a {@code GossipHello}. It lists the digests of the available items.
   *
   * @param digests the digests as raw bytes, which are not always text
   */
  record DataDigest(long nonce, List<Bytes> digests, PullType type) implements Pull {
    public DataDigest {
      digests = List.copyOf(digests);
    }
  }

  /**
   * A request for items by digest.
   *
   * @param digests the digests of the requested items
   */
  record DataRequest(long nonce, List<Bytes> digests, PullType type) implements Pull {
    public DataRequest {
      digests = List.copyOf(digests);
    }
  }

  /**
   * The response that contains the requested items.
   *
   * @param data the items' original envelopes
   */
  record DataUpdate(long nonce, List<Envelope> data, PullType type) implements Pull {
    public DataUpdate {
      data = List.copyOf(data);
    }
  }

  // ---- Blocks and state transfer ----

  /**
   * A block that is gossiped in a channel.
   *
   * @param payload the block
   */
  record DataMessage(Payload payload) implements Content {}

  /**
   * A block and its number.
   *
   * @param number the block number claimed by the sender; during verification, it is compared with
   *     the number in the block's header
   * @param block the serialized block
   * @param privateData the serialized private data; only present in state transfer responses
   */
  record Payload(long number, Bytes block, List<Bytes> privateData) {
    public Payload {
      privateData = List.copyOf(privateData);
    }

    /** Returns the block alone. */
    public Payload withoutPrivateData() {
      return new Payload(number, block, List.of());
    }
  }

  /**
   * A state transfer request for a range of blocks.
   *
   * @param first the number of the first block
   * @param last the number of the last block, inclusive
   */
  record RemoteStateRequest(long first, long last) implements Content {}

  /** A state transfer response that contains a range of blocks. */
  record RemoteStateResponse(List<Payload> payloads) implements Content {
    public RemoteStateResponse {
      payloads = List.copyOf(payloads);
    }
  }

  // ---- Channel state ----

  /**
   * The signed state of a peer in a channel.
   *
   * @param time the timestamp that orders the author's StateInfo messages
   * @param pkiId the author's PKI-ID
   * @param channelMac a value that identifies the channel, but only to peers that know the
   *     channel's name
   * @param properties the state
   */
  record StateInfo(PeerTime time, PkiId pkiId, Bytes channelMac, Properties properties)
      implements Content {}

  /**
   * The state of a peer in a channel.
   *
   * @param ledgerHeight the number of blocks in the peer's ledger
   * @param leftChannel whether the peer has left the channel
   * @param chaincodes the chaincodes that are installed on the peer and committed on the channel
   */
  record Properties(long ledgerHeight, boolean leftChannel, List<Chaincode> chaincodes) {
    public Properties {
      chaincodes = List.copyOf(chaincodes);
    }
  }

  /** A chaincode that is installed on a peer. */
  record Chaincode(String name, String version, Bytes metadata) {}

  /**
   * The response to a StateInfo request.
   *
   * @param elements the signed StateInfo messages
   */
  record StateInfoSnapshot(List<Envelope> elements) implements Content {
    public StateInfoSnapshot {
      elements = List.copyOf(elements);
    }
  }

  /**
   * A request for a channel's StateInfo messages.
   *
   * @param channelMac the MAC that identifies the channel, computed with the sender's PKI-ID
   */
  record StateInfoPullRequest(Bytes channelMac) implements Content {}

  /**
   * A leader election message, exchanged among an organization's peers in a channel.
   *
   * @param declaration true if the author declares itself the leader, false if it proposes itself
   *     as a candidate
   */
  record LeadershipMessage(PkiId pkiId, PeerTime time, boolean declaration) implements Content {}

  // ---- Acknowledgments and private data ----

  /**
   * An acknowledgment of the message with the same nonce.
   *
   * @param error the reason why processing the message failed; empty on success
   */
  record Acknowledgement(String error) implements Content {}

  /** A message that carries no information and is ignored. */
  record Empty() implements Content {}

  /**
   * A message that carries a transaction's private data to a peer that is authorized to receive it.
   *
   * @param payload the private data
   */
  record PrivateDataMessage(PrivatePayload payload) implements Content {}

  /**
   * The private data of a transaction.
   *
   * @param simulationHeight the ledger height at which the transaction was simulated
   * @param collectionConfigs the serialized collection configuration package
   */
  record PrivatePayload(
      String collection,
      String namespace,
      String txId,
      Bytes rwset,
      long simulationHeight,
      Bytes collectionConfigs) {}

  /** A request for private data by digest. */
  record RemotePrivateDataRequest(List<PrivateDataDigest> digests) implements Content {
    public RemotePrivateDataRequest {
      digests = List.copyOf(digests);
    }
  }

  /** The response to a private data request. */
  record RemotePrivateDataResponse(List<PrivateDataElement> elements) implements Content {
    public RemotePrivateDataResponse {
      elements = List.copyOf(elements);
    }
  }

  /** An identifier for the private data that one transaction writes to one collection. */
  record PrivateDataDigest(
      String txId, String namespace, String collection, long blockNumber, long positionInBlock) {}

  /** Private data with its digest. */
  record PrivateDataElement(PrivateDataDigest digest, List<Bytes> payload) {
    public PrivateDataElement {
      payload = List.copyOf(payload);
    }
  }
}
