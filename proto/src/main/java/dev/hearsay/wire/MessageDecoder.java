// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static dev.hearsay.wire.ZeroCopy.toBytes;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.wire.gossip.AliveMessage;
import dev.hearsay.wire.gossip.Chaincode;
import dev.hearsay.wire.gossip.ConnEstablish;
import dev.hearsay.wire.gossip.DataDigest;
import dev.hearsay.wire.gossip.DataMessage;
import dev.hearsay.wire.gossip.DataRequest;
import dev.hearsay.wire.gossip.DataUpdate;
import dev.hearsay.wire.gossip.GossipHello;
import dev.hearsay.wire.gossip.LeadershipMessage;
import dev.hearsay.wire.gossip.Member;
import dev.hearsay.wire.gossip.MembershipRequest;
import dev.hearsay.wire.gossip.MembershipResponse;
import dev.hearsay.wire.gossip.Payload;
import dev.hearsay.wire.gossip.PrivateDataMessage;
import dev.hearsay.wire.gossip.PrivatePayload;
import dev.hearsay.wire.gossip.Properties;
import dev.hearsay.wire.gossip.PullMsgType;
import dev.hearsay.wire.gossip.PvtDataDigest;
import dev.hearsay.wire.gossip.PvtDataElement;
import dev.hearsay.wire.gossip.RemotePvtDataRequest;
import dev.hearsay.wire.gossip.RemotePvtDataResponse;
import dev.hearsay.wire.gossip.RemoteStateRequest;
import dev.hearsay.wire.gossip.RemoteStateResponse;
import dev.hearsay.wire.gossip.StateInfo;

/**
 * A converter from parsed protobuf messages to the domain's {@link GossipMessage}. If a required
 * part is missing, the result is a failure that identifies the part.
 *
 * <p>Protobuf does not distinguish an empty byte field from an absent one, so an empty PKI-ID is
 * treated as missing.
 */
final class MessageDecoder {

  private MessageDecoder() {}

  static Decoded<GossipMessage> decode(dev.hearsay.wire.gossip.GossipMessage message) {
    return switch (content(message)) {
      case Decoded.Value<Content>(Content content) ->
          new Decoded.Value<>(
              new GossipMessage(
                  message.getNonce(), channel(message), tag(message.getTag()), content));
      case Decoded.Failed<Content>(DecodeFailure reason, String detail) ->
          new Decoded.Failed<>(reason, detail);
    };
  }

  private static ChannelId channel(dev.hearsay.wire.gossip.GossipMessage message) {
    return message.getChannel().isEmpty()
        ? ChannelId.NONE
        : new ChannelId(toBytes(message.getChannel()));
  }

  /** Converts a tag. An unknown tag from a newer protocol version becomes {@link Tag#UNDEFINED}. */
  private static Tag tag(dev.hearsay.wire.gossip.GossipMessage.Tag tag) {
    return switch (tag) {
      case UNDEFINED, UNRECOGNIZED -> Tag.UNDEFINED;
      case EMPTY -> Tag.EMPTY;
      case ORG_ONLY -> Tag.ORG_ONLY;
      case CHAN_ONLY -> Tag.CHAN_ONLY;
      case CHAN_AND_ORG -> Tag.CHAN_AND_ORG;
      case CHAN_OR_ORG -> Tag.CHAN_OR_ORG;
    };
  }

  private static Decoded<Content> content(dev.hearsay.wire.gossip.GossipMessage message) {
    return switch (message.getContentCase()) {
      case ALIVE_MSG -> alive(message.getAliveMsg());
      case MEM_REQ -> membershipRequest(message.getMemReq());
      case MEM_RES -> value(membershipResponse(message.getMemRes()));
      case DATA_MSG -> data(message.getDataMsg());
      case HELLO -> value(hello(message.getHello()));
      case DATA_DIG -> value(digest(message.getDataDig()));
      case DATA_REQ -> value(request(message.getDataReq()));
      case DATA_UPDATE -> value(update(message.getDataUpdate()));
      case EMPTY -> value(new Content.Empty());
      case CONN -> connection(message.getConn());
      case STATE_INFO -> stateInfo(message.getStateInfo(), message.getNonce());
      case STATE_SNAPSHOT ->
          value(
              new Content.StateInfoSnapshot(
                  EnvelopeCodec.fromProto(message.getStateSnapshot().getElementsList())));
      case STATE_INFO_PULL_REQ ->
          value(
              new Content.StateInfoPullRequest(
                  toBytes(message.getStateInfoPullReq().getChannelMAC())));
      case STATE_REQUEST -> value(stateRequest(message.getStateRequest()));
      case STATE_RESPONSE -> value(stateResponse(message.getStateResponse()));
      case LEADERSHIP_MSG -> leadership(message.getLeadershipMsg());
      case PEER_IDENTITY -> identity(message.getPeerIdentity());
      case ACK -> value(new Content.Acknowledgement(message.getAck().getError()));
      case PRIVATEREQ -> value(privateRequest(message.getPrivateReq()));
      case PRIVATERES -> privateResponse(message.getPrivateRes());
      case PRIVATE_DATA -> privateData(message.getPrivateData());
      case CONTENT_NOT_SET ->
          missing(DecodeFailure.UNKNOWN_CONTENT, "message without a known content");
    };
  }

