// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.ConsensusType;

/** Requests to an orderer to change the configuration of a channel. */
final class ConfigUpdateRequest {
  private static final String CONSENSUS_TYPE = "ConsensusType";

  private ConfigUpdateRequest() {}

  /**
   * Creates a request.
   *
   * @param current the block with the configuration in force
   * @param change applied to the root group
   * @param organizations their administrators sign; the first one sends the request
   */
  static Envelope of(
      Bytes current, UnaryOperator<ConfigGroup.Builder> change, Organization... organizations)
      throws InvalidProtocolBufferException {
    List<SigningIdentity> administrators =
        Stream.of(organizations).map(ConfigUpdateRequest::administrator).toList();
    return Envelope.parseFrom(
        new ConfigUpdateMaker(administrators, new SplittableRandom(1))
            .update(current, change)
            .toByteString());
  }

  static SigningIdentity administrator(Organization organization) {
    return NewConfigurations.administrator(
        organization.plan().mspId(), organization.admin().mspFolder());
  }

  /** Applies a change to a subgroup. */
  static UnaryOperator<ConfigGroup.Builder> in(
      String group, UnaryOperator<ConfigGroup.Builder> change) {
    return parent ->
        parent.putGroups(group, change.apply(parent.getGroupsOrThrow(group).toBuilder()).build());
  }

  /** Replaces the content of a value in a group. */
  static UnaryOperator<ConfigGroup.Builder> withValue(String name, MessageLite content) {
    return group ->
        group.putValues(
            name,
            group.getValuesOrThrow(name).toBuilder().setValue(content.toByteString()).build());
  }

  /** Sets an organization's anchor peers. */
  static UnaryOperator<ConfigGroup.Builder> anchorPeers(String mspId, Endpoint... endpoints) {
    AnchorPeers.Builder anchors = AnchorPeers.newBuilder();
    for (Endpoint endpoint : endpoints) {
      anchors.addAnchorPeers(
          AnchorPeer.newBuilder().setHost(endpoint.host()).setPort(endpoint.port()));
    }
    ConfigValue value =
        ConfigValue.newBuilder()
            .setModPolicy("Admins")
            .setValue(anchors.build().toByteString())
            .build();
    return in("Application", in(mspId, org -> org.putValues("AnchorPeers", value)));
  }

  /** Removes an organization from the channel. */
  static UnaryOperator<ConfigGroup.Builder> removing(String mspId) {
    return in("Application", group -> group.removeGroups(mspId));
  }

  /** Starts or ends the orderers' maintenance mode. */
  static UnaryOperator<ConfigGroup.Builder> maintenance(ConsensusType.State state) {
    return in(
        "Orderer",
        orderer -> {
          try {
            ConsensusType type =
                ConsensusType.parseFrom(orderer.getValuesOrThrow(CONSENSUS_TYPE).getValue());
            return withValue(CONSENSUS_TYPE, type.toBuilder().setState(state).build())
                .apply(orderer);
          } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException(malformed);
          }
        });
  }
}
