// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfigCodec;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.crypto.x509.ChainVerifier;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A CA's {@code directoryName} constraints apply to the subjects of the certificates below it. */
final class SubjectConstraintsTest {
  private static final TestOrg ORG = new TestOrg("shop");
  private static final OrgId SHOP = ORG.org();

  /** A certificate with its key and its issuer, which is null for a root. */
  private record Issued(
      Certificate certificate, X500Name name, KeyPair keys, @Nullable Issued issuer) {

    Issued ca(String subject, Extension... more) {
      return issue(this, new X500Name(subject), ORG.keys(), /* isCa= */ true, more);
    }

    Issued leaf(String subject) {
      X500Name parsed =
          subject.isEmpty() ? X500Name.getInstance(new DERSequence()) : new X500Name(subject);
      return issue(this, parsed, ORG.keys(), /* isCa= */ false);
    }

    /** Returns the CAs above this certificate, starting with the root. */
    List<Certificate> authorities() {
      return issuer == null
          ? List.of()
          : Stream.concat(issuer.authorities().stream(), Stream.of(issuer.certificate())).toList();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true,  O=Shop,  true,  true",
    "true,  O=Other, false, false",
    "false, O=Shop,  true,  true",
    "false, O=Other, false, true"
  })
  void constraintBindsAnMspOnlyIfItIsCritical(
      boolean isCritical, String subject, boolean inBundle, boolean inMsp) {
    for (NameConstraints rule : List.of(permitting("O=Shop"), excluding("O=Other"))) {
      Extension limit = extension(isCritical, rule);
      for (Issued issuer :
          List.of(
              root(limit),
              root(limit).ca("O=Shop,CN=a low CA"),
              root().ca("CN=a middle CA", limit),
              root().ca("CN=a middle CA", limit).ca("O=Shop,CN=a low CA"))) {
        assertVerdicts(issuer.leaf(subject + ",CN=a peer"), inBundle, inMsp);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          O=Shop           | O=Shop                        | true
          O=Shop           | O=Shop,OU=a,OU=b              | true
          O=Shop           | O=sHOP                        | true
          O=Straße         | O=STRASSE                     | true
          O=Shop           | O=Ｓｈｏｐ                     | true
          O=Shop           | O=#0c065368c2ad6f70           | true
          O=A B            | O=#0c06204120204220           | true
          O=Shop           | O=#130453686f70               | true
          O=Shop           | O=#140453686f70               | true
          O=Shop           | O=#1e0800530068006f0070       | true
          O=S              | O=#1c0400000053               | true
          O=Shop+OU=a+L=bb | L=BB+OU=A+O=Shop              | true
          O=Shop           | O=Shopping                    | false
          O=A B            | O=AB                          | false
          O=Shop           | OU=Shop                       | false
          O=Shop           | O=Other,O=Shop                | false
          O=Shop           | O=Shop+OU=a                   | false
          O=Shop,OU=a      | O=Shop                        | false
          O=Shop,OU=a      | OU=a,O=Shop                   | false
          O=Shop,OU=a      | O=Shop,L=b,OU=a               | false
          O=#020101        | O=#020102                     | false
          """)
  void subtreeHoldsTheNamesThatStartWithItsRdns(String base, String subject, boolean isWithin) {
    assertVerdict(root(critical(permitting(base))).leaf(subject), isWithin);
    assertVerdict(root(critical(excluding(base))).leaf(subject), !isWithin);
  }

  @Test
  void onePermittedSubtreeIsEnoughUnlessAnExcludedOneMatches() {
    Issued root =
        root(critical(new NameConstraints(subtrees("O=A", "O=B"), subtrees("O=B,OU=lab"))));

    assertVerdict(root.leaf("O=B,OU=sales"), true);
    assertVerdict(root.leaf("O=B,OU=lab"), false);
  }

  @Test
  void intermediateCannotWidenTheConstraintOfItsIssuer() {
    Issued middle =
        root(critical(permitting("O=A"))).ca("O=A,CN=a CA", critical(permitting("O=A,L=x", "O=B")));

    assertVerdict(middle.leaf("O=A,L=x"), true);
    assertVerdict(middle.leaf("O=A,L=y"), false);
    assertVerdict(middle.leaf("O=B"), false);
  }

  @Test
  void forbiddenIntermediateInvalidatesItsCertificatesButNotTheConfiguration() {
    Issued root = root(critical(permitting("O=Shop")));
    Issued forbidden = root.ca("O=Other,CN=other CA");
    Issued admin = forbidden.leaf("O=Shop,CN=an admin");
    Issued allowed = root.ca("O=Shop,CN=a CA");
    Issued peer = allowed.leaf("O=Shop,CN=a peer");
    List<Certificate> cas =
        List.of(root.certificate(), forbidden.certificate(), allowed.certificate());

    Msp msp = Msp.of(configuration(cas, admin), Providers.AUTO);

    assertThat(msp.validate(identity(peer))).isInstanceOf(MspValidation.Valid.class);
    assertThat(msp.validate(identity(admin)))
        .isInstanceOfSatisfying(
            MspValidation.Rejected.class,
            rejected -> assertThat(rejected.detail()).contains("name constraints", "'other CA'"));
    assertVerdict(admin, false);
  }

  @Test
  void emptySubjectsAndSelfIssuedCasAreExempt() {
    for (NameConstraints rule : List.of(permitting("O=Shop"), excluding("CN=the root"))) {
      Issued root = root(critical(rule));

      assertVerdict(root.leaf(""), true);
      assertVerdict(root.ca("CN=the root").leaf("O=Shop"), true);
      assertVerdict(root.leaf("CN=the root"), false);
    }
  }

  @Test
  void constraintOnHostNamesDoesNotLimitSubjects() {
    GeneralSubtree[] hosts = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, "a.test"))};

    assertVerdict(root(critical(new NameConstraints(hosts, null))).leaf("O=Other"), true);
  }

  @Test
  void subtreeCanLimitTheDepth() {
    GeneralName shop = new GeneralName(new X500Name("O=Shop"));
    GeneralSubtree[] children = {new GeneralSubtree(shop, BigInteger.ONE, BigInteger.ONE)};
    Issued root = root(critical(new NameConstraints(children, null)));

    assertVerdict(root.leaf("O=Shop"), false);
    assertVerdict(root.leaf("O=Shop,L=a"), true);
    assertVerdict(root.leaf("O=Shop,L=a,L=b"), false);
  }

  @Test
  void bundleAcceptsAnyChainThatAllowsTheSubject() {
    Issued limited = root(critical(permitting("O=Shop")));
    Issued renewed = issue(null, limited.name(), limited.keys(), /* isCa= */ true);
    Certificate leaf = limited.leaf("O=Other").certificate();

    assertThat(
            bundle(List.of(limited.certificate(), renewed.certificate()), List.of()).verify(leaf))
        .isEqualTo(new ChainVerifier.Valid(List.of(leaf, renewed.certificate())));
  }

  @Test
  void namesThatCannotBeComparedAreForbidden() {
    X500Name malformed = X500Name.getInstance(new DERSequence(new DERSet(new ASN1Integer(1))));
    GeneralSubtree[] unreadable = {new GeneralSubtree(new GeneralName(malformed))};
    Issued root = root(critical(excluding("O=Other")));

    assertVerdict(root(critical(new NameConstraints(null, unreadable))).leaf("O=Shop"), false);
    assertVerdict(root.leaf("O=#0c01ff"), false);
    assertVerdict(root.leaf("O=a" + "\u0301\u0316".repeat(1_000)), false);
    assertVerdict(root(critical(excluding("O=" + "a".repeat(2_000)))).leaf("O=Shop"), false);
  }

  @Test
  void hundredsOfSubtreesAllApply() {
    String[] names = IntStream.range(0, 200).mapToObj(i -> "O=" + i).toArray(String[]::new);
    Issued root = root(critical(excluding(names)));
    String units = String.join("", Collections.nCopies(200, ",L=a"));

    assertVerdict(root.leaf("O=199" + units), false);
    assertVerdict(root.leaf("O=200" + units), true);
  }

  private static void assertVerdict(Issued leaf, boolean isAccepted) {
    assertVerdicts(leaf, isAccepted, isAccepted);
  }

  /** The leaf is also the MSP's administrator, which must never invalidate the configuration. */
  private static void assertVerdicts(Issued leaf, boolean inBundle, boolean inMsp) {
    List<Certificate> cas = leaf.authorities();
    MspConfiguration configuration = configuration(cas, leaf);
    var organization =
        new ChannelConfig.Organization(
            SHOP, MspConfigCodec.encode(configuration), List.of(), List.of());
    var config = new ChannelConfig(ChannelId.of("ch"), 1, List.of(organization), List.of());
    MspManager channel = ChannelMspManager.of(config, new MspPool(Providers.AUTO), 1).msps();

    assertThat(bundle(cas.subList(0, 1), cas.subList(1, cas.size())).verify(leaf.certificate()))
        .as("CA bundle")
        .isInstanceOf(inBundle ? ChainVerifier.Valid.class : ChainVerifier.Invalid.class);
    assertThat(Msp.of(configuration, Providers.AUTO).validate(identity(leaf)))
        .as("MSP directory")
        .isInstanceOf(inMsp ? MspValidation.Valid.class : MspValidation.Rejected.class);
    assertThat(channel.member(identity(leaf)).isPresent()).as("member").isEqualTo(inMsp);
    assertThat(channel.signer(identity(leaf)).isPresent()).as("signer").isEqualTo(inMsp);
  }

  private static ChainVerifier bundle(List<Certificate> roots, List<Certificate> intermediates) {
    return new ChainVerifier(roots, intermediates, new CertificateSignatureVerifier(Providers.AUTO))
        .forBundle(() -> TestOrg.BEGIN.plusSeconds(60));
  }

  private static MspConfiguration configuration(List<Certificate> cas, Issued admin) {
    return new MspConfiguration(
        SHOP.mspId(),
        new Authorities(
            TestOrg.parts("root", cas.subList(0, 1)),
            TestOrg.parts("intermediate", cas.subList(1, cas.size()))),
        new Authorities(List.of(), List.of()),
        TestOrg.parts("admin", List.of(admin.certificate())),
        List.of(),
        MspConfiguration.Units.NONE,
        MspConfiguration.Hashes.DEFAULT);
  }

  private static ParsedIdentity identity(Issued leaf) {
    return ORG.identity(leaf.certificate());
  }

  private static NameConstraints permitting(String... bases) {
    return new NameConstraints(subtrees(bases), null);
  }

  private static NameConstraints excluding(String... bases) {
    return new NameConstraints(null, subtrees(bases));
  }

  private static GeneralSubtree[] subtrees(String... bases) {
    return Stream.of(bases)
        .map(base -> new GeneralSubtree(new GeneralName(new X500Name(base))))
        .toArray(GeneralSubtree[]::new);
  }

  private static Extension critical(NameConstraints constraints) {
    return extension(/* isCritical= */ true, constraints);
  }

  private static Extension extension(boolean isCritical, NameConstraints constraints) {
    try {
      return Extension.create(Extension.nameConstraints, isCritical, constraints);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Issued root(Extension... more) {
    return issue(null, new X500Name("CN=the root"), ORG.keys(), /* isCa= */ true, more);
  }

  private static Issued issue(
      @Nullable Issued issuer, X500Name name, KeyPair keys, boolean isCa, Extension... more) {
    try {
      var builder =
          new JcaX509v3CertificateBuilder(
                  issuer == null ? name : issuer.name(),
                  BigInteger.ONE,
                  Date.from(TestOrg.BEGIN),
                  Date.from(TestOrg.END),
                  name,
                  keys.getPublic())
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
              .addExtension(
                  Extension.subjectKeyIdentifier,
                  false,
                  new SubjectKeyIdentifier(keys.getPublic().getEncoded()));
      for (Extension extension : more) {
        builder.addExtension(extension);
      }
      var signer =
          new JcaContentSignerBuilder("SHA256withECDSA")
              .build((issuer == null ? keys : issuer.keys()).getPrivate());
      Bytes encoded = Bytes.wrap(builder.build(signer).getEncoded());
      return new Issued(Certificate.parse(encoded).orElseThrow(), name, keys, issuer);
    } catch (IOException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a test certificate", e);
    }
  }
}
