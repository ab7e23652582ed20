// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.wire.gossip.Acknowledgement;
import dev.hearsay.wire.gossip.AliveMessage;
import dev.hearsay.wire.gossip.Chaincode;
import dev.hearsay.wire.gossip.ConnEstablish;
import dev.hearsay.wire.gossip.DataDigest;
import dev.hearsay.wire.gossip.DataMessage;
import dev.hearsay.wire.gossip.DataRequest;
import dev.hearsay.wire.gossip.DataUpdate;
import dev.hearsay.wire.gossip.Empty;
import dev.hearsay.wire.gossip.GossipHello;
import dev.hearsay.wire.gossip.LeadershipMessage;
import dev.hearsay.wire.gossip.Member;
import dev.hearsay.wire.gossip.MembershipRequest;
import dev.hearsay.wire.gossip.MembershipResponse;
import dev.hearsay.wire.gossip.Payload;
import dev.hearsay.wire.gossip.PeerIdentity;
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
import dev.hearsay.wire.gossip.StateInfoPullRequest;
import dev.hearsay.wire.gossip.StateInfoSnapshot;

/**
 * A converter from the domain's {@link GossipMessage} to protobuf messages. Required parts are
 * always set, even if all their fields are zero, because receivers reject a message without them.
 */
final class MessageEncoder {

  private MessageEncoder() {}

  /**
   * Encodes {@code message}.
   *
   * @throws IllegalArgumentException if a required PKI-ID is missing
   */
  static dev.hearsay.wire.gossip.GossipMessage encode(GossipMessage message) {
    var wire =
        dev.hearsay.wire.gossip.GossipMessage.newBuilder()
            .setNonce(message.nonce())
            .setChannel(ZeroCopy.toByteString(message.channel().name()))
            .setTag(tag(message.tag()));
    setContent(message.content(), wire);
    if (wire.hasStateInfo() && StateInfoFlag.HIDDEN.isSetIn(message.nonce())) {
      wire.getStateInfoBuilder().getPropertiesBuilder().setLeftChannel(true);
    }
    return wire.build();
  }

  static dev.hearsay.wire.gossip.GossipMessage.Tag tag(Tag tag) {
    return switch (tag) {
      case UNDEFINED -> dev.hearsay.wire.gossip.GossipMessage.Tag.UNDEFINED;
      case EMPTY -> dev.hearsay.wire.gossip.GossipMessage.Tag.EMPTY;
      case ORG_ONLY -> dev.hearsay.wire.gossip.GossipMessage.Tag.ORG_ONLY;
      case CHAN_ONLY -> dev.hearsay.wire.gossip.GossipMessage.Tag.CHAN_ONLY;
      case CHAN_AND_ORG -> dev.hearsay.wire.gossip.GossipMessage.Tag.CHAN_AND_ORG;
      case CHAN_OR_ORG -> dev.hearsay.wire.gossip.GossipMessage.Tag.CHAN_OR_ORG;
    };
  }

  private static void setContent(
      Content content, dev.hearsay.wire.gossip.GossipMessage.Builder message) {
    switch (content) {
      case Content.AliveMessage c -> message.setAliveMsg(alive(c));
      case Content.MembershipRequest c -> message.setMemReq(membershipRequest(c));
      case Content.MembershipResponse c -> message.setMemRes(membershipResponse(c));
      case Content.DataMessage c -> message.setDataMsg(data(c));
      case Content.GossipHello c -> message.setHello(hello(c));
      case Content.DataDigest c -> message.setDataDig(digest(c));
      case Content.DataRequest c -> message.setDataReq(request(c));
      case Content.DataUpdate c -> message.setDataUpdate(update(c));
      case Content.Empty c -> message.setEmpty(Empty.getDefaultInstance());
      case Content.ConnEstablish c -> message.setConn(connection(c));
      case Content.StateInfo c -> message.setStateInfo(stateInfo(c));
      case Content.StateInfoSnapshot c -> message.setStateSnapshot(snapshot(c));
      case Content.StateInfoPullRequest c -> message.setStateInfoPullReq(stateInfoPull(c));
      case Content.RemoteStateRequest c -> message.setStateRequest(stateRequest(c));
      case Content.RemoteStateResponse c -> message.setStateResponse(stateResponse(c));
      case Content.LeadershipMessage c -> message.setLeadershipMsg(leadership(c));
      case Content.PeerIdentityMessage c -> message.setPeerIdentity(identity(c));
      case Content.Acknowledgement c -> message.setAck(acknowledgement(c));
      case Content.RemotePrivateDataRequest c -> message.setPrivateReq(privateRequest(c));
      case Content.RemotePrivateDataResponse c -> message.setPrivateRes(privateResponse(c));
      case Content.PrivateDataMessage c -> message.setPrivateData(privateData(c));
    }
  }

