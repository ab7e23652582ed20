// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("changes the default locale")
class CryptoGenerateCommandTest {
  @TempDir private Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void writesOrganizationsInFabricsLayout() {
    int exit =
        generate(
            "--org=Org1MSP:2",
            "--org=Org2MSP:1",
            "--orderer-org=OrdererMSP",
            "--san=peer.example,10.0.0.1");

    assertThat(exit).isZero();
    assertThat(out.toString().lines())
        .hasSize(3)
        .first()
        .asString()
        .startsWith("Org1MSP: 2 peers and an administrator in " + folder);
    assertThat(out.toString()).contains("Org2MSP: 1 peer and", "OrdererMSP: 1 orderer and");
    assertThat(folder.resolve("peerOrganizations/org1/peers/peer1.org1/msp/signcerts"))
        .isNotEmptyDirectory();
    assertThat(folder.resolve("peerOrganizations/org2/peers/peer0.org2/tls/server.key")).exists();
    assertThat(folder.resolve("ordererOrganizations/orderer")).isNotEmptyDirectory();
  }

  @Test
  void numbersAreWrittenAlikeInEveryLocale() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    try {
      assertThat(generate("--org=Org1MSP:2")).isZero();
    } finally {
      Locale.setDefault(before);
    }

    assertThat(out.toString()).startsWith("Org1MSP: 2 peers");
  }

  @Test
  void existingFilesAreNotOverwritten() throws IOException {
    Files.writeString(folder.resolve("existing"), "x");

    assertThat(generate("--org=Org1MSP:1")).isEqualTo(2);
    assertOneLine(folder.toString());
  }

  @Test
  void ifMissingDoesNothingIfTheFolderIsNotEmpty() {
    assertThat(generate("--org=Org1MSP:1", "--if-missing")).isZero();
    assertThat(generate("--org=Org1MSP:1", "--if-missing")).isZero();

    assertThat(out.toString().lines())
        .containsExactly(
            "Org1MSP: 1 peer and an administrator in " + folder.resolve("peerOrganizations/org1"),
            folder + ": not empty, nothing written");
  }

  @Test
  void eachCertificateGetsItsOwnNames() throws Exception {
    int exit =
        generate(
            "--org=Org1MSP:2",
            "--san=all.example",
            "--san={node}-{org}.svc",
            "--san=peer1.org1=one.example,10.0.0.1");

    assertThat(exit).isZero();
    assertThat(hostsOf("peer0.org1"))
        .contains("all.example", "peer0-org1.svc")
        .doesNotContain("peer1-org1.svc", "one.example", "10.0.0.1");
    assertThat(hostsOf("peer1.org1"))
        .contains("all.example", "peer1-org1.svc", "one.example", "10.0.0.1")
        .doesNotContain("peer0-org1.svc");
  }

  @ParameterizedTest
  @ValueSource(strings = {"p256", "p384", "ed25519"})
  @Tag("slow")
  void extendAddsPeersThatTheExistingCasHaveSigned(String algorithm) throws Exception {
    assertThat(generate("--org=Org1MSP:1", "--algorithm=" + algorithm)).isZero();
    Map<Path, String> before = files();

    assertThat(generate("--org=Org1MSP:2", "--org=Org2MSP:1", "--extend", "--san={node}.svc"))
        .isZero();

    assertThat(files()).containsAllEntriesOf(before);
    assertThat(out.toString()).contains("peer1.org1: added in", "peer0.org2: added in");
    assertThat(hostsOf("peer1.org1")).contains("peer1.svc");
    assertIssuedByOrg1("peer1.org1");
    assertThat(enrollment("peer1.org1").getPublicKey().getEncoded())
        .hasSameSizeAs(enrollment("peer0.org1").getPublicKey().getEncoded());
  }

  @Test
  void extendCanBeRepeated() throws IOException {
    assertThat(generate("--org=Org1MSP:1", "--extend")).isZero();
    Map<Path, String> before = files();

    assertThat(generate("--org=Org1MSP:1", "--extend")).isZero();

    assertThat(files()).isNotEmpty().isEqualTo(before);
    assertThat(out.toString()).contains("all nodes exist, nothing written");
  }

  @Test
  void renewReplacesOnlyTheCertificatesOfOneNode() throws Exception {
    assertThat(generate("--org=Org1MSP:2", "--san=old.example,10.0.0.1")).isZero();
    Map<Path, String> before = files();
    List<String> hosts = hostsOf("peer1.org1");
    X509Certificate old = enrollment("peer1.org1");

    assertThat(generate("--org=Org1MSP:2", "--renew=peer1.org1", "--san=new.example,::1")).isZero();

    Map<Path, String> after = files();
    assertThat(after.keySet()).isEqualTo(before.keySet());
    assertThat(after.keySet())
        .filteredOn(file -> !Objects.equals(after.get(file), before.get(file)))
        .containsExactlyInAnyOrder(enrollmentFile("peer1.org1"), tlsFile("peer1.org1"));
    assertThat(hostsOf("peer1.org1"))
        .isEqualTo(Stream.concat(hosts.stream(), Stream.of("new.example")).toList());
    assertThat(enrollment("peer1.org1").getPublicKey()).isEqualTo(old.getPublicKey());
    assertIssuedByOrg1("peer1.org1");
  }

  @Test
  void failedUpdatesChangeNothing() throws IOException {
    assertThat(generate("--org=Org1MSP:1", "--renew=peer0.org1")).isEqualTo(2);
    assertOneLine("contains no network");
    assertThat(generate("--org=Org1MSP:1", "--org=Org2MSP:1")).isZero();
    Files.delete(folder.resolve("peerOrganizations/org2/ca/priv_sk"));
    Map<Path, String> before = files();

    assertThat(generate("--org=Org1MSP:2", "--org=Org2MSP:2", "--extend")).isEqualTo(2);
    assertOneLine("priv_sk: contains no valid PEM block");
    assertThat(generate("--org=Org1MSP:2", "--renew=peer0.org1", "--renew=peer1.org1"))
        .isEqualTo(2);
    assertOneLine("peer1.org1-cert.pem: is missing or is not a certificate");
    assertThat(generate("--org=Org1MSP:1", "--renew=../peer0.org1")).isEqualTo(2);
    assertOneLine("'../peer0.org1' is not a node of the specified organizations");
    assertThat(generate("--org=Org1MSP:2", "--extend", "--san=peer7.org1=host")).isEqualTo(2);
    assertOneLine("'peer7.org1' is not a node of the specified organizations");
    assertThat(generate("--org=Org1MSP:2", "--extend", "--san={peer}.svc")).isEqualTo(2);
    assertOneLine("'{peer}.svc' is neither a host name nor an IP address");
    assertThat(generate("--org=Org1MSP:2", "--extend", "--if-missing")).isEqualTo(2);
    assertOneLine("specify only one of");
    assertThat(files()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "--org=Org1MSP | 'Org1MSP' is not an MSP ID and a peer count such as Org1MSP:3",
        "--org=Org2MSP:0 | Org2MSP has 0 nodes",
        "--org=../up:1 | '../up' is not a valid organization name",
        "--org=Org1MSP:2 | two organizations are called Org1MSP",
        "--algorithm=rsa | rsa",
        "--san=host:7051 | 'host:7051' is neither a host name nor an IP address",
        "--san=host, | '' is neither a host name nor an IP address"
      })
  void wrongOptionsPrintOneLineAndExitWithTwo(String option, String error) {
    assertThat(generate("--org=Org1MSP:1", option)).isEqualTo(2);
    assertOneLine(error);
  }

  @Test
  void outputDirectoryIsRequired() {
    assertThat(run("--org=Org1MSP:1")).isEqualTo(2);
    assertOneLine("--out");
  }

  private int generate(String... args) {
    return run(Stream.concat(Stream.of("--out=" + folder), Stream.of(args)).toArray(String[]::new));
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> contents = new HashMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file));
      }
    }
    return contents;
  }

  private Path inOrg1(String file) {
    return folder.resolve("peerOrganizations/org1").resolve(file);
  }

  private Path enrollmentFile(String peer) {
    return inOrg1("peers/%s/msp/signcerts/%s-cert.pem".formatted(peer, peer));
  }

  private Path tlsFile(String peer) {
    return inOrg1("peers/%s/tls/server.crt".formatted(peer));
  }

  private X509Certificate enrollment(String peer) throws Exception {
    return certificate(enrollmentFile(peer));
  }

  private List<String> hostsOf(String peer) throws Exception {
    return certificate(tlsFile(peer)).getSubjectAlternativeNames().stream()
        .map(name -> (String) name.get(1))
        .toList();
  }

  private void assertIssuedByOrg1(String peer) throws Exception {
    enrollment(peer).verify(certificate(inOrg1("ca/ca.org1-cert.pem")).getPublicKey());
    certificate(tlsFile(peer))
        .verify(certificate(inOrg1("tlsca/tlsca.org1-cert.pem")).getPublicKey());
  }

  private static X509Certificate certificate(Path file) throws Exception {
    try (InputStream pem = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
    }
  }

  private void assertOneLine(String error) {
    assertThat(err.toString().lines().toList()).singleElement().asString().contains(error);
    err.getBuffer().setLength(0);
  }

  private int run(String... args) {
    String[] all =
        Stream.concat(Stream.of("crypto", "generate"), Stream.of(args)).toArray(String[]::new);
    return Main.run(all, new PrintWriter(out, true), new PrintWriter(err, true));
  }
}
