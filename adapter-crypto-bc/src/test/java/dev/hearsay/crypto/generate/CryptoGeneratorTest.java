// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.KeyFile;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.crypto.signature.Scheme;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CryptoGeneratorTest {

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(KeyAlgorithm.class)
  void generatedMembersAreValidAndCanSign(KeyAlgorithm algorithm) {
    GeneratedNetwork network = TestNetworks.network(folder, algorithm);
    for (Organization organization : organizations(network)) {
      for (Member member : members(organization)) {
        MessageCryptoService service = open(member, organization.plan().mspId());
        Bytes message = Bytes.utf8(member.name());
        assertThat(service.verify(service.self(), service.sign(message), message)).isTrue();
        assertThat(service.self().org().mspId()).isEqualTo(organization.plan().mspId());
      }
    }
  }

  static Stream<SignatureAlgorithm> algorithms() {
    return Stream.of(
        KeyAlgorithm.P256.algorithm(),
        KeyAlgorithm.ED25519.algorithm(),
        new Sm2().algorithm(),
        new MlDsa().algorithm());
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void openedNetworkHasTheSameMembersAndIssuesCertificates(SignatureAlgorithm algorithm) {
    CryptoGenerator generator = new CryptoGenerator(Clock.fixed(TestNetworks.NOW, ZoneOffset.UTC));
    GeneratorSettings settings = settings(List.of(OrganizationPlan.of("Org1MSP", 2)));
    Organization generated = generator.generate(settings, algorithm).peerOrganizations().getFirst();

    Organization opened = generator.open(settings, algorithm).peerOrganizations().getFirst();

    assertThat(members(opened)).isEqualTo(members(generated));
    Member node = opened.nodes().getFirst();
    Path file = node.mspFolder().resolve("signcerts/peer0.org1-cert.pem");
    Certificate old = certificate(file);
    CertificateRequest renewal =
        CertificateRequest.member(
            node.name(), Role.PEER, old.publicKey(), old.notBefore(), old.notAfter());
    TestNetworks.write(file, opened.authorities().identities().issue(renewal).pem());
    CryptoSettings renewed = CryptoSettings.of(node.mspFolder(), "Org1MSP");
    assertThat(BcCrypto.open(renewed, Providers.AUTO.with(algorithm), TestNetworks.NOW).service())
        .extracting(service -> service.self().org().mspId())
        .isEqualTo("Org1MSP");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca", "tlsca"})
  void extendRefusesAKeyThatDoesNotMatchItsCa(String ca) {
    TestNetworks.organization(folder);
    Path key = org1(ca + "/priv_sk");
    TestNetworks.write(key, PemFile.read(org1("peers/peer0.org1/tls/server.key")));

    assertRefused(() -> extend(TestNetworks.NOW), key + ": the key does not match");
  }

  @Test
  void extendRefusesAnExpiredCa() {
    TestNetworks.organization(folder);

    assertRefused(
        () -> extend(TestNetworks.NOW.plus(Duration.ofDays(4000))),
        org1("ca/ca.org1-cert.pem") + ": the CA expired");
  }

  @Test
  void extendRefusesAnIntermediateCa() {
    TestNetworks.organization(folder);
    TestOrg other = new TestOrg("Other");
    Path file = replaceCa(other.intermediate(other.root(), "sub"));

    assertRefused(() -> extend(TestNetworks.NOW), file + ": Fabric rejects");
  }

  @Test
  void addedNodeDoesNotPredateItsCa() {
    TestNetworks.organization(folder);

    Member added = extend(TestNetworks.NOW.minusSeconds(30)).getFirst();

    assertThat(open(added, "Org1MSP").self().org().mspId()).isEqualTo("Org1MSP");
  }

  @Test
  void renewRefusesACaThatTheNodeDoesNotTrust() {
    TestNetworks.organization(folder);
    Path file = replaceCa(new TestOrg("Other").root());
    CryptoGenerator generator = new CryptoGenerator(Clock.fixed(TestNetworks.NOW, ZoneOffset.UTC));
    GeneratorSettings settings = settings(List.of(OrganizationPlan.of("Org1MSP", 2)));

    assertRefused(
        () ->
            generator.renew(
                settings, List.of("peer0.org1"), NodeHosts.NONE, ca -> Optional.empty()),
        file + ": " + org1("peers/peer0.org1/msp") + " would reject");
  }

  private Path org1(String file) {
    return folder.resolve("peerOrganizations/org1").resolve(file);
  }

  private Path replaceCa(CertificateAuthority ca) {
    Path file = org1("ca/ca.org1-cert.pem");
    TestNetworks.write(file, ca.certificate().pem());
    TestNetworks.write(
        org1("ca/priv_sk"), PemBlock.encode("PRIVATE KEY", ca.keys().getPrivate().getEncoded()));
    return file;
  }

  private List<Member> extend(Instant now) {
    return new CryptoGenerator(Clock.fixed(now, ZoneOffset.UTC))
        .extend(
            settings(List.of(OrganizationPlan.of("Org1MSP", 3))),
            KeyAlgorithm.P256.algorithm(),
            NodeHosts.NONE,
            ca -> Optional.empty());
  }

  private static void assertRefused(ThrowingCallable action, String message) {
    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(action)
        .withMessageStartingWith(message);
  }

  private static MessageCryptoService open(Member member, String mspId) {
    return BcCrypto.open(
            CryptoSettings.of(member.mspFolder(), mspId), Providers.AUTO, TestNetworks.NOW)
        .service();
  }

  private static List<Organization> organizations(GeneratedNetwork network) {
    return Stream.concat(
            network.peerOrganizations().stream(), network.ordererOrganizations().stream())
        .toList();
  }

  private static List<Member> members(Organization organization) {
    return Stream.concat(organization.nodes().stream(), Stream.of(organization.admin())).toList();
  }

  @Test
  void ofTwoWritersOneSucceeds() throws InterruptedException {
    Path target = folder.resolve("crypto");
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    List<Thread> writers =
        Stream.generate(() -> new Thread(() -> TestNetworks.network(target))).limit(2).toList();
    writers.forEach(writer -> {
      writer.setUncaughtExceptionHandler((thread, failure) -> failures.add(failure));
      writer.start();
    });
    for (Thread writer : writers) {
      writer.join();
    }

    assertThat(failures)
        .singleElement()
        .isInstanceOf(CryptoConfigurationException.class)
        .asString()
        .contains("already exists");
    assertThat(target)
        .isDirectoryContaining("glob:**/peerOrganizations")
        .isDirectoryNotContaining("glob:**/.*");
    Path peer = target.resolve("peerOrganizations/org1/peers/peer0.org1/msp");
    assertThat(BcCrypto.open(CryptoSettings.of(peer, "Org1MSP"), Providers.AUTO, TestNetworks.NOW))
        .isNotNull();
  }

  @Test
  void writerThatFailsLeavesNothing() {
    AtomicInteger calls = new AtomicInteger();
    InstantSource source =
        () -> {
          if (calls.incrementAndGet() > 1) {
            throw new IllegalStateException("stopped after the first organization");
          }
          return TestNetworks.NOW;
        };
    GeneratorSettings settings =
        settings(List.of(OrganizationPlan.of("Org1MSP", 1), OrganizationPlan.of("Org2MSP", 1)));

    assertThatThrownBy(
            () -> new CryptoGenerator(source.withZone(ZoneOffset.UTC)).generate(settings))
        .hasMessageContaining("after the first organization");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void whatAKilledWriterLeftIsNoContent() throws IOException {
    Files.createDirectories(folder.resolve(".incomplete-1/peerOrganizations/org1"));

    assertThat(CryptoGenerator.isFilled(folder)).isFalse();
    TestNetworks.network(folder);
    assertThat(CryptoGenerator.isFilled(folder)).isTrue();
  }

  @Test
  void directoryThatAFileManagerHasShownIsStillEmpty() throws IOException {
    Files.createFile(folder.resolve(".DS_Store"));

    assertThat(CryptoGenerator.isFilled(folder)).isFalse();
  }

  @Test
  void layoutIsThatOfCryptogen() throws IOException {
    TestNetworks.network(folder);
    assertThat(files())
        .contains(
            "peerOrganizations/org1/ca/ca.org1-cert.pem",
            "peerOrganizations/org1/ca/priv_sk",
            "peerOrganizations/org1/tlsca/tlsca.org1-cert.pem",
            "peerOrganizations/org1/tlsca/priv_sk",
            "peerOrganizations/org1/msp/cacerts/ca.org1-cert.pem",
            "peerOrganizations/org1/msp/tlscacerts/tlsca.org1-cert.pem",
            "peerOrganizations/org1/msp/config.yaml",
            "peerOrganizations/org1/peers/peer1.org1/msp/cacerts/ca.org1-cert.pem",
            "peerOrganizations/org1/peers/peer1.org1/msp/keystore/priv_sk",
            "peerOrganizations/org1/peers/peer1.org1/msp/signcerts/peer1.org1-cert.pem",
            "peerOrganizations/org1/peers/peer1.org1/msp/config.yaml",
            "peerOrganizations/org1/peers/peer1.org1/tls/ca.crt",
            "peerOrganizations/org1/peers/peer1.org1/tls/server.crt",
            "peerOrganizations/org1/peers/peer1.org1/tls/server.key",
            "peerOrganizations/org1/users/Admin@org1/msp/signcerts/Admin@org1-cert.pem",
            "peerOrganizations/org1/users/Admin@org1/tls/client.crt",
            "ordererOrganizations/orderer/orderers/orderer0.orderer/msp/keystore/priv_sk",
            "ordererOrganizations/orderer/orderers/orderer0.orderer/tls/server.crt");
  }

  private List<String> files() throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths
          .filter(Files::isRegularFile)
          .map(f -> folder.relativize(f).toString().replace(File.separatorChar, '/'))
          .toList();
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void onlyTheOwnerCanReadPrivateKeys() throws IOException {
    TestNetworks.organization(folder);
    for (String file : files()) {
      if (file.endsWith("priv_sk") || file.endsWith(".key")) {
        assertThat(
                PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file))))
            .isEqualTo("rw-------");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(KeyAlgorithm.class)
  void tlsKeysUseP256AndMatchTheirCertificates(KeyAlgorithm algorithm) {
    GeneratedNetwork network = TestNetworks.network(folder, algorithm);
    for (Organization organization : organizations(network)) {
      Path tls = organization.nodes().getFirst().tlsFolder();
      Certificate certificate = certificate(tls.resolve("server.crt"));
      KeyFile key =
          KeyFile.of(new MspPart("key", Bytes.utf8(TestNetworks.read(tls.resolve("server.key")))));
      assertThat(key.decode(certificate.publicKey()))
          .flatMap(
              secret -> Providers.AUTO.signingKey(secret, certificate.publicKey(), HashFamily.SHA2))
          .map(k -> k.verificationKey().scheme())
          .contains(Scheme.P256_SHA2);
      assertThat(certificate.issuer()).isEqualTo(certificate(tls.resolve("ca.crt")).subject());
    }
  }

  private Organization onlyOrganization() {
    return TestNetworks.organization(folder).peerOrganizations().getFirst();
  }

  private static Certificate certificate(Path file) {
    return Certificate.parsePem(Bytes.utf8(TestNetworks.read(file))).orElseThrow();
  }

  @Test
  void certificatesAreValidForTenYears() {
    Member node = onlyOrganization().nodes().getFirst();
    Certificate peer = certificate(node.mspFolder().resolve("signcerts/peer0.org1-cert.pem"));
    assertThat(peer.notBefore()).isEqualTo(TestNetworks.NOW.minus(Duration.ofMinutes(5)));
    assertThat(peer.notAfter()).isEqualTo(peer.notBefore().plus(Duration.ofDays(3650)));
    assertThat(peer.organizationalUnits()).containsExactly("peer");
  }

  @Test
  void folderOfAnOrganizationIsAValidMspFolder() {
    Organization organization = onlyOrganization();
    Msp msp = Msp.of(MspFolder.organization(organization.mspFolder(), "Org1MSP"), Providers.AUTO);
    assertThat(msp.org().mspId()).isEqualTo("Org1MSP");
  }

  @Test
  void folderWithContentIsNotOverwritten() {
    TestNetworks.write(folder.resolve("precious"), Bytes.utf8("keys"));
    assertThatThrownBy(() -> TestNetworks.network(folder))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessage(
            folder
                + ": it already exists and will not be overwritten; specify another directory, or"
                + " remove it");
    assertThat(TestNetworks.read(folder.resolve("precious"))).isEqualTo("keys");
  }

  @Test
  void fileIsNotOverwritten() {
    Path file = folder.resolve("file");
    TestNetworks.write(file, Bytes.utf8("text"));
    assertThatThrownBy(() -> TestNetworks.network(file))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("will not be overwritten");
    assertThatThrownBy(() -> TestNetworks.network(file.resolve("below")))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("cannot be written");
  }

  @Test
  void domainIsDerivedFromTheMspId() {
    assertThat(OrganizationPlan.of("Org1MSP", 1).domain()).isEqualTo("org1");
    assertThat(OrganizationPlan.of("Acme", 1).domain()).isEqualTo("acme");
    assertThat(OrganizationPlan.of("MSP", 1).domain()).isEqualTo("msp");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "../up", "a/b", "white space", "-dash", "ümlaut"})
  void invalidNamesAreRejected(String name) {
    assertThatThrownBy(() -> OrganizationPlan.of(name, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + name + "'");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, OrganizationPlan.MAX_NODES + 1})
  void numberOfNodesIsLimited(int nodes) {
    assertThatThrownBy(() -> OrganizationPlan.of("Org1MSP", nodes))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(nodes + " nodes");
  }

  @Test
  void organizationsNeedDifferentNames() {
    OrganizationPlan plan = OrganizationPlan.of("Org1MSP", 1);
    assertThatThrownBy(() -> settings(List.of(plan, plan)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("two organizations are called Org1MSP");
    assertThatThrownBy(() -> settings(List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no organization");
  }

  private GeneratorSettings settings(List<OrganizationPlan> plans) {
    return new GeneratorSettings(folder, plans, List.of(), KeyAlgorithm.P256, List.of());
  }

  @Test
  void hostsAreNamesOrAddresses() {
    assertThat(
            settings("peer_0.net", "*.example.com", "bücher.example", "10.0.0.1", "fe80::1")
                .hosts())
        .containsExactly(
            "peer_0.net", "*.example.com", "xn--bcher-kva.example", "10.0.0.1", "fe80::1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a b",
        " a",
        "a\n",
        "host:7051",
        "[::1]",
        "[::1]:7051",
        "https://host",
        "a..b",
        ".a",
        "-a",
        "a-.b",
        "10.0.0.256",
        "10.0.0",
        "10.0.0.1/24",
        "fe80::1%eth0",
        "a.*.b",
        "a;b"
      })
  void otherHostsAreRejected(String host) {
    assertThatThrownBy(() -> settings(host))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "'%s' is neither a host name nor an IP address: omit any port, brackets, and spaces"
                .formatted(host));
  }

  private GeneratorSettings settings(String... hosts) {
    return new GeneratorSettings(
        folder,
        List.of(OrganizationPlan.of("Org1MSP", 1)),
        List.of(),
        KeyAlgorithm.P256,
        List.of(hosts));
  }

  @Test
  void algorithmsAreParsed() {
    for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
      assertThat(KeyAlgorithm.parse("--algorithm", algorithm.option())).isEqualTo(algorithm);
    }
    assertThatThrownBy(() -> KeyAlgorithm.parse("--algorithm", "rsa"))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessage("--algorithm: 'rsa' is not a key algorithm; use p256, p384 or ed25519");
  }
}
