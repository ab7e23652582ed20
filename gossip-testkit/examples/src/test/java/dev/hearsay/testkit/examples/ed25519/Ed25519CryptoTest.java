// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.NOW;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORDERER_ORG;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG1;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the crypto adapter does beyond the contracts of its ports. */
@Tag("slow")
class Ed25519CryptoTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final Ed25519TestNetwork network;
  private final Ed25519Crypto crypto;

  Ed25519CryptoTest(@TempDir Path folder) {
    network = new Ed25519TestNetwork(folder);
    crypto = network.nodeInChannel(ORG1, 0, CHANNEL);
  }

  // ---- identities ------------------------------------------------------------------------------

  @Test
  void anIdentityWithAnExtraByteIsInvalid() {
    Bytes own = crypto.self().identity().serialized();
    PeerIdentity longer =
        new PeerIdentity(Bytes.wrap(Arrays.copyOf(own.toArray(), own.length() + 1)));

    assertThat(crypto.validate(longer)).isInstanceOf(IdentityVerdict.Refused.class);
    assertThat(crypto.pkiIdOf(longer)).isEmpty();
  }

  @Test
  void anIdentityWithAnyByteChangedIsInvalid() {
    byte[] own = crypto.self().identity().serialized().toArray();

    for (int i = 0; i < own.length; i++) {
      assertThat(crypto.validate(new PeerIdentity(withByteChanged(own, i))))
          .as("byte %d", i)
          .isInstanceOf(IdentityVerdict.Refused.class);
    }
  }

  @Test
  void anIdentityWithAnEmptyKeyIsInvalid() throws CertificateEncodingException {
    String der =
        Bytes.wrap(network.issueCertificate(ORG1, NOW.plusSeconds(60)).getEncoded()).toHex();
    String keyOf32Bytes = "06032b6570032100";
    assertThat(der).contains(keyOf32Bytes);
    Bytes certificate = Bytes.hex(der.replace(keyOf32Bytes, "06032b6570030100"));
    PeerIdentity identity = new PeerIdentity(Fields.write(Bytes.utf8(ORG1.mspId()), certificate));

    assertThat(refusal(identity)).contains("cannot be decoded");
  }

  @Test
  void aRootCertificateIsNoIdentity() {
    PeerIdentity root =
        Ed25519TestNetwork.identity(
            ORG1, Ed25519TestNetwork.parse(network.rootAuthority(ORG1).certificate().pem()));

    assertThat(refusal(root)).contains("CA certificate");
  }

  @Test
  void anIdentityWithAnotherKindOfKeyIsInvalid() {
    for (String algorithm : List.of("EC", "Ed448")) {
      PeerIdentity identity =
          Ed25519TestNetwork.identity(
              ORG1,
              network.issueCertificate(
                  ORG1, Ed25519TestNetwork.newKeys(algorithm), NOW.plusSeconds(60)));

      assertThat(refusal(identity)).contains("not an Ed25519 key");
    }
  }

  @Test
  void aCertificateIsValidForItsOwnOrganizationOnly() {
    PeerIdentity identity =
        Ed25519TestNetwork.identity(ORG2, network.issueCertificate(ORG1, NOW.plusSeconds(60)));

    assertThat(crypto.validate(identity))
        .isEqualTo(
            new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "Org2MSP did not issue it"));
  }

  @Test
  void anIdentityThatOneChannelRevokesIsRevokedInAll() throws IOException {
    Ed25519Crypto other = network.node(ORG2, 0);
    Organization withRevocationList = network.organization(ORG1);
    Files.delete(network.mspFolder(ORG1, 1).resolve("crls/revoked.pem"));
    Organization withoutRevocationList =
        ChannelOrganizations.read(network.mspFolder(ORG1, 1), ORG1.mspId(), List.of());

    other.accept(
        new ChannelConfig(ChannelId.of("a"), 1, List.of(withoutRevocationList), List.of()));
    assertThat(other.validate(network.revokedIdentity())).isInstanceOf(IdentityVerdict.Valid.class);
    other.accept(new ChannelConfig(ChannelId.of("b"), 1, List.of(withRevocationList), List.of()));
    other.accept(
        new ChannelConfig(ChannelId.of("c"), 1, List.of(withoutRevocationList), List.of()));

    assertThat(other.validate(network.revokedIdentity()))
        .isInstanceOfSatisfying(
            IdentityVerdict.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Rejection.REVOKED_IDENTITY));
  }

  // ---- blocks ----------------------------------------------------------------------------------

  @Test
  void aBlockSignedByAnApplicationOrganizationIsInvalid() {
    Bytes block = network.blockMaker(CHANNEL, ORG1).next(10).serialized();

    assertThat(crypto.verifyBlock(CHANNEL, 1, block))
        .isEqualTo(new BlockVerdict.Refused("its signatures do not satisfy the channel's policy"));
  }

  @Test
  void aBlockWithAnyByteChangedIsInvalid() {
    byte[] block = network.block(CHANNEL, 1).toArray();
    assertThat(crypto.verifyBlock(CHANNEL, 1, Bytes.copyOf(block)))
        .isEqualTo(new BlockVerdict.Valid());

    for (int i = 0; i < block.length; i++) {
      assertThat(crypto.verifyBlock(CHANNEL, 1, withByteChanged(block, i)))
          .as("byte %d", i)
          .isInstanceOf(BlockVerdict.Refused.class);
    }
  }

  @Test
  void nodesWithFabricsCryptoHaveTheSameNamesForMembersAndBlocks() {
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.JDK);
    BcCrypto fabric =
        BcCrypto.open(CryptoSettings.of(network.mspFolder(ORG1, 0), ORG1.mspId()), provider, NOW);
    Bytes block = network.block(CHANNEL, 2);

    assertThat(crypto.self()).isEqualTo(fabric.service().self());
    assertThat(crypto.linkOf(block)).isEqualTo(fabric.service().linkOf(block));
  }

  // ---- files -----------------------------------------------------------------------------------

  @Test
  void anErrorNamesTheFileThatCannotBeUsed() throws IOException {
    Path folder = network.mspFolder(ORG1, 1);
    assertOpenFails(folder, NOW.plusSeconds(400_000_000), "signcerts");
    assertOpenFails(folder.resolve("absent"), NOW, "Org1MSP");

    Path keystore = folder.resolve("keystore");
    Files.copy(
        network.mspFolder(ORDERER_ORG, 0).resolve("keystore/priv_sk"),
        keystore.resolve("second_sk"));
    assertOpenFails(folder, NOW, "contains 2 files");

    Files.delete(keystore.resolve("priv_sk"));
    assertOpenFails(folder, NOW, "second_sk does not match");
  }

  @Test
  void theOwnCertificateMustBeIssuedByTheOwnOrganization() throws IOException {
    Path folder = network.mspFolder(ORG1, 1);
    Path otherRoot = network.mspFolder(ORG2, 1).resolve("cacerts/ca.org2-cert.pem");
    Files.copy(otherRoot, folder.resolve("cacerts/ca.org2-cert.pem"));
    Files.delete(folder.resolve("cacerts/ca.org1-cert.pem"));
    Files.delete(folder.resolve("crls/revoked.pem"));

    assertOpenFails(folder, NOW, "did not issue it");
  }

  private static void assertOpenFails(Path mspFolder, Instant now, String message) {
    assertThatThrownBy(() -> Ed25519Crypto.open(Ed25519Settings.of(mspFolder, ORG1), now))
        .isInstanceOf(UnusableMaterialException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }

  // ---- helpers ---------------------------------------------------------------------------------

  private static Bytes withByteChanged(byte[] bytes, int index) {
    byte[] changed = bytes.clone();
    changed[index] ^= 1;
    return Bytes.wrap(changed);
  }

  private String refusal(PeerIdentity identity) {
    return switch (crypto.validate(identity)) {
      case IdentityVerdict.Valid valid -> throw new AssertionError(valid.toString());
      case IdentityVerdict.Refused refused -> refused.detail();
    };
  }
}
