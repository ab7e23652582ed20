// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigValue;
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

  /** Begins or ends the maintenance of the orderers. */
  static UnaryOperator<ConfigGroup.Builder> maintenance(ConsensusType.State state) {
    return root -> {
      ConfigGroup.Builder orderer = root.getGroupsOrThrow("Orderer").toBuilder();
      ConfigValue type = orderer.getValuesOrThrow(CONSENSUS_TYPE);
      try {
        ConsensusType changed =
            ConsensusType.parseFrom(type.getValue()).toBuilder().setState(state).build();
        orderer.putValues(
            CONSENSUS_TYPE, type.toBuilder().setValue(changed.toByteString()).build());
      } catch (InvalidProtocolBufferException malformed) {
        throw new IllegalArgumentException(malformed);
      }
      return root.putGroups("Orderer", orderer.build());
    };
  }
}
