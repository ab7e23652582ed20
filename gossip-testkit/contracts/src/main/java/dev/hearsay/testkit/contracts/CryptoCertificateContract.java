// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestCertificate.AUTHORITY_KEY_ID;
import static dev.hearsay.testkit.contracts.TestCertificate.CA_START;
import static dev.hearsay.testkit.contracts.TestCertificate.CLIENT_AUTHENTICATION;
import static dev.hearsay.testkit.contracts.TestCertificate.END;
import static dev.hearsay.testkit.contracts.TestCertificate.MEMBER_START;
import static dev.hearsay.testkit.contracts.TestCertificate.SERVER_AUTHENTICATION;
import static dev.hearsay.testkit.contracts.TestCertificate.SUBJECT_KEY_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CryptoContract} about certificates: their encoding, their chain and their
 * revocation (identities §2.2 and §3.5).
 */
abstract class CryptoCertificateContract extends CryptoTestBed {

  private static final String UNKNOWN_EXTENSION = "1.3.6.1.4.1.32473.1";

  // ---- the issuer

  @Test
  void certificateNeedsTheSignatureOfItsCa() {
    assertNoMember(
        "a certificate that names the CA, but was signed with another key",
        member.with(valid -> valid.withIssuerKey(algorithm.newKey())));
  }

  @Test
  void signatureOfTheCaCoversTheWholeCertificate() {
    Bytes signature = member.certificate().signature();
    assertNoMember(
        "a certificate whose key was replaced after the CA signed it",
        member.with(valid -> valid.withKey(algorithm.newKey()).withSignature(signature)));
    assertNoMember(
        "a certificate whose role was changed after the CA signed it",
        member.with(valid -> valid.withUnits("admin").withSignature(signature)));
  }

  @Test
  void selfSignedCertificateIsNoMember() {
    assertNoMember("a self-signed certificate", member.with(valid -> valid.withIssuer(valid)));
  }

  @Test
  void certificateMustNameItsCa() {
    assertNoMember(
        "a certificate whose issuer name is not the name of its CA",
        member.with(valid -> valid.withIssuerName(org.root().withCommonName("other"))));
  }

  @Test
  void caVouchesOnlyForItsOwnOrganization() {
    assertNoMember(
        "a certificate that the CA of another trusted organization issued",
        member.with(valid -> valid.withIssuer(local.root())));
  }

  @Test
  void identityMustNameTheOrganizationOfItsCa() {
    assertNoMember(
        "a valid certificate with the MSP ID of another trusted organization",
        member.withOrg(local.org()));
    for (String mspId : List.of("Org9MSP", "ORG2MSP", "Org2", "Org2MSP2", "")) {
      assertNoMember(
          "a valid certificate with the unknown MSP ID '" + mspId + "'",
          member.withOrg(new OrgId(mspId)));
    }
  }

  @Test
  void tlsCaIssuesNoIdentities() {
    TestCertificate tlsCa = TestCertificate.root("tlsca", algorithm.newKey());
    assertNoMember(
        "a certificate that the organization's TLS CA issued",
        org.withTlsRoot(tlsCa),
        member,
        member.with(valid -> valid.withIssuer(tlsCa)));
  }

  @Test
  void memberIssuesNoIdentities() {
    TestMember admin = org.newMember(Role.ADMIN).with(same -> same.withCommonName("admin"));
    TestMember forged = member.with(valid -> valid.withIssuer(admin.certificate()));
    assertNoMember(
        "a certificate that an administrator issued", org.withAdmin(admin), member, forged);
    assertNoMember(
        "a certificate that another member issued and that is followed by its issuer",
        forged.withPem(Damage.append(forged.pem(), admin.pem())));
  }

  @Test
  void everyRootCaIssuesIdentitiesUntilItIsRemoved() {
    TestCertificate other = TestCertificate.root("ca", algorithm.newKey());
    assertNoMember(
        "a certificate from a root CA that was removed from the MSP",
        member,
        org.withRoots(other, org.root()),
        org.withRoots(other));
  }

  @Test
  void caCertificateIsNoMember() {
    assertNoMember("a CA certificate as a member", member.with(valid -> valid.withCaFlag(true)));
  }

  @Test
  void rootMustBeACa() {
    assertNoMemberUnder("a certificate whose issuer is not a CA", org.root().withCaFlag(false));
  }