  // ---- membership and identities

  private static AliveMessage alive(Content.AliveMessage alive) {
    return AliveMessage.newBuilder()
        .setMembership(member(alive.membership()))
        .setTimestamp(time(alive.time()))
        .setIdentity(ZeroCopy.toByteString(alive.identity().serialized()))
        .build();
  }

  private static Member member(Content.Member member) {
    return Member.newBuilder()
        .setEndpoint(member.externalEndpoint().text())
        .setMetadata(ZeroCopy.toByteString(member.metadata()))
        .setPkiId(pkiId(member.pkiId()))
        .build();
  }

  private static MembershipRequest membershipRequest(Content.MembershipRequest request) {
    return MembershipRequest.newBuilder()
        .setSelfInformation(EnvelopeCodec.toProto(request.selfInformation()))
        .addAllKnown(ZeroCopy.toByteStrings(request.known()))
        .build();
  }

  private static MembershipResponse membershipResponse(Content.MembershipResponse response) {
    return MembershipResponse.newBuilder()
        .addAllAlive(EnvelopeCodec.toProto(response.alive()))
        .addAllDead(EnvelopeCodec.toProto(response.dead()))
        .build();
  }

  private static ConnEstablish connection(Content.ConnEstablish connection) {
    return ConnEstablish.newBuilder()
        .setPkiId(pkiId(connection.pkiId()))
        .setIdentity(ZeroCopy.toByteString(connection.identity().serialized()))
        .setTlsCertHash(ZeroCopy.toByteString(connection.tlsCertHash()))
        .setProbe(connection.probe())
        .build();
  }

  private static PeerIdentity identity(Content.PeerIdentityMessage identity) {
    return PeerIdentity.newBuilder()
        .setPkiId(pkiId(identity.pkiId()))
        .setCert(ZeroCopy.toByteString(identity.identity().serialized()))
        .setMetadata(ZeroCopy.toByteString(identity.metadata()))
        .build();
  }

  // ---- pull

  private static PullMsgType pullType(PullType type) {
    return switch (type) {
      case UNDEFINED -> PullMsgType.UNDEFINED;
      case BLOCK -> PullMsgType.BLOCK_MSG;
      case IDENTITY -> PullMsgType.IDENTITY_MSG;
    };
  }

  private static GossipHello hello(Content.GossipHello hello) {
    return GossipHello.newBuilder()
        .setNonce(hello.nonce())
        .setMetadata(ZeroCopy.toByteString(hello.metadata()))
        .setMsgType(pullType(hello.type()))
        .build();
  }

  private static DataDigest digest(Content.DataDigest digest) {
    return DataDigest.newBuilder()
        .setNonce(digest.nonce())
        .addAllDigests(ZeroCopy.toByteStrings(digest.digests()))
        .setMsgType(pullType(digest.type()))
        .build();
  }

  private static DataRequest request(Content.DataRequest request) {
    return DataRequest.newBuilder()
        .setNonce(request.nonce())
        .addAllDigests(ZeroCopy.toByteStrings(request.digests()))
        .setMsgType(pullType(request.type()))
        .build();
  }

  private static DataUpdate update(Content.DataUpdate update) {
    return DataUpdate.newBuilder()
        .setNonce(update.nonce())
        .addAllData(EnvelopeCodec.toProto(update.data()))
        .setMsgType(pullType(update.type()))
        .build();
  }

  // ---- blocks and state transfer

  private static DataMessage data(Content.DataMessage data) {
    return DataMessage.newBuilder().setPayload(payload(data.payload())).build();
  }

  private static Payload payload(Content.Payload payload) {
    return Payload.newBuilder()
        .setSeqNum(payload.number())
        .setData(ZeroCopy.toByteString(payload.block()))
        .addAllPrivateData(ZeroCopy.toByteStrings(payload.privateData()))
        .build();
  }

  private static RemoteStateRequest stateRequest(Content.RemoteStateRequest request) {
    return RemoteStateRequest.newBuilder()
        .setStartSeqNum(request.first())
        .setEndSeqNum(request.last())
        .build();
  }

  private static RemoteStateResponse stateResponse(Content.RemoteStateResponse response) {
    var wire = RemoteStateResponse.newBuilder();
    response.payloads().forEach(payload -> wire.addPayloads(payload(payload)));
    return wire.build();
  }

