// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.MspConfiguration.Unit;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MspTest {

  private final TestOrg org = new TestOrg("Org1MSP");
  private final Msp msp = org.msp();
  private final CertificateRequest request = org.member("peer0", Role.PEER);
  private final Certificate peer = org.root().issue(request);

  @ParameterizedTest
  @EnumSource(Role.class)
  void memberHasTheRoleOfItsOrganizationalUnit(Role role) {
    Member member = valid(msp, org.root().issue(org.member("member", role)));
    assertThat(member.roles()).containsExactly(role);
    assertThat(member.identity().org()).isEqualTo(org.org());
    assertThat(member.identity().expiresAt()).isEqualTo(TestOrg.END);
    assertThat(member.identifier()).startsWith("Org1MSP").hasSize(7 + 64);
  }

  @ParameterizedTest
  @EnumSource(KeyAlgorithm.class)
  void membersCanHaveKeysOfAllAlgorithms(KeyAlgorithm algorithm) {
    TestOrg other = new TestOrg("Org1MSP", algorithm);
    assertThat(valid(other.msp(), other.root().issue(other.member("peer0", Role.PEER))))
        .isNotNull();
  }

  @Test
  void oneCertificateInTwoFormatsHasTwoPkiIdsButOneIdentifier() {
    Bytes crlf = Bytes.utf8(peer.pem().toUtf8().replace("\n", "\r\n"));
    Member unix = valid(msp, peer);
    Member dos = valid(msp, ParsedIdentity.of(org.org(), crlf));
    assertThat(dos.identity().pkiId()).isNotEqualTo(unix.identity().pkiId());
    assertThat(dos.identifier()).isEqualTo(unix.identifier());
  }

  @Test
  void expiredIdentityIsStillValid() {
    Instant end = TestOrg.BEGIN.plusSeconds(60);
    Certificate ended = org.root().issue(request.during(TestOrg.BEGIN, end));
    assertThat(valid(msp, ended).identity().expiresAt()).isEqualTo(end);
  }

  @Test
  void identityOlderThanItsAuthorityIsInvalid() {
    CertificateRequest old = request.during(TestOrg.BEGIN.minusSeconds(9), TestOrg.END);
    assertInvalid(msp, org.root().issue(old), "is not valid until");
  }

  @Test
  void identityOfAnotherAuthorityIsForeign() {
    Certificate foreign = new TestOrg("Org2MSP").root().issue(request);
    assertRejected(msp, foreign, Rejection.FOREIGN_IDENTITY, "has no valid chain");
    TestOrg edwards = new TestOrg("Org1MSP", KeyAlgorithm.ED25519);
    assertRejected(
        msp,
        edwards.root().issue(edwards.member("peer0", Role.PEER)),
        Rejection.FOREIGN_IDENTITY,
        "has no valid chain");
  }

  @Test
  void authorityIsNotAMember() {
    assertInvalid(msp, org.root().certificate(), "is a certificate authority");
  }

  @Test
  void exactlyOneRoleIsRequired() {
    assertInvalid(msp, with(List.of()), "has no role");
    assertInvalid(msp, with(List.of("accounting")), "has no role");
    assertInvalid(msp, with(List.of("peer", "client")), "more than one");
    assertInvalid(msp, with(List.of("peer", "peer")), "more than one");
    assertThat(valid(msp, with(List.of("accounting", "peer"))).roles()).containsExactly(Role.PEER);
  }

  private Certificate with(List<String> units) {
    return org.root().issue(request.withUnits(units));
  }

  @Test
  void roleMustBeIssuedByTheConfiguredAuthority() {
    CertificateAuthority middle = org.intermediate(org.root(), "middle");
    CertificateAuthority other = org.intermediate(org.root(), "other");
    MspConfiguration plain =
        configuration(List.of(middle.certificate(), other.certificate()), List.of());
    Msp picky =
        Msp.of(
            withUnits(plain, TestOrg.roles(new MspPart("unit", middle.certificate().pem()))),
            Providers.AUTO);
    valid(picky, middle.issue(request));
    assertInvalid(picky, other.issue(request), "has a role that its issuer must not assign");
  }

  @Test
  void requiredOrganizationalUnitMustBePresent() {
    MspPart root = new MspPart("unit", org.root().certificate().pem());
    Units units =
        new Units(List.of(new Unit("lab", root)), true, TestOrg.roles(MspPart.NONE).roles());
    Msp strict = Msp.of(withUnits(org.configuration(), units), Providers.AUTO);
    assertInvalid(strict, with(List.of("peer")), "none of the required organizational");
    valid(strict, with(List.of("peer", "lab")));
  }

  @Test
  void rolesAreIgnoredIfNotEnforced() {
    Certificate admin = org.root().issue(org.member("admin", Role.ADMIN));

    assertThat(valid(withoutRoles(admin.pem()), with(List.of())).roles()).isEmpty();
  }

  @Test
  void listedAdministratorMustBeValidWhateverFollowsItsCertificate() {
    Bytes authority = Bytes.utf8(org.root().certificate().pem().toUtf8() + "\n");

    assertThatThrownBy(() -> withoutRoles(authority))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("is a certificate authority");
  }

  private Msp withoutRoles(Bytes admin) {
    MspConfiguration plain = org.configuration();
    return Msp.of(
        new MspConfiguration(
            plain.mspId(),
            plain.authorities(),
            plain.tlsAuthorities(),
            List.of(new MspPart("admin", admin)),
            plain.revocations(),
            new Units(List.of(), false, plain.units().roles()),
            plain.hashes()),
        Providers.AUTO);
  }

  private MspConfiguration configuration(List<Certificate> intermediates, List<Bytes> revocations) {
    return org.configuration(List.of(org.root().certificate()), intermediates, revocations);
  }

  private static MspConfiguration withUnits(MspConfiguration plain, Units units) {
    return new MspConfiguration(
        plain.mspId(),
        plain.authorities(),
        plain.tlsAuthorities(),
        plain.admins(),
        plain.revocations(),
        units,
        plain.hashes());
  }

  @Test
  void authorityWithIntermediatesMustNotIssueIdentities() {
    CertificateAuthority middle = org.intermediate(org.root(), "middle");
    Msp tree = Msp.of(configuration(List.of(middle.certificate()), List.of()), Providers.AUTO);
    valid(tree, middle.issue(request));
    assertInvalid(tree, peer, "has intermediate CAs below it");
  }

  @Test
  void identityOnARevocationListIsRevoked() {
    Certificate bad = org.root().issue(org.member("bad", Role.PEER));
    Certificate good = org.root().issue(org.member("good", Role.PEER));
    Msp validator = revoking(org.root().revocationList(List.of(bad.serial()), TestOrg.END));
    assertRejected(validator, bad, Rejection.REVOKED_IDENTITY, "was revoked by 'ca'");
    valid(validator, good);
  }

  @Test
  void revocationListMustBeSignedByTheIssuer() {
    TestOrg otherOrg = new TestOrg("Org2MSP");
    valid(revoking(otherOrg.root().revocationList(List.of(peer.serial()), TestOrg.END)), peer);
    KeyPair keys = otherOrg.keys();
    CertificateAuthority forger =
        CertificateAuthority.root(
            new CertificateAuthority.Owner(
                "Org1MSP", Providers.AUTO.bouncyCastle(), new SecureRandom()),
            TestOrg.authority("ca", keys),
            keys,
            KeyAlgorithm.P256);
    valid(
        revoking(
            InvalidRevocationLists.listClaiming(
                org.root(), forger, List.of(peer.serial()), TestOrg.BEGIN)),
        peer);
  }

  @Test
  void revocationListWithoutAuthorityKeyIdentifierInvalidatesAllIdentities() {
    Msp spoilt =
        revoking(InvalidRevocationLists.listWithoutKeyIdentifier(org.root(), TestOrg.BEGIN));
    assertInvalid(spoilt, peer, "no authority key identifier");
  }

  private Msp revoking(Bytes list) {
    return Msp.of(configuration(List.of(), List.of(list)), Providers.AUTO);
  }

  @Test
  @Tag("slow")
  void rsaKeysAreInvalid() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair keys = generator.generateKeyPair();
    assertInvalid(
        msp, org.root().issue(TestOrg.member("peer0", Role.PEER, keys)), "is not supported");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s\n", "%sand more", "%s%1$s"})
  void bytesAfterTheCertificateAreNotCanonical(String format) {
    String pem = peer.pem().toUtf8();
    ParsedIdentity identity = ParsedIdentity.of(org.org(), Bytes.utf8(format.formatted(pem)));
    assertThat(rejectionStep(identity)).isEqualTo(MspValidation.Step.FORMAT);
    assertThat(msp.canDeserialize(identity)).isTrue();
  }

  @Test
  void signerOfATransactionNeedsNoCanonicalCertificate() {
    SigningIdentity admin = org.signer("admin", Role.ADMIN);
    ParsedIdentity canonical = ParsedIdentity.parse(admin.identity().identity()).orElseThrow();
    Bytes text = Bytes.utf8("Subject: admin\n" + canonical.idBytes().toUtf8() + "\n");
    ParsedIdentity unusual = ParsedIdentity.of(org.org(), text);

    assertThat(rejectionStep(unusual)).isEqualTo(MspValidation.Step.FORMAT);
    assertThat(member(msp.validateSigner(unusual)).identifier())
        .isEqualTo(member(msp.validate(canonical)).identifier());
  }

  private static Member member(MspValidation validation) {
    return ((MspValidation.Valid) validation).member();
  }

  @Test
  void pemBlockNeedsTheTypeCertificateOrNone() {
    String pem = peer.pem().toUtf8();
    Bytes key = Bytes.utf8(pem.replace("CERTIFICATE", "PUBLIC KEY"));
    assertThat(rejectionStep(ParsedIdentity.of(org.org(), key)))
        .isEqualTo(MspValidation.Step.FORMAT);
    Bytes untyped = Bytes.utf8(pem.replace("CERTIFICATE", ""));
    assertThat(msp.validate(ParsedIdentity.of(org.org(), untyped)))
        .isInstanceOf(MspValidation.Valid.class);
  }

  @Test
  void malformedCertificateCannotBeDeserialized() {
    for (String malformed :
        List.of("", "nonsense", "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n")) {
      ParsedIdentity identity = ParsedIdentity.of(org.org(), Bytes.utf8(malformed));
      assertThat(rejectionStep(identity)).isEqualTo(MspValidation.Step.DESERIALIZATION);
      assertThat(msp.canDeserialize(identity)).isFalse();
    }
  }

  @Test
  void identityOfAnotherOrganizationIsAnIllegalArgument() {
    ParsedIdentity other = new TestOrg("Org2MSP").peer("peer0");
    assertThatThrownBy(() -> msp.validate(other))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Org2MSP");
  }

  @Test
  void configurationIsDecodedAsEncoded() {
    CertificateAuthority middle = org.intermediate(org.root(), "middle");
    Bytes list = middle.revocationList(List.of(), TestOrg.BEGIN);
    MspConfiguration written =
        withUnits(
            configuration(List.of(middle.certificate()), List.of(list)),
            new Units(
                List.of(new Unit("lab", new MspPart("", middle.certificate().pem()))),
                true,
                Map.of(Role.ADMIN, new Unit("admin", MspPart.NONE))));
    MspConfiguration read =
        MspConfigCodec.decode("test", MspConfigCodec.encode(written)).orElseThrow();
    assertThat(MspConfigCodec.encode(read)).isEqualTo(MspConfigCodec.encode(written));
    assertThat(read.units().roles()).containsOnlyKeys(Role.ADMIN);
    assertThat(read.authorities().intermediates().getFirst().origin())
        .isEqualTo("test, intermediate_certs[0]");
  }

  private static MspValidation.Rejected rejected(MspValidation validation) {
    assertThat(validation).isInstanceOf(MspValidation.Rejected.class);
    return (MspValidation.Rejected) validation;
  }

  private MspValidation.Step rejectionStep(ParsedIdentity identity) {
    return rejected(msp.validate(identity)).step();
  }

  private Member valid(Msp validator, Certificate certificate) {
    return valid(validator, org.identity(certificate));
  }

  private static Member valid(Msp validator, ParsedIdentity identity) {
    MspValidation validation = validator.validate(identity);
    assertThat(validation).isInstanceOf(MspValidation.Valid.class);
    return ((MspValidation.Valid) validation).member();
  }

  private void assertInvalid(Msp validator, Certificate certificate, String detail) {
    assertRejected(validator, certificate, Rejection.INVALID_IDENTITY, detail);
  }

  private void assertRejected(
      Msp validator, Certificate certificate, Rejection reason, String detail) {
    MspValidation.Rejected rejection = rejected(validator.validate(org.identity(certificate)));
    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(detail);
  }
}