  @Test
  void caMustBeAllowedToSignCertificates() {
    assertNoMemberUnder(
        "a certificate whose CA lacks the key usage for signing certificates",
        org.root().withCertificateSigning(false));
  }

  private void assertNoMemberUnder(String forgery, TestCertificate changedRoot) {
    assertNoMember(forgery, member, org, org.withRoots(changedRoot));
  }

  // ---- validity periods

  @Test
  void expirationIsReportedButNotEnforced() {
    TestMember expired = member.with(valid -> valid.withValidity(MEMBER_START, EARLIER));
    assertAccepted(
        "an expired certificate, because the node enforces expiration",
        trustInChannel(org).apply(expired));
    for (TestMember each : List.of(member, expired)) {
      assertThat(node.crypto().validate(each.identity()))
          .as("validate() reports the PKI-ID, identity, organization and expiration time")
          .isEqualTo(new IdentityVerdict.Valid(each.validated()));
    }
  }

  @Test
  void caMustHaveBeenValidWhenItIssuedTheCertificate() {
    TestMsp expiredSince = org.withRoots(org.root().withValidity(CA_START, EARLIER));
    assertNoMember(
        "a certificate that was issued after its CA had expired",
        expiredSince,
        member,
        member.with(valid -> valid.withValidity(EARLIER.plusSeconds(60), END)));
    assertNoMember(
        "a certificate that was issued before its CA became valid",
        member.with(valid -> valid.withValidity(CA_START.minusSeconds(60), END)));
  }

  @Test
  void validityPeriodMustNotBeEmpty() {
    assertNoMember(
        "a certificate that expires before it becomes valid",
        member.with(valid -> valid.withValidity(END, END.minusSeconds(60))));
  }

  // ---- extensions

  @Test
  void unknownCriticalExtensionIsRejected() {
    byte[] value = Asn1.sequence();
    assertNoMember(
        "a certificate with an unknown critical extension",
        org,
        member.with(same -> same.withExtension(UNKNOWN_EXTENSION, false, value)),
        member.with(same -> same.withExtension(UNKNOWN_EXTENSION, true, value)));
    assertNoMemberUnder(
        "a certificate whose CA has an unknown critical extension",
        org.root().withExtension(UNKNOWN_EXTENSION, true, value));
  }

  @Test
  void extendedKeyUsageMustAllowServerAuthentication() {
    assertNoMember(
        "a certificate whose extended key usage lacks server authentication",
        org,
        member.with(
            same -> same.withExtendedKeyUsage(CLIENT_AUTHENTICATION, SERVER_AUTHENTICATION)),
        member.with(same -> same.withExtendedKeyUsage(CLIENT_AUTHENTICATION)));
    assertNoMember(
        "a certificate whose CA's extended key usage lacks server authentication",
        member,
        org.withRoots(
            org.root().withExtendedKeyUsage(CLIENT_AUTHENTICATION, SERVER_AUTHENTICATION)),
        org.withRoots(org.root().withExtendedKeyUsage(CLIENT_AUTHENTICATION)));
  }

  @Test
  void nameConstraintsApply() {
    needs(CryptoFeature.NAME_CONSTRAINTS);
    TestMsp msp = org.withRoots(org.root().withNameConstraints("org2.test", "lab.org2.test"));
    TestMember valid = member.with(same -> same.withDnsNames("peer.org2.test"));
    assertNoMember(
        "a certificate with a name that its CA's name constraints do not permit",
        msp,
        valid,
        valid.with(same -> same.withDnsNames("peer.org1.test")));
    assertNoMember(
        "a certificate with a name that its CA's name constraints exclude",
        msp,
        valid,
        valid.with(same -> same.withDnsNames("peer.lab.org2.test")));
    assertNoMember(
        "a certificate that evades name constraints by having a host name only as its common name",
        msp,
        valid.with(same -> same.withCommonName("peer.org1.test")),
        member.with(same -> same.withCommonName("peer.org1.test")));
  }

