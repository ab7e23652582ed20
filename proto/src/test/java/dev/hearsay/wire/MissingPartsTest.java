// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static dev.hearsay.domain.message.DecodeFailure.MISSING_BLOCK;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_MEMBERSHIP;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_PKI_ID;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_PRIVATE_DATA;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_PROPERTIES;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_SELF_INFORMATION;
import static dev.hearsay.domain.message.DecodeFailure.MISSING_TIMESTAMP;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.wire.gossip.AliveMessage;
import dev.hearsay.wire.gossip.ConnEstablish;
import dev.hearsay.wire.gossip.DataMessage;
import dev.hearsay.wire.gossip.GossipMessage;
import dev.hearsay.wire.gossip.LeadershipMessage;
import dev.hearsay.wire.gossip.Member;
import dev.hearsay.wire.gossip.MembershipRequest;
import dev.hearsay.wire.gossip.PeerIdentity;
import dev.hearsay.wire.gossip.PeerTime;
import dev.hearsay.wire.gossip.PrivateDataMessage;
import dev.hearsay.wire.gossip.Properties;
import dev.hearsay.wire.gossip.PvtDataDigest;
import dev.hearsay.wire.gossip.PvtDataElement;
import dev.hearsay.wire.gossip.RemotePvtDataResponse;
import dev.hearsay.wire.gossip.StateInfo;
import org.junit.jupiter.api.Test;

/** Each missing mandatory part has its own failure reason, and does not end the stream. */
class MissingPartsTest {

  private static final ByteString PKI_ID = ByteString.copyFrom(new byte[32]);
  private static final PeerTime TIME = PeerTime.getDefaultInstance();
  private static final Member MEMBER = Member.newBuilder().setPkiId(PKI_ID).build();

  @Test
  void aliveMessageNeedsAMembershipAPkiIdAndATimestamp() {
    AliveMessage alive = AliveMessage.newBuilder().setMembership(MEMBER).setTimestamp(TIME).build();
    Member anonymous = Member.newBuilder().setEndpoint("a:1").build();

    assertFails(message().setAliveMsg(alive.toBuilder().clearMembership()), MISSING_MEMBERSHIP);
    assertFails(message().setAliveMsg(alive.toBuilder().setMembership(anonymous)), MISSING_PKI_ID);
    assertFails(message().setAliveMsg(alive.toBuilder().clearTimestamp()), MISSING_TIMESTAMP);
  }

  @Test
  void stateInfoNeedsATimestampAPkiIdAndProperties() {
    StateInfo info =
        StateInfo.newBuilder()
            .setTimestamp(TIME)
            .setPkiId(PKI_ID)
            .setProperties(Properties.getDefaultInstance())
            .build();

    assertFails(message().setStateInfo(info.toBuilder().clearTimestamp()), MISSING_TIMESTAMP);
    assertFails(message().setStateInfo(info.toBuilder().clearPkiId()), MISSING_PKI_ID);
    assertFails(message().setStateInfo(info.toBuilder().clearProperties()), MISSING_PROPERTIES);
  }

  @Test
  void leadershipMessageNeedsATimestampAndAPkiId() {
    var leader = LeadershipMessage.newBuilder().setPkiId(PKI_ID).setTimestamp(TIME).build();

    assertFails(message().setLeadershipMsg(leader.toBuilder().clearTimestamp()), MISSING_TIMESTAMP);
    assertFails(message().setLeadershipMsg(leader.toBuilder().clearPkiId()), MISSING_PKI_ID);
  }

  @Test
  void identityAndHandshakeNeedAPkiId() {
    assertFails(
        message().setPeerIdentity(PeerIdentity.newBuilder().setCert(PKI_ID)), MISSING_PKI_ID);
    assertFails(message().setConn(ConnEstablish.newBuilder().setIdentity(PKI_ID)), MISSING_PKI_ID);
  }

  @Test
  void membershipRequestNeedsSelfInformation() {
    assertFails(message().setMemReq(MembershipRequest.newBuilder()), MISSING_SELF_INFORMATION);
  }

  @Test
  void dataAndPrivateDataMessagesNeedAPayload() {
    assertFails(message().setDataMsg(DataMessage.newBuilder()), MISSING_BLOCK);
    assertFails(message().setPrivateData(PrivateDataMessage.newBuilder()), MISSING_PRIVATE_DATA);
  }

  @Test
  void everyElementOfAPrivateDataResponseNeedsADigest() {
    var response =
        RemotePvtDataResponse.newBuilder()
            .addElements(PvtDataElement.newBuilder().setDigest(PvtDataDigest.getDefaultInstance()))
            .addElements(PvtDataElement.newBuilder().addPayload(PKI_ID));

    assertFails(message().setPrivateRes(response), MISSING_PRIVATE_DATA);
  }

  @Test
  void messageNeedsContent() {
    assertFails(message().setNonce(1), DecodeFailure.UNKNOWN_CONTENT);
  }

  @Test
  void partsThatArePresentButEmptyAreNotMissing() {
    var message =
        message()
            .setAliveMsg(AliveMessage.newBuilder().setMembership(MEMBER).setTimestamp(TIME))
            .build();
    assertThat(decode(message)).isInstanceOf(Decoded.Value.class);
  }

  private static GossipMessage.Builder message() {
    return GossipMessage.newBuilder();
  }

  private static void assertFails(GossipMessage.Builder message, DecodeFailure reason) {
    assertThat(decode(message.build()))
        .isInstanceOfSatisfying(
            Decoded.Failed.class, failed -> assertThat(failed.reason()).isEqualTo(reason));
    assertThat(reason.endsStream()).isFalse();
  }

  private static Decoded<?> decode(GossipMessage message) {
    byte[] withNonce =
        message.toBuilder().setNonce(1).setTag(GossipMessage.Tag.EMPTY).build().toByteArray();
    return new ProtobufCodec().decode(Envelope.unsigned(Bytes.wrap(withNonce)));
  }
}
