// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.in;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.withValue;
import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.node.UnusualCa;
import dev.hearsay.bootstrap.node.UnusualMsp;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.TransactionMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ImplicitMetaPolicy;
import dev.hearsay.wire.common.Policy;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/** A node follows each update with an unusual CRL or CA, and judges its member as Fabric does. */
class UnusualMspsInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final OrgId ORG2 = new OrgId("Org2MSP");

  private Bytes current = Bytes.EMPTY;

  @FabricTest
  void nodeAgreesWithFabricUntilACaNeedsPolicyEvaluation(FabricNetwork network) throws IOException {
    current = Bytes.wrap(Files.readAllBytes(network.genesis()));
    ChannelConfig genesis = ConfigBlocks.read(current).orElseThrow();
    Bytes org1 = mspOf(genesis, "Org1MSP");
    Bytes org2 = mspOf(genesis, "Org2MSP");
    BcCrypto crypto =
        BcCrypto.open(
            CryptoSettings.of(network.unusedMember(1).mspFolder(), "Org1MSP"),
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());

    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      update(
          network,
          2,
          UnusualCa.root().intermediate(UnusualMsp.inhibitAnyPolicy()).addAsTlsCaTo(org2));
      node.awaitHeight(network.height());

      update(network, 2, UnusualCa.mlDsaRoot().intermediate().addAsTlsCaTo(org2));
      node.awaitHeight(network.height());
      change(network, 2, UnusualMspsInteropTest::withUnknownImplicitRule);
      node.awaitHeight(network.height());

      for (Trial trial : trials()) {
        update(network, 2, trial.ca().addTo(org2));
        node.awaitHeight(network.height());
        assertThat(mspOf(node.config(), "Org2MSP"))
            .as("%s is in effect", trial.name())
            .isEqualTo(trial.ca().addTo(org2));
        crypto.channels().accept(node.config());

        assertThat(
                crypto.service().validate(trial.member().identity().identity())
                    instanceof IdentityVerdict.Valid)
            .as("Hearsay accepts the member with %s", trial.name())
            .isEqualTo(trial.isMemberValid());
        assertThat(transact(network, trial.member()))
            .as("Fabric's verdict with %s", trial.name())
            .isEqualTo(trial.isMemberValid() ? Status.SUCCESS : Status.FORBIDDEN);
      }

      update(
          network,
          1,
          UnusualCa.root().intermediate(UnusualMsp.explicitPolicy()).addAsTlsCaTo(org1));
      network.peer(1, 0).awaitHeight(CHANNEL, network.height());
      await("the node says why it has stopped")
          .atMost(TIMEOUT)
          .until(() ->
              String.valueOf(node.channelStatus().get("stopped"))
                  .contains("does not evaluate certificate policies"));
      assertThat(node.ledgerHeight()).isEqualTo(network.height() - 1);
    }
  }

  /** A CA, and the verdict on one of its members. */
  private record Trial(String name, UnusualCa ca, SigningIdentity member, boolean isMemberValid) {
    Trial(String name, UnusualCa ca, boolean isMemberValid) {
      this(name, ca, ca.member(ORG2), isMemberValid);
    }
  }

  private static List<Trial> trials() {
    List<Trial> trials = new ArrayList<>();
    FabricPrograms fabric = FabricPrograms.find().orElseThrow();
    if (!fabric.areOlderThan("3.1.6")) {
      trials.add(new Trial("an ML-DSA root", UnusualCa.mlDsaRoot(), true));
      trials.add(
          new Trial("a CA below an ML-DSA root", UnusualCa.mlDsaRoot().intermediate(), true));
      trials.add(new Trial("an ML-DSA CRL", UnusualCa.mlDsaRoot().revokingItsMember(), false));
    }
    UnusualCa root = UnusualCa.root();
    var mapped = new GeneralName(GeneralName.iPAddress, "::ffff:127.0.0.1");
    trials.add(new Trial("an IPv4-mapped address", root, root.member(ORG2, mapped), false));
    for (UnusualMsp shape : UnusualMsp.values()) {
      trials.add(new Trial(shape.name(), shape.newCa(), shape.isMemberValid()));
    }
    return trials;
  }

  private static ConfigGroup.Builder withUnknownImplicitRule(ConfigGroup.Builder organization) {
    ByteString rule =
        ImplicitMetaPolicy.newBuilder()
            .setSubPolicy("Readers")
            .setRuleValue(9)
            .build()
            .toByteString();
    Policy policy =
        Policy.newBuilder().setType(Policy.PolicyType.IMPLICIT_META_VALUE).setValue(rule).build();
    return organization.putPolicies(
        "Unknown", ConfigPolicy.newBuilder().setModPolicy("Admins").setPolicy(policy).build());
  }

  /** Replaces an organization's MSP, and waits for the block with the update. */
  private void update(FabricNetwork network, int org, Bytes msp)
      throws InvalidProtocolBufferException {
    change(network, org, withValue("MSP", MSPConfig.parseFrom(msp.toArray())));
  }

  private void change(FabricNetwork network, int org, UnaryOperator<ConfigGroup.Builder> ofGroup)
      throws InvalidProtocolBufferException {
    var change = in("Application", in("Org" + org + "MSP", ofGroup));
    assertThat(network.send(ConfigUpdateRequest.of(current, change, network.organization(org))))
        .isEqualTo(Status.SUCCESS);
    network.countBlock();
    current = network.newestBlockFor(2);
  }

  private static Status transact(FabricNetwork network, SigningIdentity client)
      throws InvalidProtocolBufferException {
    long height = network.height();
    Bytes transaction =
        new TransactionMaker(
                CHANNEL,
                List.of(client),
                List.of(client),
                InstantSource.system(),
                new SplittableRandom(height))
            .endorsed();
    Status status = network.send(Envelope.parseFrom(transaction.toArray()));
    if (status == Status.SUCCESS) {
      network.countBlock();
      network.peer(1, 0).awaitHeight(CHANNEL, network.height());
    }
    return status;
  }

  private static Bytes mspOf(ChannelConfig config, String mspId) {
    return config.applicationOrgs().stream()
        .filter(each -> each.org().mspId().equals(mspId))
        .findFirst()
        .orElseThrow()
        .msp();
  }
}