  /** Fabric gives up after 250,000 comparisons of names with constraints, and then rejects. */
  @Test
  void nameConstraintsApplyToManyNames() {
    needs(CryptoFeature.NAME_CONSTRAINTS);
    IntFunction<String[]> names =
        count -> IntStream.range(0, count).mapToObj(i -> i + ".org2.test").toArray(String[]::new);
    TestMember hiding = member.with(same -> same.withDnsNames(names.apply(700)));
    Supplier<Answers> validates = () -> node.validates(hiding.identity());
    Function<String[], TestChannel> excluding =
        excluded ->
            channelWith(org.withRoots(org.root().withNameConstraints("org2.test", excluded)));
    assertRejected(
        "a certificate with hundreds of names that its CA's name constraints exclude",
        askAfter(excluding.apply(new String[] {"lab.org2.test"}), validates),
        askAfter(excluding.apply(names.apply(400)), validates));
  }

  @Test
  void memberNeedsNoExtensions() {
    assertAccepted(
        "a certificate without extensions",
        admits(org, member.with(TestCertificate::withoutExtensions)));
  }

  // ---- algorithms

  @Test
  void signatureOfTheCaMustBeIntact() {
    assertSignatureIsChecked(org.root());
  }

  @Test
  void caWithAnotherAlgorithmMustSignToo() {
    needs(CryptoFeature.MIXED_ALGORITHMS);
    for (TestAlgorithm other :
        List.of(TestAlgorithm.P384_WITH_SHA384, TestAlgorithm.ED25519, TestAlgorithm.RSA)) {
      assertSignatureIsChecked(TestCertificate.root("ca", other.newKey()));
    }
  }

  private void assertSignatureIsChecked(TestCertificate root) {
    TestMember valid = issuedBy(root);
    Function<TestMember, Answers> admits = trust(org.withRoots(root), valid.sibling());
    Answers accepted = admits.apply(valid);
    for (Bytes damaged : Damage.toSignature(valid.certificate().signature())) {
      assertRejected(
          "a certificate whose CA signature is empty, truncated, extended or altered",
          accepted,
          admits.apply(valid.with(same -> same.withSignature(damaged))));
    }
    TestKey key = root.key();
    for (TestAlgorithm label :
        List.of(
            TestAlgorithm.P256,
            TestAlgorithm.P384_WITH_SHA384,
            TestAlgorithm.ED25519,
            TestAlgorithm.RSA)) {
      if (!Arrays.equals(label.identifier(), key.algorithm().identifier())) {
        TestKey mislabeled = new TestKey(key.algorithm().labeledAs(label), key.pair());
        assertRejected(
            "a certificate that names another algorithm than the one that its CA signed with",
            accepted,
            admits.apply(valid.with(same -> same.withIssuerKey(mislabeled))));
      }
    }
  }

  @Test
  void sha1SignatureOfACaIsRejected() {
    assumeTrue(algorithm.isFabricEcdsa(), "only Fabric's ECDSA has a variant with SHA-1");
    TestKey withSha1 = new TestKey(TestAlgorithm.P256_WITH_SHA1, org.root().key().pair());
    assertNoMember(
        "a certificate that its CA signed with SHA-1",
        member.with(valid -> valid.withIssuerKey(withSha1)));
    TestCertificate ca = newIntermediate();
    assertNoMemberThrough(
        "a certificate whose intermediate CA is signed with SHA-1", ca, ca.withIssuerKey(withSha1));
  }

  @Test
  void memberWithAnRsaKeyIsRejected() {
    assumeTrue(algorithm.isFabricEcdsa(), "the adapter's members do not use Fabric's ECDSA");
    assertNoMember(
        "a member with an RSA key",
        member.with(valid -> valid.withKey(TestAlgorithm.RSA.newKey())));
  }

  @Test
  void ed25519NeedsTheChannelCapability() {
    if (!algorithm.equals(TestAlgorithm.ED25519)) {
      needs(CryptoFeature.MIXED_ALGORITHMS);
    }
    TestMember edwards =
        algorithm.equals(TestAlgorithm.ED25519)
            ? member
            : new TestMember(
                org.org(), member.certificate().withKey(TestAlgorithm.ED25519.newKey()));
    SignedData signed = edwards.sign(MESSAGE);
    Function<TestChannel, Answers> isMember =
        config ->
            askAfter(config, () -> node.reads(CHANNEL, signed).and(node.counts(CHANNEL, signed)));
    assertRejected(
        "a member with an Ed25519 key in a channel without the capability V3_0",
        isMember.apply(channel),
        isMember.apply(channel.withLevel(ChannelLevel.V1_4_3)));
  }