  private static Decoded<Content> value(Content content) {
    return new Decoded.Value<>(content);
  }

  private static Decoded<Content> missing(DecodeFailure part, String detail) {
    return new Decoded.Failed<>(part, detail);
  }

  // ---- membership and identities

  private static Decoded<Content> alive(AliveMessage wire) {
    if (!wire.hasMembership()) {
      return missing(DecodeFailure.MISSING_MEMBERSHIP, "alive message without membership");
    }
    if (wire.getMembership().getPkiId().isEmpty()) {
      return missing(DecodeFailure.MISSING_PKI_ID, "alive message without PKI-ID");
    }
    if (!wire.hasTimestamp()) {
      return missing(DecodeFailure.MISSING_TIMESTAMP, "alive message without timestamp");
    }
    return value(
        new Content.AliveMessage(
            member(wire.getMembership()),
            time(wire.getTimestamp()),
            peerIdentity(wire.getIdentity())));
  }

  private static Content.Member member(Member wire) {
    return new Content.Member(
        new Endpoint(wire.getEndpoint()), toBytes(wire.getMetadata()), pkiId(wire.getPkiId()));
  }

  private static Decoded<Content> membershipRequest(MembershipRequest wire) {
    if (!wire.hasSelfInformation()) {
      return missing(
          DecodeFailure.MISSING_SELF_INFORMATION, "membership request without self information");
    }
    return value(
        new Content.MembershipRequest(
            EnvelopeCodec.fromProto(wire.getSelfInformation()), toBytes(wire.getKnownList())));
  }

  private static Content membershipResponse(MembershipResponse wire) {
    return new Content.MembershipResponse(
        EnvelopeCodec.fromProto(wire.getAliveList()), EnvelopeCodec.fromProto(wire.getDeadList()));
  }

  private static Decoded<Content> connection(ConnEstablish wire) {
    if (wire.getPkiId().isEmpty()) {
      return missing(DecodeFailure.MISSING_PKI_ID, "handshake without PKI-ID");
    }
    return value(
        new Content.ConnEstablish(
            pkiId(wire.getPkiId()),
            peerIdentity(wire.getIdentity()),
            toBytes(wire.getTlsCertHash()),
            wire.getProbe()));
  }

  private static Decoded<Content> identity(dev.hearsay.wire.gossip.PeerIdentity wire) {
    if (wire.getPkiId().isEmpty()) {
      return missing(DecodeFailure.MISSING_PKI_ID, "identity without PKI-ID");
    }
    return value(
        new Content.PeerIdentityMessage(
            pkiId(wire.getPkiId()), peerIdentity(wire.getCert()), toBytes(wire.getMetadata())));
  }

  // ---- pull

  /**
   * Converts a pull type. An unknown type from a newer protocol version becomes {@link
   * PullType#UNDEFINED}.
   */
  private static PullType pullType(PullMsgType type) {
    return switch (type) {
      case UNDEFINED, UNRECOGNIZED -> PullType.UNDEFINED;
      case BLOCK_MSG -> PullType.BLOCK;
      case IDENTITY_MSG -> PullType.IDENTITY;
    };
  }

  private static Content hello(GossipHello wire) {
    return new Content.GossipHello(
        wire.getNonce(), toBytes(wire.getMetadata()), pullType(wire.getMsgType()));
  }

  private static Content digest(DataDigest wire) {
    return new Content.DataDigest(
        wire.getNonce(), toBytes(wire.getDigestsList()), pullType(wire.getMsgType()));
  }

  private static Content request(DataRequest wire) {
    return new Content.DataRequest(
        wire.getNonce(), toBytes(wire.getDigestsList()), pullType(wire.getMsgType()));
  }

  private static Content update(DataUpdate wire) {
    return new Content.DataUpdate(
        wire.getNonce(), EnvelopeCodec.fromProto(wire.getDataList()), pullType(wire.getMsgType()));
  }

  // ---- blocks and state transfer

  private static Decoded<Content> data(DataMessage wire) {
    if (!wire.hasPayload()) {
      return missing(DecodeFailure.MISSING_BLOCK, "data message without payload");
    }
    return value(new Content.DataMessage(payload(wire.getPayload())));
  }

