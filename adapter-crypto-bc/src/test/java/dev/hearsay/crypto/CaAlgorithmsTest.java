// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestBlocks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspConfiguration.Hashes;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CAs whose algorithms differ from the ECDSA of their members. */
final class CaAlgorithmsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final String MSP_ID = "OrdererMSP";
  private static final Authorities NO_CAS = new Authorities(List.of(), List.of());

  private final TestOrg org = new TestOrg(MSP_ID);

  private static SignatureAlgorithm named(String name) {
    return SignatureAlgorithm.named(name).keys(name).signature(name).build();
  }

  private static SignatureAlgorithm ecdsa(String name, String curve, String signature) {
    return SignatureAlgorithm.named(name).curve(curve).signature(signature).build();
  }

  /** Creates a CA with a P-256 key, which another CA can {@link #certify}. */
  private CertificateAuthority newCa(String name) {
    KeyPair keys = org.keys();
    var owner =
        new CertificateAuthority.Owner(MSP_ID, Providers.AUTO.bouncyCastle(), new SecureRandom());
    var algorithm = ecdsa("P-256", "secp256r1", "SHA256withECDSA");
    return CertificateAuthority.root(owner, TestOrg.authority(name, keys), keys, algorithm);
  }

  private static Certificate certify(CertificateAuthority issuer, CertificateAuthority ca) {
    return issuer.issue(TestOrg.authority(ca.certificate().commonName(), ca.keys()));
  }

  private static Authorities authorities(List<Certificate> roots, List<Certificate> intermediates) {
    return new Authorities(
        TestOrg.parts("root", roots), TestOrg.parts("intermediate", intermediates));
  }

  private static MspConfiguration configuration(
      Authorities identities, Authorities tls, List<Certificate> admins, Units units) {
    return new MspConfiguration(
        MSP_ID, identities, tls, TestOrg.parts("admin", admins), List.of(), units, Hashes.DEFAULT);
  }

  private BlockVerdict verdictOnABlock(MspConfiguration msp, SigningIdentity orderer) {
    var config =
        new ChannelConfig(
            CHANNEL, 1, List.of(new TestOrg("Org1MSP").inChannel()), List.of(org.inChannel(msp)));
    return BcMessageCryptoService.verifyBlock(
        config, 5, TestBlocks.valid(CHANNEL, 5, orderer), Providers.AUTO);
  }

  private MspValidation validate(Msp msp, Certificate member) {
    return msp.validate(org.identity(member));
  }

  private static MspValidation.Rejected rejected(MspValidation validation) {
    assertThat(validation).isInstanceOf(MspValidation.Rejected.class);
    return (MspValidation.Rejected) validation;
  }

  // ---- ML-DSA

  @ParameterizedTest
  @ValueSource(strings = {"ML-DSA-44", "ML-DSA-65", "ML-DSA-87"})
  void mlDsaCaIssuesAndRevokesMembers(String algorithm) {
    TestOrg quantum = new TestOrg(MSP_ID, named(algorithm));
    CertificateAuthority ca = quantum.intermediate(quantum.root(), "intermediate");
    Certificate member = ca.issue(org.member("member", Role.PEER));
    Certificate revoked = ca.issue(org.member("revoked", Role.PEER));
    Bytes crl = ca.revocationList(List.of(revoked.serial()), TestOrg.BEGIN);

    Msp msp =
        Msp.of(
            org.configuration(
                List.of(quantum.root().certificate()), List.of(ca.certificate()), List.of(crl)),
            Providers.AUTO);

    assertThat(validate(msp, member)).isInstanceOf(MspValidation.Valid.class);
    assertThat(rejected(validate(msp, revoked)).reason()).isEqualTo(Rejection.REVOKED_IDENTITY);
    assertThat(msp.crlProblems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ML-DSA-44", "ML-DSA-65", "ML-DSA-87"})
  void namesakeOfAnMlDsaCaIssuesNothing(String algorithm) {
    Msp msp = new TestOrg(MSP_ID, named("ML-DSA-65")).msp();
    CertificateAuthority namesake = new TestOrg(MSP_ID, named(algorithm)).root();

    assertThat(rejected(validate(msp, namesake.issue(org.member("forged", Role.PEER)))).detail())
        .contains("not signed by any of the organization's CAs");
  }

  @Test
  void memberCannotHaveAnMlDsaKey() {
    TestOrg quantum = new TestOrg(MSP_ID, named("ML-DSA-65"));

    assertThat(rejected(quantum.msp().validate(quantum.peer("peer0"))).detail())
        .contains("its ML-DSA-65 key is not one of P-224");
  }

  @Test
  void mlDsaTlsCaIsVerified() {
    TestOrg quantum = new TestOrg(MSP_ID, named("ML-DSA-87"));
    Certificate intermediate = quantum.intermediate(quantum.root(), "tls").certificate();
    Certificate namesake = new TestOrg(MSP_ID, named("ML-DSA-87")).root().certificate();

    assertThat(Msp.of(withTls(quantum.root().certificate(), intermediate), Providers.AUTO).org())
        .isEqualTo(org.org());
    assertThatThrownBy(
            () -> Msp.ofChannel(withTls(namesake, intermediate), ChannelLevel.V3_0, Providers.AUTO))
        .hasMessageContaining("not signed by any of the organization's CAs");
  }

  private MspConfiguration withTls(Certificate root, Certificate intermediate) {
    return configuration(
        org.configuration().authorities(),
        authorities(List.of(root), List.of(intermediate)),
        List.of(),
        TestOrg.roles(MspPart.NONE));
  }

  // ---- unsupported algorithms

  /** Each name is the one that refusals use. */
  static Stream<SignatureAlgorithm> unsupported() {
    return Stream.of(
        named("ED448"),
        ecdsa("brainpoolP256r1", "brainpoolP256r1", "SHA256withECDSA"),
        ecdsa("SHA3-256WITHECDSA", "secp256r1", "SHA3-256withECDSA"));
  }

  @ParameterizedTest
  @MethodSource("unsupported")
  void unsupportedCaStopsOnlyABlockThatNeedsIt(SignatureAlgorithm algorithm) {
    CertificateAuthority root = new TestOrg(MSP_ID, algorithm).root();
    CertificateAuthority below = newCa("intermediate");
    List<Certificate> roots = List.of(org.root().certificate(), root.certificate());
    Authorities cas = authorities(roots, List.of(certify(root, below)));
    MspConfiguration msp = configuration(cas, cas, List.of(), TestOrg.roles(MspPart.NONE));

    assertThat(verdictOnABlock(msp, org.signer("orderer", Role.ORDERER)))
        .isEqualTo(new BlockVerdict.Valid());
    for (CertificateAuthority issuer : List.of(root, below)) {
      assertThat(verdictOnABlock(msp, org.signer(issuer, "orderer", Role.ORDERER)))
          .isInstanceOfSatisfying(
              BlockVerdict.Refused.class,
              refused -> assertThat(refused.detail()).contains(algorithm.name(), "not supported"));
    }
    assertThatThrownBy(() -> Msp.of(msp, Providers.AUTO))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining(algorithm.name());
  }

  @Test
  void channelMayListAdministratorsThatItCannotVerify() {
    TestOrg other = new TestOrg(MSP_ID, named("ED448"));
    List<Certificate> roots = List.of(org.root().certificate(), other.root().certificate());
    List<Certificate> admins =
        List.of(
            other.root().issue(org.member("of an unsupported CA", Role.ADMIN)),
            org.root().issue(other.member("with an unsupported key", Role.ADMIN)));
    MspConfiguration msp = configuration(authorities(roots, List.of()), NO_CAS, admins, Units.NONE);

    assertThat(verdictOnABlock(msp, org.signer("orderer", Role.ORDERER)))
        .isEqualTo(new BlockVerdict.Valid());
  }

  @Test
  void roleThatOnlyAnUnverifiableCaAssignsBelongsToNobody() {
    CertificateAuthority root = new TestOrg(MSP_ID, named("ED448")).root();
    Certificate intermediate = certify(root, newCa("intermediate"));
    List<Certificate> roots = List.of(org.root().certificate(), root.certificate());
    Units units = TestOrg.roles(new MspPart("unit", intermediate.pem()));

    Msp msp =
        Msp.ofChannel(
            configuration(authorities(roots, List.of(intermediate)), NO_CAS, List.of(), units),
            ChannelLevel.V3_0,
            Providers.AUTO);

    assertThat(rejected(msp.validate(org.peer("peer0"))).detail())
        .contains("a role that its issuer must not assign");
  }
}