  // ---- channel state

  private static StateInfo stateInfo(Content.StateInfo info) {
    return StateInfo.newBuilder()
        .setTimestamp(time(info.time()))
        .setPkiId(pkiId(info.pkiId()))
        .setChannelMAC(ZeroCopy.toByteString(info.channelMac()))
        .setProperties(properties(info.properties()))
        .build();
  }

  private static Properties properties(Content.Properties properties) {
    var wire =
        Properties.newBuilder()
            .setLedgerHeight(properties.ledgerHeight())
            .setLeftChannel(properties.leftChannel());
    properties.chaincodes().forEach(chaincode -> wire.addChaincodes(chaincode(chaincode)));
    return wire.build();
  }

  private static Chaincode chaincode(Content.Chaincode chaincode) {
    return Chaincode.newBuilder()
        .setName(chaincode.name())
        .setVersion(chaincode.version())
        .setMetadata(ZeroCopy.toByteString(chaincode.metadata()))
        .build();
  }

  private static StateInfoSnapshot snapshot(Content.StateInfoSnapshot snapshot) {
    return StateInfoSnapshot.newBuilder()
        .addAllElements(EnvelopeCodec.toProto(snapshot.elements()))
        .build();
  }

  private static StateInfoPullRequest stateInfoPull(Content.StateInfoPullRequest request) {
    return StateInfoPullRequest.newBuilder()
        .setChannelMAC(ZeroCopy.toByteString(request.channelMac()))
        .build();
  }

  private static LeadershipMessage leadership(Content.LeadershipMessage leadership) {
    return LeadershipMessage.newBuilder()
        .setPkiId(pkiId(leadership.pkiId()))
        .setTimestamp(time(leadership.time()))
        .setIsDeclaration(leadership.declaration())
        .build();
  }

  // ---- acknowledgments and private data

  private static Acknowledgement acknowledgement(Content.Acknowledgement acknowledgement) {
    return Acknowledgement.newBuilder().setError(acknowledgement.error()).build();
  }

  private static PrivateDataMessage privateData(Content.PrivateDataMessage message) {
    return PrivateDataMessage.newBuilder().setPayload(privatePayload(message.payload())).build();
  }

  private static PrivatePayload privatePayload(Content.PrivatePayload payload) {
    return PrivatePayload.newBuilder()
        .setCollectionName(payload.collection())
        .setNamespace(payload.namespace())
        .setTxId(payload.txId())
        .setPrivateRwset(ZeroCopy.toByteString(payload.rwset()))
        .setPrivateSimHeight(payload.simulationHeight())
        .setCollectionConfigs(ZeroCopy.toByteString(payload.collectionConfigs()))
        .build();
  }

  private static RemotePvtDataRequest privateRequest(Content.RemotePrivateDataRequest request) {
    var wire = RemotePvtDataRequest.newBuilder();
    request.digests().forEach(digest -> wire.addDigests(privateDigest(digest)));
    return wire.build();
  }

  private static RemotePvtDataResponse privateResponse(Content.RemotePrivateDataResponse response) {
    var wire = RemotePvtDataResponse.newBuilder();
    response.elements().forEach(element -> wire.addElements(privateElement(element)));
    return wire.build();
  }

  private static PvtDataElement privateElement(Content.PrivateDataElement element) {
    return PvtDataElement.newBuilder()
        .setDigest(privateDigest(element.digest()))
        .addAllPayload(ZeroCopy.toByteStrings(element.payload()))
        .build();
  }

  private static PvtDataDigest privateDigest(Content.PrivateDataDigest digest) {
    return PvtDataDigest.newBuilder()
        .setTxId(digest.txId())
        .setNamespace(digest.namespace())
        .setCollection(digest.collection())
        .setBlockSeq(digest.blockNumber())
        .setSeqInBlock(digest.positionInBlock())
        .build();
  }

  // ---- shared fields

  private static ByteString pkiId(PkiId pkiId) {
    if (pkiId.isNone()) {
      throw new IllegalArgumentException("the message has no PKI-ID: receivers would reject it");
    }
    return ZeroCopy.toByteString(pkiId.value());
  }

  private static dev.hearsay.wire.gossip.PeerTime time(PeerTime time) {
    return dev.hearsay.wire.gossip.PeerTime.newBuilder()
        .setIncNum(time.incarnation())
        .setSeqNum(time.sequence())
        .build();
  }
}
