// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChainVerifierTest {

  private final TestOrg org = new TestOrg("Org1MSP");
  private final CertificateAuthority root = org.root();
  private final CertificateRequest request = org.member("peer0", Role.PEER);

  /** The keys of the intermediate CA that a test creates. */
  private final KeyPair keys = org.keys();

  @Test
  void chainEndsAtTheRoot() {
    Certificate peer = root.issue(request);
    assertThat(chain(peer)).containsExactly(peer, root.certificate());
  }

  @Test
  void chainContainsIntermediates() {
    CertificateAuthority middle = org.intermediate(root, "middle");
    CertificateAuthority low = org.intermediate(middle, "low");
    Certificate peer = low.issue(request);
    ChainVerifier.Result found = verify(peer, low, middle);
    assertThat(found)
        .isEqualTo(
            new ChainVerifier.Valid(
                List.of(peer, low.certificate(), middle.certificate(), root.certificate())));
  }

  @Test
  void rootIsItsOwnChain() {
    assertThat(chain(root.certificate())).containsExactly(root.certificate());
  }

  @Test
  void duplicateRootIsOneChain() {
    Certificate peer = root.issue(request);
    ChainVerifier.Result found =
        chains(List.of(root, root), List.of(root.certificate())).verify(peer);
    assertThat(found).isInstanceOf(ChainVerifier.Valid.class);
  }

  @Test
  void certificateOfAnotherAuthorityHasNoKnownIssuer() {
    Certificate unrelated = new TestOrg("Org1MSP").root().issue(request);
    assertThat(rejection(verify(unrelated)).issuerKnown()).isFalse();
  }

  @Test
  void certificateWithTwoChainsIsInvalid() {
    CertificateAuthority first = root.intermediate(TestOrg.authority("middle", keys), keys);
    CertificateAuthority second = root.intermediate(TestOrg.authority("middle", keys), keys);
    Certificate peer = first.issue(request);
    ChainVerifier.Result found = verify(peer, first, second);
    assertThat(rejection(found).reason()).contains("2 chains");
  }

  @Test
  void authoritiesThatCertifyEachOtherInCyclesAreSearchedBriefly() {
    List<Certificate> circle = new ArrayList<>();
    List<KeyPair> pairs = List.of(org.keys(), org.keys(), org.keys(), org.keys(), org.keys());
    List<CertificateAuthority> authorities = new ArrayList<>();
    for (KeyPair pair : pairs) {
      authorities.add(root.intermediate(TestOrg.authority("same name", pair), pair));
    }
    for (CertificateAuthority issuer : authorities) {
      for (KeyPair pair : pairs) {
        circle.add(issuer.issue(TestOrg.authority("same name", pair)));
      }
    }
    Certificate peer = authorities.getFirst().issue(request);
    TestOrg other = new TestOrg("Org2MSP");
    ChainVerifier.Result found = chains(List.of(other.root()), circle).verify(peer);
    assertThat(found).isInstanceOf(ChainVerifier.Invalid.class);
  }

  @Test
  void validityIsCheckedAsOfTheBeginningOfTheCertificate() {
    Instant later = TestOrg.END.plusSeconds(5);
    Certificate young = root.issue(request.during(later, later.plusSeconds(10)));
    assertThat(reason(young)).contains("expired at");
    Certificate old = root.issue(request.during(TestOrg.BEGIN.minusSeconds(60), TestOrg.END));
    assertThat(reason(old)).contains("is not valid until");
    Certificate brief = root.issue(request.during(TestOrg.BEGIN, TestOrg.BEGIN.plusSeconds(2)));
    assertThat(chain(brief)).hasSize(2);
  }

  @Test
  void certificateValidForLessThanASecondIsInvalid() {
    Certificate none = root.issue(request.during(TestOrg.BEGIN, TestOrg.BEGIN));
    assertThat(reason(none)).contains("expired at");
  }

  @Test
  void issuerMustBeAnAuthority() {
    CertificateRequest plain = TestOrg.member("not an authority", Role.PEER, keys);
    CertificateAuthority notAnAuthority = root.intermediate(plain, keys);
    assertThat(reasonThrough(notAnAuthority)).contains("must not issue certificates");
  }

  @Test
  void issuerNeedsTheKeyUsageForCertificates() {
    CertificateRequest limited =
        TestOrg.authority("limited", keys)
            .with(extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.cRLSign)));
    assertThat(reasonThrough(root.intermediate(limited, keys)))
        .contains("must not issue certificates");
  }

  @Test
  void pathLengthConstraintIsEnforced() {
    CertificateRequest last =
        TestOrg.authority("last", keys)
            .with(extension(Extension.basicConstraints, true, new BasicConstraints(0)));
    CertificateAuthority above = root.intermediate(last, keys);
    CertificateAuthority below = org.intermediate(above, "below");
    Certificate peer = below.issue(request);
    ChainVerifier.Result found = verify(peer, above, below);
    assertThat(rejection(found).reason()).contains("too many CAs");
    assertThat(verify(above.issue(request), above)).isInstanceOf(ChainVerifier.Valid.class);
  }

  @Test
  void extendedKeyUsageMustPermitServerAuthentication() {
    assertThat(reason(root.issue(request.with(usage(KeyPurposeId.id_kp_clientAuth)))))
        .contains("extended key usage");
    assertThat(chain(root.issue(request.with(usage(KeyPurposeId.id_kp_serverAuth))))).hasSize(2);
    assertThat(chain(root.issue(request.with(usage(KeyPurposeId.anyExtendedKeyUsage))))).hasSize(2);
    CertificateRequest clientsOnly =
        TestOrg.authority("clients only", keys).with(usage(KeyPurposeId.id_kp_clientAuth));
    assertThat(reasonThrough(root.intermediate(clientsOnly, keys))).contains("extended key usage");
  }

  @Test
  void unknownCriticalExtensionIsRejected() {
    ASN1ObjectIdentifier unknown = new ASN1ObjectIdentifier("1.2.3.4.5");
    assertThat(reason(root.issue(request.with(extension(unknown, true, DERNull.INSTANCE)))))
        .contains("unknown critical extension");
    assertThat(chain(root.issue(request.with(extension(unknown, false, DERNull.INSTANCE)))))
        .hasSize(2);
  }

  @Test
  void nameConstraintsAreEnforced() {
    CertificateAuthority constrained = constrainedTo("org1.example.com");
    assertThat(through(constrained, request.with(host("peer0.org1.example.com"))))
        .isInstanceOf(ChainVerifier.Valid.class);
    assertThat(
            rejection(through(constrained, request.with(host("peer0.org2.example.com")))).reason())
        .contains("must not issue certificates with these names");
  }

  /** The types of names are 1 for an email address, 2 for a DNS name, and 6 for a URI. */
  @ParameterizedTest
  @CsvSource({
    "1, peer@org.example, true",
    "1, nobody, false",
    "2, peer.org.example, true",
    "2, a..example, false",
    "6, https://org.example:443/x, true",
    "6, urn:x:y, false",
    "6, https://127.0.0.1/x, false",
    "6, https://[::1]/x, false"
  })
  void emptyConstraintPermitsEveryWellFormedName(int type, String name, boolean isValid) {
    GeneralNames names = new GeneralNames(new GeneralName(type, name));
    CertificateRequest leaf =
        request.with(extension(Extension.subjectAlternativeName, false, names));

    assertThat(through(constrainedTo(new GeneralName(type, "")), leaf))
        .isInstanceOf(isValid ? ChainVerifier.Valid.class : ChainVerifier.Invalid.class);
  }

  @Test
  void hostNameAsCommonNameIsRejectedBelowNameConstraints() {
    CertificateAuthority constrained = constrainedTo("org1.example.com");
    assertThat(rejection(through(constrained, request)).reason()).contains("common name");
    assertThat(through(constrained, org.member("no host name", Role.PEER)))
        .isInstanceOf(ChainVerifier.Valid.class);
  }

  @Test
  void commonNameMayHaveAnyNumberOfLabels() {
    var name = new RDN(BCStyle.CN, new DERUTF8String("a.".repeat(30_000)));
    var builder =
        new X509v3CertificateBuilder(
            X500Name.getInstance(root.certificate().subject().toArray()),
            BigInteger.ONE,
            Date.from(TestOrg.BEGIN),
            Date.from(TestOrg.END),
            new X500Name(new RDN[] {name}),
            request.key());
    Certificate leaf = signed(builder);

    assertThat(chain(leaf)).hasSize(2);
  }

  private Certificate signed(X509v3CertificateBuilder builder) {
    try {
      var signer =
          new JcaContentSignerBuilder("SHA256withECDSA")
              .setProvider(Providers.AUTO.bouncyCastle())
              .build(root.keys().getPrivate());
      return Certificate.parse(Bytes.wrap(builder.build(signer).getEncoded())).orElseThrow();
    } catch (IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void keyWithExplicitCurveParametersSignsNothing() {
    var explicit =
        new AlgorithmIdentifier(
            X9ObjectIdentifiers.id_ecPublicKey, SECNamedCurves.getByName("secp256r1"));
    var key =
        new SubjectPublicKeyInfo(
            explicit, root.certificate().publicKey().getPublicKeyData().getOctets());
    Certificate sameCa =
        root.issue(CertificateRequest.authority("ca", key, TestOrg.BEGIN, TestOrg.END));

    assertThat(
            new CertificateSignatureVerifier(Providers.AUTO)
                .isSignedBy(root.issue(request), sameCa))
        .isFalse();
  }

  private CertificateAuthority constrainedTo(String domain) {
    return constrainedTo(new GeneralName(GeneralName.dNSName, domain));
  }

  private CertificateAuthority constrainedTo(GeneralName name) {
    GeneralSubtree permitted = new GeneralSubtree(name);
    CertificateRequest self =
        TestOrg.authority("constrained", keys)
            .with(
                extension(
                    Extension.nameConstraints,
                    true,
                    new NameConstraints(new GeneralSubtree[] {permitted}, null)));
    return root.intermediate(self, keys);
  }

  private static Extension host(String name) {
    return extension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(new GeneralName(GeneralName.dNSName, name)));
  }

  private static Extension usage(KeyPurposeId purpose) {
    return extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose));
  }

  private static Extension extension(
      ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
    try {
      return Extension.create(id, critical, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ChainVerifier.Result verify(Certificate leaf, CertificateAuthority... intermediates) {
    List<Certificate> certificates =
        Stream.of(intermediates).map(CertificateAuthority::certificate).toList();
    return chains(List.of(root), certificates).verify(leaf);
  }

  private ChainVerifier.Result through(CertificateAuthority intermediate, CertificateRequest leaf) {
    return verify(intermediate.issue(leaf), intermediate);
  }

  private String reasonThrough(CertificateAuthority intermediate) {
    return rejection(through(intermediate, request)).reason();
  }

  private List<Certificate> chain(Certificate leaf) {
    return ((ChainVerifier.Valid) verify(leaf)).chain();
  }

  private String reason(Certificate leaf) {
    return rejection(verify(leaf)).reason();
  }

  private static ChainVerifier.Invalid rejection(ChainVerifier.Result result) {
    assertThat(result).isInstanceOf(ChainVerifier.Invalid.class);
    return (ChainVerifier.Invalid) result;
  }

  private static ChainVerifier chains(
      List<CertificateAuthority> roots, List<Certificate> intermediates) {
    return new ChainVerifier(
        roots.stream().map(CertificateAuthority::certificate).toList(),
        intermediates,
        new CertificateSignatureVerifier(Providers.AUTO));
  }
}
