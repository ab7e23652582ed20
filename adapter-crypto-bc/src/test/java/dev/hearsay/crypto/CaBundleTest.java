// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.pki.DraftCertificate;
import dev.hearsay.wire.der.PemBlock;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The verdicts of a node with a CA bundle, compared with those of the JDK's PKIX validator. */
final class CaBundleTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  /** The intended differences from PKIX. */
  enum Difference {
    NONE,
    /** As in Fabric, a peer whose clock is ahead may present a certificate from the future. */
    FUTURE_LEAF,
    /**
     * As in Fabric, a trust anchor's dates and constraints count. PKIX uses only its name and key.
     */
    ANCHOR_IS_CHECKED,
    /** As in Fabric, a member is neither a CA nor a trust anchor, and may act as a TLS server. */
    NOT_A_MEMBER
  }

  /** The verifying node has the leaf's intermediates in its own certificate file. */
  record Row(
      String name,
      boolean isAccepted,
      Difference difference,
      DraftCertificate leaf,
      List<DraftCertificate> bundle) {
    Row unlikePkix(Difference reason) {
      return new Row(name, isAccepted, reason, leaf, bundle);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @TempDir private Path directory;
  private Instant now = NOW;

  private static Row accepts(String name, DraftCertificate leaf, DraftCertificate... bundle) {
    return new Row(name, true, Difference.NONE, leaf, List.of(bundle));
  }

  private static Row refuses(String name, DraftCertificate leaf, DraftCertificate... bundle) {
    return new Row(name, false, Difference.NONE, leaf, List.of(bundle));
  }

  private static DraftCertificate root() {
    return DraftCertificate.root("root", NOW);
  }

  static Stream<Row> chains() {
    var root = root();
    var leaf = root.leaf("leaf");
    var middle = root.intermediate("middle");
    var ended = root.intermediate("ended").days(-50, -20);
    var old = root().version1();
    var shallow = root().with(Extension.basicConstraints, new BasicConstraints(0));
    return Stream.of(
        accepts("direct", leaf, root),
        accepts(
            "three intermediates", middle.intermediate("b").intermediate("c").leaf("leaf"), root),
        accepts("intermediate as anchor", middle.leaf("leaf"), middle),
        accepts("renewed root", leaf, root.renewed(-2, 90)),
        accepts("old and renewed root", leaf, root.renewed(-90, -20), root.renewed(-2, 90)),
        accepts("renewed root above an intermediate", middle.leaf("leaf"), root.renewed(-2, 90)),
        accepts("renewed intermediate", ended.leaf("leaf"), root, ended.renewed(-2, 90)),
        accepts("leaf next to its CA", leaf, leaf, root),
        accepts("two CAs with one name", leaf, root(), root),
        refuses("another CA", leaf, DraftCertificate.root("other", NOW)),
        refuses("CA with the same name", leaf, root()),
        refuses("young CA with the same name", leaf, root().days(-2, 90)),
        refuses("leaf as issuer", leaf.leaf("child"), root),
        refuses("young leaf as issuer", root.leaf("young").days(-2, 90).leaf("child"), root),
        refuses("expired leaf", root.leaf("leaf").days(-10, -1), root),
        refuses(
            "expired leaf of a renewed root",
            root.leaf("leaf").days(-10, -1),
            root.renewed(-2, 90)),
        refuses("intermediate expired before the leaf", ended.leaf("leaf"), root),
        refuses("intermediate valid only in between", middle.renewed(-5, -2).leaf("leaf"), root),
        refuses("future intermediate", middle.renewed(2, 90).leaf("leaf"), root),
        refuses("intermediate expired since", middle.renewed(-50, -2).leaf("leaf"), root),
        refuses("root expired since", leaf, root.renewed(-50, -2))
            .unlikePkix(Difference.ANCHOR_IS_CHECKED),
        accepts("future leaf", root.leaf("leaf").days(1, 80), root)
            .unlikePkix(Difference.FUTURE_LEAF),
        refuses("future root", leaf, root.renewed(2, 90)).unlikePkix(Difference.ANCHOR_IS_CHECKED),
        refuses("renewed root expired", leaf, root.renewed(-5, -2))
            .unlikePkix(Difference.ANCHOR_IS_CHECKED),
        refuses("version 1 root", old.leaf("leaf"), old).unlikePkix(Difference.ANCHOR_IS_CHECKED),
        refuses("root's path length", shallow.intermediate("middle").leaf("leaf"), shallow)
            .unlikePkix(Difference.ANCHOR_IS_CHECKED),
        refuses("CA as member", middle, root).unlikePkix(Difference.NOT_A_MEMBER),
        refuses("leaf as its own anchor", leaf, leaf).unlikePkix(Difference.NOT_A_MEMBER),
        refuses(
                "client certificate",
                root.leaf("leaf").onlyFor(KeyPurposeId.id_kp_clientAuth),
                root)
            .unlikePkix(Difference.NOT_A_MEMBER));
  }

  /** Each constraint applies both to a CA that is older than the leaf, and to a younger one. */
  static Stream<Row> constraints() {
    var root = root();
    GeneralSubtree[] shop = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, "shop.test"))};
    return Stream.of(-50, -2)
        .flatMap(first -> {
          Supplier<DraftCertificate> ca = () -> root.intermediate("middle").days(first, 90);
          var named = ca.get().with(Extension.nameConstraints, new NameConstraints(shop, null));
          var shallow = ca.get().with(Extension.basicConstraints, new BasicConstraints(0));
          var signer = ca.get().with(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature));
          var unknown = ca.get().with(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE);
          return Stream.of(
              accepts("permitted name", named.leaf("a.shop.test").host("a.shop.test"), root),
              refuses("forbidden name", named.leaf("a.bank.test").host("a.bank.test"), root),
              accepts("path length met", shallow.leaf("leaf"), root),
              refuses("path length exceeded", shallow.intermediate("low").leaf("leaf"), root),
              refuses("no keyCertSign", signer.leaf("leaf"), root),
              refuses("unknown critical extension", unknown.leaf("leaf"), root));
        });
  }

  @ParameterizedTest
  @MethodSource({"chains", "constraints"})
  void verdictDiffersFromPkixOnlyOnPurpose(Row row) throws GeneralSecurityException {
    List<DraftCertificate> chain = row.leaf().chain();
    BcCrypto node = node(chain.subList(1, chain.size()), row.bundle());

    assertThat(isMember(row.leaf(), node)).isEqualTo(row.isAccepted());
    assertThat(isValidForPkix(row) == row.isAccepted())
        .as("PKIX agrees")
        .isEqualTo(row.difference() == Difference.NONE);
  }

  @Test
  void youngRootInTheCertificateFileIsNoAnchor() throws GeneralSecurityException {
    var root = root().days(-2, 90);

    assertThat(isMember(root.leaf("leaf"), node(List.of(root), List.of()))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"-2, false", "-50, false", "-50, true"})
  void memberExpiresWithItsLastChain(int firstDay, boolean isRenewed)
      throws GeneralSecurityException {
    var root = root().days(firstDay, 5);
    var leaf = root.leaf("leaf");
    BcCrypto node =
        node(List.of(), isRenewed ? List.of(root, root.renewed(-1, 900)) : List.of(root));
    ValidatedIdentity member =
        ((IdentityVerdict.Valid) node.service().validate(identityOf(leaf))).identity();

    now = NOW.plus(Duration.ofDays(5)).plusSeconds(1);

    assertThat(isMember(leaf, node)).isEqualTo(isRenewed);
    assertThat(member.isExpiredAt(now))
        .as("whether the node drops the member")
        .isEqualTo(!isRenewed);
  }

  private BcCrypto node(List<DraftCertificate> intermediates, List<DraftCertificate> bundle) {
    var ca = DraftCertificate.root("own CA", NOW);
    var own = ca.leaf("own");
    return BcCrypto.fromPem(
        "shop", write(own, intermediates), own.writeKey(directory), write(ca, bundle), () -> now);
  }

  private Path write(DraftCertificate first, List<DraftCertificate> rest) {
    return DraftCertificate.write(
        directory, Stream.concat(Stream.of(first), rest.stream()).toList());
  }

  private static PeerIdentity identityOf(DraftCertificate leaf) throws GeneralSecurityException {
    Bytes pem = PemBlock.encode(PemBlock.CERTIFICATE, leaf.certificate().getEncoded());
    return ParsedIdentity.of(new OrgId("shop"), pem).identity();
  }

  private boolean isMember(DraftCertificate leaf, BcCrypto node) throws GeneralSecurityException {
    return node.service().validate(identityOf(leaf)) instanceof IdentityVerdict.Valid valid
        && !valid.identity().isExpiredAt(now);
  }

  private static boolean isValidForPkix(Row row) throws GeneralSecurityException {
    X509CertSelector target = new X509CertSelector();
    target.setCertificate(row.leaf().certificate());
    Set<TrustAnchor> anchors =
        row.bundle().stream()
            .map(ca -> new TrustAnchor(ca.certificate(), null))
            .collect(Collectors.toSet());
    var chain = row.leaf().chain().stream().map(DraftCertificate::certificate).toList();
    PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(NOW));
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
    try {
      CertPathBuilder.getInstance("PKIX").build(parameters);
      return true;
    } catch (CertPathBuilderException noPath) {
      return false;
    }
  }
}
