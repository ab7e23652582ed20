// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each error in a TLS file is reported in one line, with the file and how to correct it. */
class TlsFileReaderTest {

  private final Path folder;
  private final TestAuthority authority;
  private final Issued files;

  TlsFileReaderTest(@TempDir Path folder) {
    this.folder = folder;
    this.authority = new TestAuthority(folder, "authority");
    this.files = authority.issue("node");
  }

  @Test
  void missingCertificateIsReported() {
    Path missing = folder.resolve("missing.crt");

    assertRejected(missing, files.key())
        .hasMessageContaining(missing.toString())
        .hasMessageContaining("does not exist")
        .hasMessageContaining("correct the path");
  }

  @Test
  void caOnAnUnknownCurveDoesNotHideTheOtherCas() throws IOException {
    Bytes known = Bytes.wrap(Files.readAllBytes(authority.root()));
    String der = PemBlock.first(known).orElseThrow().content().toHex();
    // Replaces the identifier of P-256 with the identifier of SM2's curve.
    Bytes unknown =
        PemBlock.encode(
            PemBlock.CERTIFICATE,
            Bytes.hex(der.replace("2a8648ce3d030107", "2a811ccf5501822d")).toArray());

    assertThat(TlsFileReader.authorities(List.of(unknown, known)))
        .isEqualTo(TlsFileReader.authorities(List.of(known)));
    assertThatThrownBy(() -> TlsFileReader.authorities(List.of(unknown)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("no TLS CA is supported", "1.2.156.10197.1.301");
  }

  @Test
  void caWithAKeyThatTheJdkCannotParseDoesNotHideTheOtherCas() throws IOException {
    Bytes known = Bytes.wrap(Files.readAllBytes(authority.root()));
    Path edwards = new TestAuthority(folder, "edwards", KeyType.ED25519).root();
    String der =
        PemBlock.first(Bytes.wrap(Files.readAllBytes(edwards))).orElseThrow().content().toHex();
    // Declares the key of 32 bytes to be an Ed448 key.
    byte[] changed = Bytes.hex(der.replace("2b6570032100", "2b6571032100")).toArray();
    Bytes unreadable = PemBlock.encode(PemBlock.CERTIFICATE, changed);

    assertThat(TlsFileReader.authorities(List.of(unreadable, known)))
        .isEqualTo(TlsFileReader.authorities(List.of(known)));
  }

  @Test
  void missingKeyIsReported() {
    Path missing = folder.resolve("missing.key");

    assertRejected(files.certificate(), missing)
        .hasMessageContaining(missing.toString())
        .hasMessageContaining("does not exist");
  }

  @Test
  void keyOfAnotherCertificateIsReportedWithBothFiles() {

    Issued other = authority.issue("other");

    assertRejected(files.certificate(), other.key())
        .hasMessageContaining(files.certificate().toString())
        .hasMessageContaining(other.key().toString())
        .hasMessageContaining("does not match the certificate");
  }

  @Test
  void encryptedKeysAreNamedAsThat() throws IOException {

    Path key = folder.resolve("encrypted.key");
    for (String block :
        List.of(
            "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n",
            """
            -----BEGIN EC PRIVATE KEY-----
            Proc-Type: 4,ENCRYPTED
            DEK-Info: AES-256-CBC,00

            AAAA
            -----END EC PRIVATE KEY-----
            """)) {
      Files.writeString(key, block);

      assertRejected(files.certificate(), key)
          .hasMessageContaining(key.toString())
          .hasMessageContaining("encrypted")
          .hasMessageContaining("openssl pkey");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "hello, contains no PEM private key: provide an unencrypted private key",
    "0\u0082\u0001\u0000, contains no PEM private key: provide an unencrypted private key",
    "'-----BEGIN ANY-----\nAAAA\n-----END ANY-----\n', contains no PEM private key",
    "'-----BEGIN PRIVATE KEY-----\nAAAA\n', contains no PEM private key",
    "'-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n', contains no valid EC",
    "'-----BEGIN PRIVATE KEY-----\nAAA=A\n-----END PRIVATE KEY-----\n', contains no valid EC"
  })
  void fileWithoutKeyIsReported(String content, String reason) throws IOException {
    Path key = Files.writeString(folder.resolve("node.key"), content, ISO_8859_1);

    assertRejected(files.certificate(), key).hasMessageContaining("TLS file " + key + " " + reason);
  }

  @ParameterizedTest
  @CsvSource({
    "hello, contains no certificate: provide PEM certificates",
    "'', contains no certificate",
    "'-----BEGIN CERTIFICATE-----\nAAAA\n', contains no certificate: provide PEM certificates",
    "'-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n', contains no certificate",
    "'-----BEGIN CERTIFICATE-----\nA*AA\n-----END CERTIFICATE-----\n', is not a PEM certificate",
    "0\u0082\u0001\u0000, is not a PEM certificate: provide PEM certificates"
  })
  void fileWithoutCertificateIsReported(String content, String reason) throws IOException {
    Path root = Files.writeString(folder.resolve("root.pem"), content, ISO_8859_1);

    assertRejected(root, files.key()).hasMessageContaining("TLS file " + root + " " + reason);
  }

  /** Whoever it certifies would be rejected without a reason. */
  @Test
  void damagedCertificateBesideAGoodOneIsReported() throws IOException {
    String damaged =
        """
        -----BEGIN CERTIFICATE-----
        AAAA
        -----END CERTIFICATE-----
        """;
    Path root = Files.writeString(folder.resolve("root.pem"), authority.rootPem() + damaged);

    assertRejected(root, files.key()).hasMessageContaining("is not a PEM certificate");
  }

  @Test
  void folderInsteadOfAFileIsReported() {
    assertRejected(folder, files.key()).hasMessageContaining(folder.toString());
  }

  private static AbstractThrowableAssert<?, ?> assertRejected(Path certificate, Path key) {
    return assertThatThrownBy(() -> TlsFileReader.certifiedKey(certificate, key))
        .isInstanceOf(CommException.class)
        .hasMessageNotContaining("\n");
  }

  @Test
  void damagedCertificateIsNotSkipped() throws CertificateException {
    String damaged = "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n";

    assertThatThrownBy(() -> TlsFileReader.parse(Bytes.utf8(damaged)))
        .isInstanceOf(CertificateException.class);
    assertThat(TlsFileReader.parse(Bytes.utf8(damaged.replace("CERTIFICATE", "KEY")))).isEmpty();
  }
}
