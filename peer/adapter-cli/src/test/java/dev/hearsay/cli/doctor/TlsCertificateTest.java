// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The doctor reads the TLS certificates that the node reads. */
@TestInstance(Lifecycle.PER_CLASS)
class TlsCertificateTest {
  /** With keyUsage=keyEncipherment,dataEncipherment and subjectAltName=DNS:10.0.0.1. */
  private static final String FOR_ENCRYPTION =
      """
      -----BEGIN CERTIFICATE-----
      MIIBNjCB3qADAgECAgEHMAoGCCqGSM49BAMCMBQxEjAQBgNVBAMMCWF1dGhvcml0
      eTAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowDzENMAsGA1UEAwwE
      bm9kZTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABLnvP7i8+KPLqBlflH/WOEzB
      t7eMXdNxoRJc1QUNg16gsow0MCy85SSoQvWg3sMhqkmlSQkExuZeoT4LC5QiviOj
      JDAiMAsGA1UdDwQEAwIEMDATBgNVHREEDDAKgggxMC4wLjAuMTAKBggqhkjOPQQD
      AgNHADBEAiAQk+JOK3K8dy+UHDhPMvBNYpexxrmO+gpZb3RCAyiVZAIgUzua+7Pf
      ikF+23aX9V5az6dj/lgUkj4srAxxW0yijvw=
      -----END CERTIFICATE-----
      """;

  private static final String ITS_AUTHORITY =
      """
      -----BEGIN CERTIFICATE-----
      MIIBKzCB0qADAgECAgEBMAoGCCqGSM49BAMCMBQxEjAQBgNVBAMMCWF1dGhvcml0
      eTAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowFDESMBAGA1UEAwwJ
      YXV0aG9yaXR5MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAErNWU5RalWiWBRJME
      8KQPYZLCWjGfevqRVLF2uQ7zWcVB+uQQZm3N7Y+S/m1khmkU6Fa0wywNZ+2B5QIN
      FalI76MTMBEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiB/aJY/
      Pz0Pq2pBattezZFSJZRJuU9DioSCVkHh5eIAVwIhAPLOKxTMu2dkwAHTiOWKA/KG
      +u+rebdRrvC7mr7aWbXQ
      -----END CERTIFICATE-----
      """;

  private Path folder;
  private String certificate;
  private String authority;
  private String key;

  @BeforeAll
  void generate(@TempDir Path temporary) throws IOException {
    folder = temporary;
    TestAuthority issuer = new TestAuthority(folder, "authority");
    Issued server = issuer.issue("peer0", "localhost");
    certificate = Files.readString(server.certificate());
    authority = issuer.rootPem();
    key = Files.readString(server.key());
  }

  private static String der(String pem) {
    String digits = pem.replaceAll("-----.*-----|\\s", "");
    return new String(Base64.getDecoder().decode(digits), ISO_8859_1);
  }

  @Test
  void certificateIsFoundHoweverItIsSaved() throws IOException {
    Path file = folder.resolve("server.crt");
    for (String saved :
        List.of(
            certificate.replace("\n", "\r\n"),
            key + certificate,
            "Certificate:\n" + certificate + "bye",
            "\u00ef\u00bb\u00bf" + certificate,
            certificate.indent(4),
            der(certificate))) {
      Files.writeString(file, saved, ISO_8859_1);

      assertThat(TlsCertificate.in(file)).as(saved).map(TlsCertificate::hosts).isPresent();
    }
  }

  @Test
  void fileWithoutCertificateHasNone() throws IOException {
    for (String content : List.of("", "hello", key, certificate.substring(0, 200))) {
      Path file = Files.writeString(folder.resolve("none.crt"), content);

      assertThat(TlsCertificate.in(file)).as(content).isEmpty();
    }
    assertThat(TlsCertificate.in(folder.resolve("missing.crt"))).isEmpty();
  }

  @Test
  void authorityIsFoundHoweverItIsSaved() throws IOException {
    TlsCertificate server =
        TlsCertificate.in(Files.writeString(folder.resolve("server.crt"), certificate))
            .orElseThrow();
    for (String saved :
        List.of(
            authority,
            certificate + authority.replace("\n", "\r\n"),
            "\u00ef\u00bb\u00bf" + authority,
            der(authority))) {
      Bytes root = Bytes.wrap(saved.getBytes(ISO_8859_1));

      assertThat(server.refusalBy(List.of(root))).as(saved).isEmpty();
    }
    assertThat(server.refusalBy(List.of(Bytes.utf8(key))))
        .map(Finding::problem)
        .contains(Problem.TLS_ROOTS_MISSING);
  }

  @Test
  void authorityIsFoundWhateverTheKeyUsageIs() throws IOException {
    assertThat(forEncryption().refusalBy(List.of(Bytes.utf8(ITS_AUTHORITY)))).isEmpty();
    assertThat(forEncryption().refusalBy(List.of(Bytes.utf8(authority))))
        .map(Finding::problem)
        .contains(Problem.TLS_ROOTS_MISSING);
  }

  @Test
  void finalDotIsNotPartOfTheName() throws IOException {
    Path file = Files.writeString(folder.resolve("server.crt"), certificate);

    assertThat(TlsCertificate.in(file).orElseThrow().isFor("localhost.")).isTrue();
  }

  @Test
  void addressAmongTheDnsNamesIsTold() throws IOException {
    assertThat(forEncryption().isFor("10.0.0.1")).isFalse();
    assertThat(forEncryption().hosts()).contains("IP:10.0.0.1");
  }

  private TlsCertificate forEncryption() throws IOException {
    return TlsCertificate.in(Files.writeString(folder.resolve("encryption.crt"), FOR_ENCRYPTION))
        .orElseThrow();
  }
}