  private static Content.Payload payload(Payload wire) {
    return new Content.Payload(
        wire.getSeqNum(), toBytes(wire.getData()), toBytes(wire.getPrivateDataList()));
  }

  private static Content stateRequest(RemoteStateRequest wire) {
    return new Content.RemoteStateRequest(wire.getStartSeqNum(), wire.getEndSeqNum());
  }

  private static Content stateResponse(RemoteStateResponse wire) {
    return new Content.RemoteStateResponse(
        wire.getPayloadsList().stream().map(MessageDecoder::payload).toList());
  }

  // ---- channel state

  private static Decoded<Content> stateInfo(StateInfo wire, long flags) {
    if (wire.getPkiId().isEmpty()) {
      return missing(DecodeFailure.MISSING_PKI_ID, "state info without PKI-ID");
    }
    if (!wire.hasTimestamp()) {
      return missing(DecodeFailure.MISSING_TIMESTAMP, "state info without timestamp");
    }
    if (!wire.hasProperties()) {
      return missing(DecodeFailure.MISSING_PROPERTIES, "state info without properties");
    }
    return value(
        new Content.StateInfo(
            time(wire.getTimestamp()),
            pkiId(wire.getPkiId()),
            toBytes(wire.getChannelMAC()),
            properties(wire.getProperties(), flags)));
  }

  private static Content.Properties properties(Properties wire, long flags) {
    return new Content.Properties(
        wire.getLedgerHeight(),
        wire.getLeftChannel() && !StateInfoFlag.HIDDEN.isSetIn(flags),
        wire.getChaincodesList().stream().map(MessageDecoder::chaincode).toList());
  }

  private static Content.Chaincode chaincode(Chaincode wire) {
    return new Content.Chaincode(wire.getName(), wire.getVersion(), toBytes(wire.getMetadata()));
  }

  private static Decoded<Content> leadership(LeadershipMessage wire) {
    if (wire.getPkiId().isEmpty()) {
      return missing(DecodeFailure.MISSING_PKI_ID, "leadership message without PKI-ID");
    }
    if (!wire.hasTimestamp()) {
      return missing(DecodeFailure.MISSING_TIMESTAMP, "leadership message without timestamp");
    }
    return value(
        new Content.LeadershipMessage(
            pkiId(wire.getPkiId()), time(wire.getTimestamp()), wire.getIsDeclaration()));
  }

  // ---- private data

  private static Decoded<Content> privateData(PrivateDataMessage wire) {
    if (!wire.hasPayload()) {
      return missing(DecodeFailure.MISSING_PRIVATE_DATA, "private data message without payload");
    }
    return value(new Content.PrivateDataMessage(privatePayload(wire.getPayload())));
  }

  private static Content.PrivatePayload privatePayload(PrivatePayload wire) {
    return new Content.PrivatePayload(
        wire.getCollectionName(),
        wire.getNamespace(),
        wire.getTxId(),
        toBytes(wire.getPrivateRwset()),
        wire.getPrivateSimHeight(),
        toBytes(wire.getCollectionConfigs()));
  }

  private static Content privateRequest(RemotePvtDataRequest wire) {
    return new Content.RemotePrivateDataRequest(
        wire.getDigestsList().stream().map(MessageDecoder::privateDigest).toList());
  }

  private static Decoded<Content> privateResponse(RemotePvtDataResponse wire) {
    if (!wire.getElementsList().stream().allMatch(PvtDataElement::hasDigest)) {
      return missing(
          DecodeFailure.MISSING_PRIVATE_DATA,
          "private data response with an element without digest");
    }
    return value(
        new Content.RemotePrivateDataResponse(
            wire.getElementsList().stream().map(MessageDecoder::privateElement).toList()));
  }

  private static Content.PrivateDataElement privateElement(PvtDataElement wire) {
    return new Content.PrivateDataElement(
        privateDigest(wire.getDigest()), toBytes(wire.getPayloadList()));
  }

  private static Content.PrivateDataDigest privateDigest(PvtDataDigest wire) {
    return new Content.PrivateDataDigest(
        wire.getTxId(),
        wire.getNamespace(),
        wire.getCollection(),
        wire.getBlockSeq(),
        wire.getSeqInBlock());
  }

  // ---- shared fields

  private static PkiId pkiId(ByteString wire) {
    return new PkiId(toBytes(wire));
  }

  private static PeerIdentity peerIdentity(ByteString wire) {
    return wire.isEmpty() ? PeerIdentity.NONE : new PeerIdentity(toBytes(wire));
  }

  private static PeerTime time(dev.hearsay.wire.gossip.PeerTime wire) {
    return new PeerTime(wire.getIncNum(), wire.getSeqNum());
  }
}
