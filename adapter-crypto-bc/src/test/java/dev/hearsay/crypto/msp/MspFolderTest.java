// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.msp.MspConfiguration.Unit;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.crypto.signature.Curve;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each error in a folder is reported in one line: the file, the reason, and how to correct it. */
final class MspFolderTest {

  private static final Instant NOW = TestNetworks.NOW;
  private static final byte[] KEY = {1, 2, 3};

  private final Path temporary;
  private final Organization organization;
  private final Path msp;

  MspFolderTest(@TempDir Path temporary) {
    this.temporary = temporary;
    this.organization =
        TestNetworks.organization(temporary.resolve("network")).peerOrganizations().getFirst();
    this.msp = organization.nodes().getFirst().mspFolder();
  }

  @Test
  void generatedFolderContainsAValidMember() {
    SigningIdentity self = open(NOW);
    assertThat(self.identity().org().mspId()).isEqualTo("Org1MSP");
    ParsedIdentity identity = ParsedIdentity.parse(self.identity().identity()).orElseThrow();
    assertThat(identity.pkiId(HashFunction.SHA256)).isEqualTo(self.identity().pkiId());
    assertThat(identity.idBytes().toUtf8()).isEqualTo(TestNetworks.read(certificateFile()));
  }

  @Test
  void certificateOfTheIdentityHasLowS() {
    Certificate low = certificate();
    var signature = signatureOf(low);
    var high = new EcdsaSignature(signature.r(), Curve.P256.order().subtract(signature.s()));
    TestNetworks.write(certificateFile(), low.withSignature(high.encode()).orElseThrow().pem());
    ParsedIdentity identity = ParsedIdentity.parse(open(NOW).identity().identity()).orElseThrow();
    assertThat(identity.idBytes()).isEqualTo(low.pem());
  }

  private static EcdsaSignature signatureOf(Certificate certificate) {
    var parts = Der.children(certificate.encoded().toArray(), Der.SEQUENCE);
    byte[] bits = Der.content(parts.get(2), Der.BIT_STRING).orElseThrow();
    return EcdsaSignature.parse(Bytes.wrap(bits, 1, bits.length - 1)).orElseThrow();
  }

  @Test
  void identityDoesNotDependOnTheFormatOfTheCertificateFile() {
    Certificate plain = certificate();
    TestNetworks.write(
        certificateFile(),
        Bytes.utf8("a comment\n" + plain.pem().toUtf8().replace("\n", "\r\n") + "\n\n"));
    ParsedIdentity identity = ParsedIdentity.parse(open(NOW).identity().identity()).orElseThrow();
    assertThat(identity.idBytes()).isEqualTo(plain.pem());
  }

  @Test
  void missingFolderIsReported() {
    Path nowhere = temporary.resolve("nowhere");
    assertReported(() -> MspFolder.member(nowhere, "Org1MSP"), nowhere, "no such directory");
  }

  @ParameterizedTest
  @CsvSource({"cacerts, ca.org1-cert.pem", "signcerts, peer0.org1-cert.pem", "keystore, priv_sk"})
  void missingFileIsReportedWithItsFolder(String folder, String file) {
    TestNetworks.delete(msp.resolve(folder).resolve(file));
    assertReported(folder, "the directory is empty or does not exist");
  }

