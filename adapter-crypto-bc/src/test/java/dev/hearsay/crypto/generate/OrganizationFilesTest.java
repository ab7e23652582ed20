// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.PemBlock;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Date;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fabric rejects a genesis block that contains any of the files that these tests refuse. */
final class OrganizationFilesTest {
  private static final String ROOT = "msp/cacerts/ca.pem";
  private static final String INTERMEDIATE = "msp/intermediatecerts/ca.pem";
  private static final String SERVER = "orderers/o/tls/server.crt";

  @TempDir private Path folder;
  private final TestOrg org = new TestOrg("Org1MSP");

  @BeforeEach
  void writeOrganization() {
    write(ROOT, org.root().certificate());
    write("msp/tlscacerts/ca.pem", org.root().certificate());
    write(
        "msp/config.yaml",
        Bytes.utf8(
            "NodeOUs: {Enable: true, AdminOUIdentifier: {OrganizationalUnitIdentifier: admin}}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void onlyTheCertificateOfAnOrdererEntersTheChannel(String charset) {
    Certificate server = server(org.root());
    Bytes key = PemBlock.encode("PRIVATE KEY", org.keys().getPrivate().getEncoded());
    String text = key.toUtf8() + server.pem().toUtf8();
    write(SERVER, Bytes.wrap(text.getBytes(Charset.forName(charset))));

    assertThat(files().ordering(List.of()).nodes().getFirst().tlsCertificate())
        .isEqualTo(server.pem());
  }

  @Test
  void ordererNeedsAChainToATlsCa() {
    CertificateAuthority issuer = org.intermediate(org.root(), "tls");
    write(SERVER, server(issuer));
    Runnable verify = () -> OrganizationFiles.verifyOrderers(List.of(files()), Providers.AUTO);
    assertRefused(verify::run, SERVER, "has no valid chain");

    write("msp/tlsintermediatecerts/ca.pem", issuer.certificate());
    verify.run();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Org_1", "Org 1", ".."})
  void mspIdMustBeAValidGroupName(String mspId) {
    OrganizationFiles files = new OrganizationFiles(mspId, folder);

    assertRefused(() -> files.verify(ChannelLevel.V3_0, Providers.AUTO), "", "'" + mspId + "'");
  }

  @Test
  void mspIdFileWithAByteOrderMarkIsRefused() {
    write("mspid", Bytes.utf8("\ufeffOrg1MSP\n"));

    assertRefused(() -> OrganizationFiles.at(folder), "mspid", "byte-order mark");
  }

  @Test
  void intermediateCaIsRefusedAsARoot() {
    write(ROOT, org.intermediate(org.root(), "sub").certificate());

    assertRefused(this::verify, ROOT, "no valid self-signature");
  }

  @Test
  void rootMustBeAllowedToSignCertificates() {
    KeyUsage usage = new KeyUsage(KeyUsage.digitalSignature);
    write(ROOT, root(CertificateRequest.critical(Extension.keyUsage, usage)));

    assertRefused(this::verify, ROOT, "lacks keyCertSign");
  }

  @Test
  void criticalKeyIdentifierIsRefused() {
    SubjectKeyIdentifier id = new SubjectKeyIdentifier(new byte[20]);
    write(ROOT, root(CertificateRequest.critical(Extension.subjectKeyIdentifier, id)));

    assertRefused(this::verify, ROOT, "marked as critical");
  }

  @Test
  void administratorOfACaWithIntermediatesIsRefusedButARevokedOneIsNot() {
    Certificate admin = org.root().issue(org.member("admin", Role.ADMIN));
    write("msp/admincerts/a.pem", admin);
    write("msp/crls/a.pem", org.root().revocationList(List.of(admin.serial()), TestOrg.BEGIN));
    verify();

    write(INTERMEDIATE, org.intermediate(org.root(), "sub").certificate());
    assertRefused(this::verify, "msp/admincerts/a.pem", "has intermediate CAs below it");
  }

  @Test
  void pssSaltMustBeAsLongAsTheHash() throws Exception {
    KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    write(ROOT, signedWithPss("ca", rsa, rsa, 20));
    write(INTERMEDIATE, signedWithPss("sub", org.keys(), rsa, 32));
    verify();

    write(INTERMEDIATE, signedWithPss("sub", org.keys(), rsa, 20));
    assertRefused(this::verify, INTERMEDIATE, "RSA-PSS");
  }

  @Test
  void intermediateCaWithAnEd25519KeyRequiresV3() {
    KeyPair keys = new TestOrg("Org1MSP", KeyAlgorithm.ED25519).keys();
    write(INTERMEDIATE, org.root().issue(TestOrg.authority("sub", keys)));

    assertThat(files().requiredLevel()).isEqualTo(ChannelLevel.V3_0);
  }

  private static Certificate signedWithPss(String name, KeyPair keys, KeyPair ca, int saltBytes)
      throws Exception {
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
            new X500Name("CN=ca"),
            BigInteger.ONE,
            Date.from(TestOrg.BEGIN),
            Date.from(TestOrg.END),
            new X500Name("CN=" + name),
            KeyPairs.publicKey(keys));
    for (Extension extension : TestOrg.authority(name, keys).extensions()) {
      builder.addExtension(extension);
    }
    var pss = new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, saltBytes, 1);
    ContentSigner signer =
        new JcaContentSignerBuilder("RSAPSS", pss)
            .setProvider(Providers.AUTO.bouncyCastle())
            .build(ca.getPrivate());
    return Certificate.parse(Bytes.wrap(builder.build(signer).getEncoded())).orElseThrow();
  }

  private Certificate root(Extension extension) {
    KeyPair keys = org.keys();
    var owner =
        new CertificateAuthority.Owner("o", Providers.AUTO.bouncyCastle(), new SecureRandom());
    CertificateRequest request = TestOrg.authority("ca", keys).with(extension);
    return CertificateAuthority.root(owner, request, keys, KeyAlgorithm.P256).certificate();
  }

  private Certificate server(CertificateAuthority issuer) {
    return issuer.issue(
        CertificateRequest.tls(
            "o", List.of("o"), KeyPairs.publicKey(org.keys()), TestOrg.BEGIN, TestOrg.END));
  }

  private OrganizationFiles files() {
    return new OrganizationFiles("Org1MSP", folder);
  }

  private void verify() {
    files().verify(ChannelLevel.V3_0, Providers.AUTO);
  }

  private void write(String file, Certificate certificate) {
    write(file, certificate.pem());
  }

  private void write(String file, Bytes content) {
    TestNetworks.write(folder.resolve(file), content);
  }

  private void assertRefused(ThrowingCallable action, String file, String reason) {
    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(action)
        .withMessageStartingWith(folder.resolve(file) + ": ")
        .withMessageContaining(reason);
  }
}