  @Test
  void ecdsaNeedsNoChannelCapability() {
    assumeTrue(algorithm.isFabricEcdsa(), "the adapter's members do not use Fabric's ECDSA");
    assertAccepted(
        "a member of a channel without the capability V3_0",
        askAfter(
            channel.withLevel(ChannelLevel.V1_4_3),
            () -> node.reads(CHANNEL, member.sign(MESSAGE))));
  }

  // ---- encodings

  @Test
  void identityHasExactlyOneCertificate() {
    Bytes relabeled = PemBlock.encode("PUBLIC KEY", member.certificate().der().toArray());
    assertNotWellFormed("a PEM block that is not of type CERTIFICATE", member.withPem(relabeled));
    assertNotWellFormed(
        "an identity with text after its PEM block",
        member.withPem(Damage.append(member.pem(), Bytes.utf8("text"))));
    assertNotWellFormed(
        "an identity with a second PEM block",
        member.withPem(Damage.append(member.pem(), org.root().pem())));
  }

  /** Anyone can make such a variant, and each variant would have its own PKI-ID. */
  private void assertNotWellFormed(String forgery, TestMember forged) {
    assertRejected(forgery, node.validates(member.identity()), node.validates(forged.identity()));
  }

  @Test
  void unsignedPartsOfACertificateCannotChange() {
    TestCertificate valid = member.certificate();
    assertNotWellFormed(
        "a certificate that is followed by additional bytes",
        member.with(same -> same.withEncoding(Damage.append(valid.der(), Bytes.hex("00")))));
    assertNotWellFormed(
        "a certificate whose CA signature is followed by additional bytes",
        member.with(same -> same.withSignature(Damage.append(valid.signature(), Bytes.hex("00")))));
    assertNotWellFormed(
        "a certificate that names two different signature algorithms",
        member.with(
            same -> same.withUnsignedAlgorithm(TestAlgorithm.P384_WITH_SHA384.identifier())));
    assertNotWellFormed(
        "a certificate with parameters that were added to its signature algorithm",
        member.with(same ->
            same.withUnsignedAlgorithm(
                Asn1.sequence(algorithm.objectIdentifier(), Asn1.integer(1)))));
    List<byte[]> fields = new ArrayList<>(Der.children(valid.der().toArray(), Der.SEQUENCE));
    fields.add(Asn1.integer(1));
    assertNotWellFormed(
        "a certificate with an additional field after its signature",
        member.with(same -> same.withEncoding(Bytes.wrap(Der.constructed(Der.SEQUENCE, fields)))));
  }

  @Test
  void caSignatureMayHaveAHighS() {
    assumeTrue(algorithm.hasLowS(), "the algorithm has no rule for S values");
    assertAccepted(
        "a certificate whose CA signature has a high S value",
        admits(org, member.with(TestCertificate::withOtherS)));
  }

  @Test
  void lastMspIdOfAnIdentityCounts() {
    Bytes secondId = new Protobuf().text(1, local.org().mspId()).encode();
    PeerIdentity forged = new PeerIdentity(Damage.append(member.identity().serialized(), secondId));
    assertRejected(
        "an identity with a second MSP ID, which replaces the first one in protobuf",
        node.validates(member.identity()),
        node.validates(forged));
  }

  // ---- intermediate CAs

  private TestCertificate newIntermediate() {
    needs(CryptoFeature.INTERMEDIATE_CAS);
    return org.root().issueCa("intermediate", algorithm.newKey());
  }

  private TestMember issuedBy(TestCertificate ca) {
    return member.with(same -> same.withIssuer(ca));
  }

  private void assertNoMemberThrough(String forgery, TestCertificate ca, TestCertificate changed) {
    assertNoMember(
        forgery, issuedBy(ca), org.withIntermediates(ca), org.withIntermediates(changed));
  }

  @Test
  void intermediateCaMustBeListed() {
    TestCertificate ca = newIntermediate();
    assertNoMember(
        "a certificate from an intermediate CA that the MSP does not list",
        issuedBy(ca),
        org.withIntermediates(ca),
        org);
  }

  @Test
  void intermediateCaMustBeACaOfTheRoot() {
    TestCertificate ca = newIntermediate();
    assertNoMemberThrough(
        "a certificate from an intermediate CA that the root CA did not sign",
        ca,
        ca.withIssuerKey(algorithm.newKey()));
  }