  @ParameterizedTest
  @CsvSource({
    "cacerts/ca.org1-cert.pem, contains no valid certificate",
    "signcerts/peer0.org1-cert.pem, contains no valid certificate",
    "keystore/priv_sk, contains no valid PEM block",
    "crls/list.pem, contains no valid revocation list"
  })
  void fileWithoutPemIsReportedWhereOneIsNeeded(String file, String reason) {
    TestNetworks.write(msp.resolve(file), Bytes.utf8("this is not PEM\n"));
    assertReported(file, reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cacerts",
        "signcerts",
        "keystore",
        "admincerts",
        "intermediatecerts",
        "tlscacerts",
        "tlsintermediatecerts",
        "crls"
      })
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void filesWithoutPemAreSkippedBesideTheRightOnes(String name) throws IOException {
    MspFolder clean = MspFolder.member(msp, "Org1MSP");
    Path directory = msp.resolve(name);
    TestNetworks.write(directory.resolve(".gitkeep"), Bytes.EMPTY);
    TestNetworks.write(directory.resolve(".DS_Store"), Bytes.utf8("\0\0\0\1Bud1"));
    TestNetworks.write(directory.resolve("README"), Bytes.utf8("These are the files\n"));
    TestNetworks.write(directory.resolve("A.pem"), Bytes.EMPTY);
    Files.createSymbolicLink(directory.resolve("LINK"), temporary.resolve("nowhere"));

    MspFolder read = MspFolder.member(msp, "Org1MSP");

    assertThat(read.configuration()).isEqualTo(clean.configuration());
    assertThat(read.certificate()).isEqualTo(clean.certificate());
    assertThat(read.keys()).isEqualTo(clean.keys());
    assertThat(open(NOW)).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {".DS_Store", "._priv_sk", "Thumbs.db", "desktop.ini"})
  void filesOfFileManagersAreNotRead(String name) {
    TestNetworks.delete(msp.resolve("keystore/priv_sk"));
    write("keystore/" + name, "view settings");
    assertReported("keystore", "the directory is empty");
  }

  @Test
  void allFilesAreNamedWhereNoneCanBeUsed() {
    write("keystore/priv_sk", PemBlock.encode("ENCRYPTED PRIVATE KEY", KEY));
    write("keystore/README", "the key of peer0\n");
    assertReported(
        "keystore", "README contains no valid PEM block, priv_sk contains an encrypted key");
  }

