// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Peers;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.junit.jupiter.api.Test;

/** Reads packages that Fabric's own classes have written. */
class CollectionConfigsTest {

  private static final PeerIdentity PEER = new PeerIdentity(Bytes.utf8("peer"));

  @Test
  void findsACollectionAmongOthers() {
    Bytes configs = serialized(collection("one", "Org1MSP"), collection("two", "Org2MSP"));

    CollectionConfig two = CollectionConfigs.find(configs, "two").orElseThrow();

    assertThat(two.name()).isEqualTo("two");
    assertThat(two.blockToLive()).isEqualTo(12);
    assertThat(two.admits(Peers.one(new OrgId("Org2MSP"), PEER))).isTrue();
    assertThat(two.admits(Peers.one(new OrgId("Org1MSP"), PEER))).isFalse();
    assertThat(CollectionConfigs.find(configs, "three")).isEmpty();
    assertThat(CollectionConfigs.find(Bytes.EMPTY, "one")).isEmpty();
  }

  @Test
  void malformedConfigurationsAreNamed() {
    StaticCollectionConfig withoutPolicy =
        StaticCollectionConfig.newBuilder().setName("open").build();

    assertThatThrownBy(() -> CollectionConfigs.find(Bytes.hex("ffff"), "one"))
        .isInstanceOf(UnusableConfigException.class)
        .hasMessage("malformed collection configuration");
    assertThatThrownBy(() -> CollectionConfigs.find(serialized(withoutPolicy), "open"))
        .isInstanceOf(UnusableConfigException.class)
        .hasMessageContaining("policy of collection open: a rule is empty");
  }

  @Test
  void policyWithANegativeCountAdmitsNobody() {
    StaticCollectionConfig.Builder open = collection("open", "Org1MSP").toBuilder();
    var policy = open.getMemberOrgsPolicyBuilder().getSignaturePolicyBuilder();
    policy
        .getRuleBuilder()
        .getNOutOfBuilder()
        .setN(1)
        .addRulesBuilder()
        .getNOutOfBuilder()
        .setN(-1);

    CollectionConfig found = CollectionConfigs.find(serialized(open.build()), "open").orElseThrow();

    assertThat(found.admits(Peers.one(new OrgId("Org2MSP"), PEER))).isFalse();
  }

  private static StaticCollectionConfig collection(String name, String mspId) {
    MSPRole member = MSPRole.newBuilder().setMspIdentifier(mspId).build();
    SignaturePolicyEnvelope policy =
        SignaturePolicyEnvelope.newBuilder()
            .setRule(SignaturePolicy.newBuilder().setSignedBy(0))
            .addIdentities(MSPPrincipal.newBuilder().setPrincipal(member.toByteString()))
            .build();
    return StaticCollectionConfig.newBuilder()
        .setName(name)
        .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder().setSignaturePolicy(policy))
        .setRequiredPeerCount(1)
        .setMaximumPeerCount(2)
        .setBlockToLive(12)
        .setMemberOnlyRead(true)
        .setEndorsementPolicy(ApplicationPolicy.newBuilder().setSignaturePolicy(policy))
        .build();
  }

  private static Bytes serialized(StaticCollectionConfig... collections) {
    CollectionConfigPackage.Builder configs = CollectionConfigPackage.newBuilder();
    for (StaticCollectionConfig collection : collections) {
      configs.addConfigBuilder().setStaticCollectionConfig(collection);
    }
    return Bytes.wrap(configs.build().toByteArray());
  }
}