  @Test
  void rulesForCasApplyThroughoutTheChain() {
    TestCertificate upper = newIntermediate();
    TestCertificate lower = upper.issueCa("lower intermediate", algorithm.newKey());
    TestMember leaf = issuedBy(lower).with(same -> same.withDnsNames("peer.org1.test"));
    TestMsp msp = org.withIntermediates(upper, lower);
    Answers valid = admits(msp, leaf);
    Map<String, UnaryOperator<TestCertificate>> flaws = new LinkedHashMap<>();
    flaws.put("is not a CA", ca -> ca.withCaFlag(false));
    flaws.put(
        "lacks the key usage for signing certificates", ca -> ca.withCertificateSigning(false));
    flaws.put("had expired", ca -> ca.withValidity(CA_START, MEMBER_START.minusSeconds(60)));
    flaws.put("was not valid yet", ca -> ca.withValidity(EARLIER, END));
    flaws.put(
        "has an unknown critical extension",
        ca -> ca.withExtension(UNKNOWN_EXTENSION, true, Asn1.sequence()));
    flaws.put(
        "lacks the extended key usage for servers",
        ca -> ca.withExtendedKeyUsage(CLIENT_AUTHENTICATION));
    flaws.put(
        "has name constraints that it violates",
        ca -> ca.withNameConstraints("org2.test", "lab.org2.test"));
    BiConsumer<String, TestMsp> assertBroken =
        (chain, changed) ->
            assertRejected("a certificate whose " + chain, valid, admits(changed, leaf));
    flaws.forEach((flaw, change) -> {
      assertBroken.accept(
          "intermediate CA " + flaw, org.withIntermediates(upper, change.apply(lower)));
      assertBroken.accept(
          "upper intermediate CA " + flaw, org.withIntermediates(change.apply(upper), lower));
      assertBroken.accept(
          "root CA, above two intermediates, " + flaw, msp.withRoots(change.apply(org.root())));
    });
    assertBroken.accept(
        "chain exceeds an intermediate CA's path length",
        org.withIntermediates(upper.withMaxPathLength(0), lower));
    assertBroken.accept(
        "upper intermediate CA is revoked", msp.withCrls(TestCrl.of(org.root(), upper.serial())));
    assertBroken.accept(
        "intermediate CA is revoked by another one",
        msp.withCrls(TestCrl.of(upper, lower.serial())));
    assertRejected(
        "a certificate from an intermediate CA that has another one below it",
        valid,
        admits(msp, issuedBy(upper)));
  }

  @Test
  void intermediateCaMustSignTheCertificate() {
    TestCertificate ca = newIntermediate();
    assertNoMember(
        "a certificate that names an intermediate CA, but was signed with another key",
        org.withIntermediates(ca),
        issuedBy(ca),
        issuedBy(ca).with(valid -> valid.withIssuerKey(algorithm.newKey())));
  }

  @Test
  void pathLengthIsLimited() {
    TestCertificate ca = newIntermediate();
    TestMsp msp = org.withIntermediates(ca);
    assertNoMember(
        "a certificate whose chain exceeds the root CA's path length",
        issuedBy(ca),
        msp.withRoots(org.root().withMaxPathLength(1)),
        msp.withRoots(org.root().withMaxPathLength(0)));
  }

  @Test
  void caWithIntermediatesIssuesNoIdentities() {
    assertNoMember(
        "a certificate from a CA that has an intermediate CA below it",
        member,
        org,
        org.withIntermediates(org.root().issueCa("intermediate", algorithm.newKey())));
  }

  @Test
  void certificateMustHaveOnlyOneChain() {
    assertNoMember(
        "a certificate with two chains",
        member,
        org,
        org.withRoots(org.root(), org.root().withSerial(1)));
  }

  // ---- revocation

  @Test
  void revokedCertificateIsNoMember() {
    assertNoMember("a revoked certificate", member, org, org.revoking(member));
  }

  @Test
  void everyEntryOfEveryCrlApplies() {
    TestCrl other = TestCrl.of(org.root(), 1L);
    TestCrl valid = TestCrl.of(org.root(), 2L, 3L, 4L);
    TestCrl revoking = TestCrl.of(org.root(), 2L, member.certificate().serial(), 4L);
    assertNoMember(
        "a certificate that is revoked in the middle of the second of three CRLs",
        member,
        org.withCrls(other, valid, other),
        org.withCrls(other, revoking, other));
  }