  @ParameterizedTest
  @CsvSource({
    "list.pem, revocations",
    "LIST.CRL, revocations",
    "crl, revocations",
    "revoked, '-----BEGIN X509 CRL-----\nMIIB'",
    "revoked, 0\u0082"
  })
  void fileThatMayBeADamagedRevocationListIsReported(String name, String content) {
    TestNetworks.write(msp.resolve("crls").resolve(name), Bytes.utf8(content));
    assertReported(msp.resolve("crls").resolve(name), "contains no valid revocation list");
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void linkToAMissingRevocationListIsReported() throws IOException {
    Path link = msp.resolve("crls/list.pem");
    write("crls/README", "Revocation lists\n");
    Files.createSymbolicLink(link, temporary.resolve("nowhere"));
    assertReported(link, "no such file");
  }

  @Test
  void tlsIntermediatesCountOnlyBesideRoots() {
    write("tlsintermediatecerts/middle.pem", certificate().pem());
    TestNetworks.delete(msp.resolve("tlscacerts/tlsca.org1-cert.pem"));
    assertThat(MspFolder.organization(msp, "Org1MSP").tlsAuthorities().intermediates()).isEmpty();
  }

  @Test
  void keyOfAnotherCertificateIsReported() {
    Path other = organization.nodes().getLast().mspFolder().resolve("keystore/priv_sk");
    Path file = msp.resolve("keystore/priv_sk");
    TestNetworks.write(file, Bytes.utf8(TestNetworks.read(other)));
    assertReported(file, "no key in this directory matches the certificate 'peer0.org1'");
    write("keystore/another_sk", TestNetworks.read(other));
    assertReported("keystore", "no key in this directory matches");
  }

  @Test
  void matchingKeyIsFoundAmongOthers() {
    Path other = organization.nodes().getLast().mspFolder().resolve("keystore/priv_sk");
    write("keystore/another_sk", TestNetworks.read(other));
    assertThat(open(NOW).key()).isNotNull();
  }

  @Test
  void keyInAnotherFolderIsFound() throws IOException {
    Path keystore = temporary.resolve("keys");
    Files.move(msp.resolve("keystore"), keystore);
    MspFolder folder = MspFolder.member(msp, "Org1MSP", keystore);
    Msp own = Msp.of(folder.configuration(), Providers.AUTO);
    assertThat(SigningIdentity.of(folder, own, Providers.AUTO, NOW).key()).isNotNull();
  }

  @Test
  void keyInTheMspFolderIsFoundIfTheOtherFolderHasNone() {
    MspFolder folder = MspFolder.member(msp, "Org1MSP", temporary.resolve("nowhere"));
    Msp own = Msp.of(folder.configuration(), Providers.AUTO);
    assertThat(SigningIdentity.of(folder, own, Providers.AUTO, NOW).key()).isNotNull();
  }

  @Test
  void byteOrderMarkBeforeCertificateIsReported() {
    Path file = msp.resolve("cacerts/ca.org1-cert.pem");
    TestNetworks.write(file, Bytes.utf8("\uFEFF" + TestNetworks.read(file)));
    assertReported(file, "begins with a byte-order mark");
  }

  @Test
  void byteOrderMarkBeforeRevocationListIsReported() {
    Path file = msp.resolve("crls/list.pem");
    TestNetworks.write(file, Bytes.utf8("\uFEFF" + ca().revocationList(List.of(), NOW).toUtf8()));
    assertReported(file, "begins with a byte-order mark");
  }

  @Test
  void revocationListInUtf16IsReportedWhateverItsName() {
    Path file = msp.resolve("crls/revoked");
    String list = "\uFEFF" + ca().revocationList(List.of(), NOW).toUtf8();
    TestNetworks.write(file, Bytes.wrap(list.getBytes(StandardCharsets.UTF_16LE)));
    assertReported(file, "begins with a byte-order mark");
  }

  @Test
  void keyInSec1IsAccepted() throws IOException {
    Path file = msp.resolve("keystore/priv_sk");
    Bytes pkcs8 = PemBlock.first(Bytes.utf8(TestNetworks.read(file))).orElseThrow().content();
    PrivateKeyInfo key = PrivateKeyInfo.getInstance(pkcs8.toArray());
    var curve = key.getPrivateKeyAlgorithm().getParameters();
    var bare = ECPrivateKey.getInstance(key.parsePrivateKey());
    var sec1 = new ECPrivateKey(256, bare.getKey(), curve);
    TestNetworks.write(file, PemBlock.encode("EC PRIVATE KEY", sec1.getEncoded()));
    assertThat(open(NOW).key()).isNotNull();
    var nameless = new ECPrivateKey(256, bare.getKey());
    TestNetworks.write(file, PemBlock.encode("EC PRIVATE KEY", nameless.getEncoded()));
    assertThat(open(NOW).key()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "ENCRYPTED PRIVATE KEY, contains an encrypted key",
    "CERTIFICATE, 'contains a CERTIFICATE, not a private key'",
    "PRIVATE KEY, contains no valid PKCS #8 key",
    "EC PRIVATE KEY, contains no valid SEC 1 key"
  })
  void fileWithoutPrivateKeyIsReported(String type, String reason) {
    Path file = msp.resolve("keystore/priv_sk");
    TestNetworks.write(file, PemBlock.encode(type, new byte[] {1, 2, 3}));
    assertReported(file, reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3000", "3003020100", "30060201000401ff", "30ff"})
  void damagedKeyMatchesNoCertificate(String der) {
    Path file = msp.resolve("keystore/priv_sk");
    TestNetworks.write(file, PemBlock.encode("PRIVATE KEY", Bytes.hex(der).toArray()));
    assertReported(file, "no key in this directory matches the certificate");
  }

  @Test
  void expiredCertificateIsReported() {
    Instant later = NOW.plus(Duration.ofDays(4000));
    assertReported(
        () -> open(later), certificateFile(), "the certificate 'peer0.org1'", "expired at");
  }

  @Test
  void certificateOfAnotherOrganizationIsReported() {
    install(new TestOrg("Org2MSP").root().issue(request(Role.PEER)));
    assertReported(certificateFile(), "it is not a member of Org1MSP", "has no valid chain");
  }

  @Test
  void revokedCertificateIsReported() {
    write("crls/list.pem", ca().revocationList(List.of(certificate().serial()), NOW));
    assertReported(certificateFile(), "it is not a member of Org1MSP", "was revoked by 'ca.org1'");
  }

  @ParameterizedTest
  @CsvSource({
    "'{', 'is not valid YAML'",
    "'- a\n- b', 'the file is not a map'",
    "'NodeOus:\n  Enable: true', 'unknown key NodeOus; the known keys are [NodeOUs, Organiz'",
    "'NodeOUs:\n  Enabled: true', 'unknown key NodeOUs.Enabled'",
    "'NodeOUs:\n  Enable: maybe', 'NodeOUs.Enable is neither true nor false'",
    "'NodeOUs: 7', 'NodeOUs is not a map'",
    "'NodeOUs:\n  PeerOUIdentifier:\n    Certificate: [1]', 'Certificate is not a string'",
    "'OrganizationalUnitIdentifiers: 7', 'OrganizationalUnitIdentifiers is not a list'",
    "'OrganizationalUnitIdentifiers:\n  - Certificate: x', 'has no OrganizationalUnitIdentifier'",
    "'OrganizationalUnitIdentifiers:\n  - OrganizationalUnitIdentifier: x', 'no Certificate'"
  })
  void invalidConfigYamlIsReported(String yaml, String reason) {
    write("config.yaml", yaml + "\n");
    assertReported("config.yaml", reason);
  }

  @Test
  void configYamlWithAnInvalidPathIsReported() {
    String yaml =
        "OrganizationalUnitIdentifiers: [{Certificate: \"a\\0\", OrganizationalUnitIdentifier: b}]";
    write("config.yaml", yaml);
    assertReported(() -> open(NOW), "a?", "is not a valid path");
  }

  @Test
  void configYamlWithTooManyLevelsIsReported() {
    write("config.yaml", "[".repeat(200_000));
    assertReported("config.yaml", "is nested too deeply");
  }

  @Test
  void certificateOfARequiredUnitMustExist() {
    write(
        "config.yaml",
        """
        OrganizationalUnitIdentifiers:
          - Certificate: cacerts/gone-cert.pem
            OrganizationalUnitIdentifier: sales
        """);
    assertReported("cacerts/gone-cert.pem", "no such file");
  }

  @Test
  void anyAuthorityCertifiesARoleWhoseCertificateIsMissing() {
    rewriteConfigYaml("ca.org1", "gone");
    var units = MspFolder.organization(msp, "Org1MSP").units();
    assertThat(units.rolesEnforced()).isTrue();
    assertThat(units.roles()).containsEntry(Role.PEER, new Unit("peer", MspPart.NONE));
    assertThat(open(NOW)).isNotNull();
    install(ca().issue(request(Role.PEER).withUnits(List.of("sales"))));
    assertReported(certificateFile(), "has no role");
  }

  @ParameterizedTest
  @ValueSource(strings = {"True", "TRUE", "yes", "on", "Y"})
  void nodeOusAreEnabledByTheWordsOfFabric(String word) {
    rewriteConfigYaml("Enable: true", "Enable: " + word);
    assertThat(MspFolder.organization(msp, "Org1MSP").units().rolesEnforced()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"False", "no", "Off", "~"})
  void nodeOusAreDisabledByTheWordsOfFabric(String word) {
    rewriteConfigYaml("Enable: true", "Enable: " + word);
    assertThat(MspFolder.organization(msp, "Org1MSP").units().rolesEnforced()).isFalse();
  }

  @Test
  void configYamlMayBeInUtf16() {
    Units clean = MspFolder.organization(msp, "Org1MSP").units();
    String yaml = "\uFEFF" + TestNetworks.read(msp.resolve("config.yaml"));
    write("config.yaml", Bytes.wrap(yaml.getBytes(StandardCharsets.UTF_16LE)));
    assertThat(MspFolder.organization(msp, "Org1MSP").units()).isEqualTo(clean);
  }

  @Test
  void configYamlInAnotherEncodingIsReported() {
    Path file = msp.resolve("config.yaml");
    TestNetworks.write(file, Bytes.wrap("# Qualit\u00e9".getBytes(StandardCharsets.ISO_8859_1)));
    assertReported(file, "is not UTF-8 text");
  }

  private void rewriteConfigYaml(String from, String to) {
    Path file = msp.resolve("config.yaml");
    String yaml = TestNetworks.read(file);
    assertThat(yaml).contains(from);
    TestNetworks.write(file, Bytes.utf8(yaml.replace(from, to)));
  }

  @Test
  void certificateNamedInConfigYamlMustBeAnAuthority() {
    rewriteConfigYaml("cacerts/ca.org1", "tlscacerts/tlsca.org1");
    assertReported("tlscacerts/tlsca.org1-cert.pem", "is not one of this organization's CAs");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "NodeOUs:\n", "NodeOUs:\n  Enable: false\n"})
  void administratorsMustBeListedWithoutRoles(String yaml) {
    write("config.yaml", yaml);
    assertReported(Path.of("MSP Org1MSP"), "neither administrators nor an admin role");
    Path admin = organization.admin().mspFolder().resolve("signcerts/Admin@org1-cert.pem");
    write("admincerts/admin.pem", TestNetworks.read(admin));
    assertThat(open(NOW)).isNotNull();
  }

  @Test
  void administratorWithAnotherRoleIsReported() {
    write("admincerts/peer.pem", certificate().pem());
    assertReported("admincerts/peer.pem", "has neither the admin role nor the client role");
  }

  @Test
  void rootThatIsNoCaCertificateIsReported() {
    write("cacerts/peer.pem", certificate().pem());
    assertReported("cacerts/peer.pem", "it is not a CA certificate");
  }

  @Test
  void intermediateOfAnotherRootIsReported() {
    TestOrg otherOrg = new TestOrg("Org2MSP");
    write(
        "intermediatecerts/middle.pem",
        otherOrg.intermediate(otherOrg.root(), "middle").certificate().pem());
    assertReported("intermediatecerts/middle.pem", "cannot be used as a CA", "was not signed by");
  }

  @Test
  void revokedIntermediateIsReported() {
    KeyPair keys = new TestOrg("Org1MSP").keys();
    CertificateRequest request =
        CertificateRequest.authority("middle", KeyPairs.publicKey(keys), NOW, NOW.plusSeconds(60));
    CertificateAuthority middle = ca().intermediate(request, keys);
    write("intermediatecerts/middle.pem", middle.certificate().pem());
    assertThat(MspFolder.organization(msp, "Org1MSP").authorities().intermediates()).hasSize(1);
    write("crls/list.pem", ca().revocationList(List.of(middle.certificate().serial()), NOW));
    assertReported("intermediatecerts/middle.pem", "was revoked");
  }

  @Test
  void subfoldersAreIgnoredAndAnEmptyMspIdIsReported() {
    write("cacerts/folder/file", "ignored");
    assertThat(open(NOW)).isNotNull();
    assertReported(
        () -> SigningIdentity.open(msp, "", Providers.AUTO, NOW), "MSP ", "it has no MSP ID");
  }

  private CertificateAuthority ca() {
    return organization.authorities().identities();
  }

  private Path certificateFile() {
    return msp.resolve("signcerts/peer0.org1-cert.pem");
  }

  private Certificate certificate() {
    return Certificate.parsePem(Bytes.utf8(TestNetworks.read(certificateFile()))).orElseThrow();
  }

  private CertificateRequest request(Role role) {
    return CertificateRequest.member(
        "peer0.org1", role, certificate().publicKey(), NOW, NOW.plusSeconds(60));
  }

  private void write(String file, String text) {
    write(file, Bytes.utf8(text));
  }

  private void write(String file, Bytes content) {
    TestNetworks.write(msp.resolve(file), content);
  }

  private void install(Certificate certificate) {
    TestNetworks.write(certificateFile(), certificate.pem());
  }

  private SigningIdentity open(Instant now) {
    return SigningIdentity.open(msp, "Org1MSP", Providers.AUTO, now);
  }

  private void assertReported(String file, String... reasons) {
    assertReported(msp.resolve(file), reasons);
  }

  private void assertReported(Path file, String... reasons) {
    assertReported(() -> open(NOW), file, reasons);
  }

  private static void assertReported(Runnable action, Path file, String... reasons) {
    assertReported(action, file.toString(), reasons);
  }

  private static void assertReported(Runnable action, String where, String... reasons) {
    CryptoConfigurationException exception =
        catchThrowableOfType(CryptoConfigurationException.class, action::run);
    assertThat(exception).isNotNull();
    assertThat(exception.where()).isEqualTo(where);
    assertThat(exception.reason()).contains(reasons);
    assertThat(exception.wayOut()).isNotBlank();
    assertThat(exception.getMessage()).doesNotContain("\n").startsWith(exception.where());
  }
}
