// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings.TrustedFolder;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.wire.HashFunctions;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A sample network as the example adapter sees it: two application organizations, one orderer
 * organization and one that nobody trusts.
 */
final class Ed25519TestNetwork {

  static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  static final OrgId ORG1 = new OrgId("Org1MSP");
  static final OrgId ORG2 = new OrgId("Org2MSP");
  static final OrgId UNTRUSTED_ORG = new OrgId("Org3MSP");
  static final OrgId ORDERER_ORG = new OrgId("OrdererMSP");

  private static final Instant LATER = NOW.plusSeconds(3600);

  private final SampleNetwork network;
  private final PeerIdentity revokedIdentity;

  Ed25519TestNetwork(Path folder) {
    this(folder, KeyAlgorithm.ED25519);
  }

  Ed25519TestNetwork(Path folder, KeyAlgorithm algorithm) {
    Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
    network = new SampleNetwork(folder, clock, algorithm.algorithm(), ChannelLevel.V3_0, 2, 2, 2);
    X509Certificate revoked = issueCertificate(ORG1, LATER);
    revokedIdentity = identity(ORG1, revoked);
    for (Path msp : List.of(generated(ORG1).mspFolder(), mspFolder(ORG1, 0), mspFolder(ORG1, 1))) {
      network.revoke(ORG1.mspId(), revoked.getSerialNumber(), msp);
    }
  }

  private GeneratedNetwork.Organization generated(OrgId org) {
    return network.organization(org.mspId());
  }

  CertificateAuthority rootAuthority(OrgId org) {
    return generated(org).authorities().identities();
  }

  Path mspFolder(OrgId org, int node) {
    return generated(org).nodes().get(node).mspFolder();
  }

  /** The organization as a channel configuration describes it. */
  ChannelConfig.Organization organization(OrgId org) {
    return ChannelOrganizations.read(generated(org).mspFolder(), org.mspId(), List.of());
  }

  // ---- nodes -----------------------------------------------------------------------------------

  /** The crypto of a node that trusts its own organization only. */
  Ed25519Crypto node(OrgId org, int node) {
    return Ed25519Crypto.open(Ed25519Settings.of(mspFolder(org, node), org), NOW);
  }

  /** The crypto of a node that trusts both application organizations and knows their channel. */
  Ed25519Crypto nodeInChannel(OrgId org, int node, ChannelId channel) {
    List<TrustedFolder> trusted =
        List.of(
            new TrustedFolder(generated(ORG1).mspFolder(), ORG1),
            new TrustedFolder(generated(ORG2).mspFolder(), ORG2));
    Ed25519Crypto crypto =
        Ed25519Crypto.open(new Ed25519Settings(mspFolder(org, node), org, trusted), NOW);
    crypto.accept(
        new ChannelConfig(
            channel,
            1,
            List.of(organization(ORG1), organization(ORG2)),
            List.of(organization(ORDERER_ORG))));
    return crypto;
  }

  // ---- identities ------------------------------------------------------------------------------

  SigningIdentity admin(OrgId org) {
    return signer(org, generated(org).admin().mspFolder());
  }

  SigningIdentity firstNode(OrgId org) {
    return signer(org, mspFolder(org, 0));
  }

  private static SigningIdentity signer(OrgId org, Path mspFolder) {
    return SigningIdentity.open(
        mspFolder, org.mspId(), SignatureProvider.select(ProviderPreference.JDK), NOW);
  }

  PeerIdentity revokedIdentity() {
    return revokedIdentity;
  }

  PeerIdentity untrustedIdentity() {
    return node(UNTRUSTED_ORG, 0).self().identity();
  }

  PeerIdentity expiredIdentity(Instant expiredAt) {
    return identity(ORG1, issueCertificate(ORG1, expiredAt));
  }

  /** An identity that claims to be of the first organization, which did not issue it. */
  PeerIdentity forgedIdentity() {
    return identity(ORG1, issueCertificate(UNTRUSTED_ORG, LATER));
  }

  static PeerIdentity identity(OrgId org, X509Certificate certificate) {
    return Ed25519Identity.of(org, certificate).serialized();
  }

  X509Certificate issueCertificate(OrgId issuer, Instant expiresAt) {
    return issueCertificate(issuer, newKeys("Ed25519"), expiresAt);
  }

  X509Certificate issueCertificate(OrgId issuer, KeyPair keys, Instant expiresAt) {
    CertificateAuthority root = rootAuthority(issuer);
    return parse(
        root.issue(
                CertificateRequest.member(
                    "extra",
                    Role.PEER,
                    KeyPairs.publicKey(keys),
                    root.certificate().notBefore(),
                    expiresAt))
            .pem());
  }

  static KeyPair newKeys(String algorithm) {
    try {
      return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot generate " + algorithm + " keys", e);
    }
  }

  static X509Certificate parse(Bytes pem) {
    return PemReader.certificates(pem).getFirst();
  }

  // ---- blocks ----------------------------------------------------------------------------------

  /** Makes blocks that a member of {@code org} signs. */
  BlockMaker blockMaker(ChannelId channel, OrgId org) {
    return new BlockMaker(channel, firstNode(org), new SplittableRandom(1));
  }

  /** The genesis block of a channel whose only member is the first organization. */
  Bytes genesis(ChannelId channel) {
    return ChannelFile.read(
            network.genesis(channel.toString(), organization(ORG1)), HashFunctions.NONE)
        .block();
  }

  /** A block of the channel's chain, which is always the same. */
  Bytes block(ChannelId channel, long number) {
    BlockMaker orderer = blockMaker(channel, ORDERER_ORG);
    MadeBlock block = orderer.next(100);
    while (block.number() < number) {
      block = orderer.next(100);
    }
    return block.serialized();
  }
}