  @Test
  void datesOfACrlAreIgnored() {
    TestCrl crl = TestCrl.of(org.root(), member.certificate().serial());
    assertNoMember(
        "a certificate that an outdated CRL revokes",
        member,
        org,
        org.withCrls(crl.withDates(MEMBER_START, EARLIER)));
    assertNoMember(
        "a certificate that a CRL with a future date revokes",
        member,
        org,
        org.withCrls(crl.withDates(END.minusSeconds(60), END)));
  }

  @Test
  void crlInAChannelMayBeInDerFormat() {
    Bytes other = TestCrl.of(org.root(), 1L).der();
    Bytes revoking = TestCrl.of(org.root(), member.certificate().serial()).der();
    assertRejected(
        "a certificate that a CRL in DER format revokes",
        trustInChannel(org.withEncodedCrl(other)).apply(member),
        trustInChannel(org.withEncodedCrl(revoking)).apply(member));
  }

  @Test
  void revocationDoesNotDependOnKeyIdentifiers() {
    TestCrl crl = TestCrl.of(org.root(), member.certificate().serial());
    assertNoMember(
        "a certificate that a CRL without an authority key identifier revokes",
        member,
        org,
        org.withCrls(crl.withoutKeyId()));
    assertNoMember(
        "a revoked certificate whose CA has no subject key identifier",
        member,
        org,
        org.withRoots(org.root().withoutExtension(SUBJECT_KEY_ID)).withCrls(crl));
    assertNoMember(
        "a revoked certificate that has no authority key identifier",
        member.with(same -> same.withoutExtension(AUTHORITY_KEY_ID)),
        org,
        org.withCrls(crl));
  }

  @Test
  void revocationAppliesToBothSValues() {
    assumeTrue(algorithm.hasLowS(), "the algorithm has no rule for S values");
    assertNoMember(
        "a revoked certificate with the other S value in its CA signature",
        member.with(TestCertificate::withOtherS),
        org,
        org.revoking(member));
  }

  @Test
  void crlRevokesOnlyTheCertificatesOfItsCa() {
    TestCertificate other = TestCertificate.root("other ca", algorithm.newKey());
    TestMsp msp = org.withRoots(other, org.root());
    long serial = member.certificate().serial();
    assertNoMember(
        "a certificate that its own CA revoked, as opposed to another CA",
        member,
        msp.withCrls(TestCrl.of(other, serial)),
        msp.withCrls(TestCrl.of(org.root(), serial)));
  }

  @Test
  void crlNeedsTheSignatureOfItsCa() {
    TestCrl crl = TestCrl.of(org.root(), member.certificate().serial());
    Function<TestCrl, Answers> revokes =
        list ->
            askAfter(
                channelWith(org.withCrls(list)),
                () ->
                    new Answers()
                        .ask(
                            "the CRL check (validate() refuses the member if the CRL is accepted)",
                            () ->
                                node.crypto().validate(member.identity())
                                    instanceof IdentityVerdict.Refused));
    assertRejected(
        "a CRL that its CA did not sign",
        revokes.apply(crl),
        revokes.apply(crl.withSigner(algorithm.newKey())));
  }

  @Test
  void intermediateCaRevokesAndCanBeRevoked() {
    TestCertificate ca = newIntermediate();
    TestMsp msp = org.withIntermediates(ca);
    assertNoMember(
        "a certificate that an intermediate CA revoked",
        issuedBy(ca),
        msp,
        msp.withCrls(TestCrl.of(ca, member.certificate().serial())));
    assertNoMember(
        "a certificate from a revoked intermediate CA",
        issuedBy(ca),
        msp,
        msp.withCrls(TestCrl.of(org.root(), ca.serial())));
  }

  @Test
  void rejectionStatesWhetherTheIdentityIsRevokedOrForeign() {
    node.join(channelWith(org.revoking(member)));
    assertThat(reasonFor(member)).as("a revoked identity").isEqualTo(Rejection.REVOKED_IDENTITY);
    assertThat(reasonFor(newOrganization("Org9MSP").newMember(Role.PEER)))
        .as("an identity of an unknown organization")
        .isEqualTo(Rejection.FOREIGN_IDENTITY);
  }

  private @Nullable Rejection reasonFor(TestMember identity) {
    return node.crypto().validate(identity.identity()) instanceof IdentityVerdict.Refused refused
        ? refused.reason()
        : null;
  }
}
