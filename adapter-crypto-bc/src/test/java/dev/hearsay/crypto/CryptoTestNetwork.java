// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.CryptoSettings.TrustedFolder;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.wire.BlockHashes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/** A generated network in a folder, and the invalid identities that contracts need. */
final class CryptoTestNetwork {

  private final GeneratedNetwork network;
  private final SignatureProvider provider;
  private final TestOrg org3;
  private final PeerIdentity revoked;

  CryptoTestNetwork(Path folder, KeyAlgorithm algorithm) {
    this(TestNetworks.network(folder, algorithm), Providers.AUTO, new TestOrg("Org3MSP"));
  }

  /** A network with an algorithm that Fabric does not have. */
  CryptoTestNetwork(Path folder, SignatureAlgorithm algorithm) {
    this(
        TestNetworks.network(folder, algorithm),
        Providers.AUTO.with(algorithm),
        new TestOrg("Org3MSP", algorithm));
  }

  private CryptoTestNetwork(GeneratedNetwork network, SignatureProvider provider, TestOrg org3) {
    this.network = network;
    this.provider = provider;
    this.org3 = org3;
    CertificateAuthority authority =
        network.peerOrganizations().getFirst().authorities().identities();
    Certificate bad = issue(authority, TestNetworks.NOW.plusSeconds(3600), org3);
    revoked = identity(bad);
    Bytes list = authority.revocationList(List.of(bad.serial()), TestNetworks.NOW);
    publish(network.peerOrganizations().getFirst(), list);
  }

  /** Writes a revocation list to all MSP folders of an organization. */
  private static void publish(Organization organization, Bytes list) {
    List.of(organization.mspFolder(), mspFolder(organization, 0), mspFolder(organization, 1))
        .forEach(msp -> TestNetworks.write(msp.resolve("crls/list.pem"), list));
  }

  Organization org1() {
    return network.peerOrganizations().get(0);
  }

  Organization org2() {
    return network.peerOrganizations().get(1);
  }

  private Organization orderers() {
    return network.ordererOrganizations().getFirst();
  }

  static Path mspFolder(Organization organization, int node) {
    return organization.nodes().get(node).mspFolder();
  }

  /** Opens a node that trusts both organizations, and has a channel with them. */
  BcCrypto node(Organization organization, int number, ChannelId channel) {
    CryptoSettings settings =
        CryptoSettings.of(mspFolder(organization, number), organization.plan().mspId())
            .trusting(
                List.of(
                    new TrustedFolder(org1().mspFolder(), "Org1MSP"),
                    new TrustedFolder(org2().mspFolder(), "Org2MSP")));
    BcCrypto crypto = BcCrypto.open(settings, provider, TestNetworks.NOW);
    crypto.channels().accept(config(channel));
    return crypto;
  }

  ChannelConfig config(ChannelId channel) {
    return new ChannelConfig(
        channel, 1, List.of(inChannel(org1()), inChannel(org2())), List.of(inChannel(orderers())));
  }

  static ChannelConfig.Organization inChannel(Organization organization) {
    return ChannelOrganizations.read(
        organization.mspFolder(), organization.plan().mspId(), List.of());
  }

  PeerIdentity identityOfOrg3() {
    return org3.peer("peer0").identity();
  }

  PeerIdentity revoked() {
    return revoked;
  }

  PeerIdentity expired(Instant at) {
    return identity(issue(org1().authorities().identities(), at, org3));
  }

  PeerIdentity forged() {
    return identity(org3.root().issue(org3.member("peer0", Role.PEER)));
  }

  private static Certificate issue(CertificateAuthority authority, Instant notAfter, TestOrg keys) {
    return authority.issue(
        CertificateRequest.member(
            "extra",
            Role.PEER,
            KeyPairs.publicKey(keys.keys()),
            authority.certificate().notBefore(),
            notAfter));
  }

  private static PeerIdentity identity(Certificate certificate) {
    return ParsedIdentity.of(new OrgId("Org1MSP"), certificate.pem()).identity();
  }

  Bytes block(ChannelId channel, long number) {
    return block(channel, number, Bytes.wrap(new byte[32]));
  }

  /** A block that continues the one with this number. */
  Bytes blockAfter(ChannelId channel, long number, Bytes block) {
    return block(channel, number + 1, BlockHashes.linkOf(block, provider.hash()).hash());
  }

  /** Block 1, made with the cryptography of a node in place of a key. */
  Bytes blockOfNode(ChannelId channel) {
    return new BlockMaker(
            channel,
            node(orderers(), 0, channel).service(),
            provider.hash(),
            new SplittableRandom(1))
        .next("a payload")
        .serialized();
  }

  private Bytes block(ChannelId channel, long number, Bytes previousHash) {
    return new BlockMaker(channel, orderer(), new SplittableRandom(1))
        .after(number - 1, previousHash, 0)
        .next(100)
        .serialized();
  }

  SigningIdentity adminOfOrg1() {
    return SigningIdentity.open(org1().admin().mspFolder(), "Org1MSP", provider, TestNetworks.NOW);
  }

  private SigningIdentity orderer() {
    return SigningIdentity.open(mspFolder(orderers(), 0), "OrdererMSP", provider, TestNetworks.NOW);
  }
}
