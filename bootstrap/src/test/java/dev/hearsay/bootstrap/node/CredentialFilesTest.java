// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.LocalCertificate.Use;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** How changes in a node's own files are found. */
@Tag("slow")
class CredentialFilesTest extends NodeFixture {
  private Path signcerts;
  private Path certificate;
  private Path serverCertificate;
  private CredentialFiles files;

  @BeforeEach
  void findFiles() {
    signcerts = folder.peer(0).mspFolder().resolve("signcerts");
    certificate = signcerts.resolve(folder.peer(0).name() + "-cert.pem");
    serverCertificate = folder.peer(0).tlsFolder().resolve("server.crt");
    files = files();
  }

  private CredentialFiles files() {
    return new CredentialFiles(new PeerSettingsReader().read(folder.write("core.yaml")));
  }

  private static List<Use> uses(CredentialFiles files) {
    return files.ownCertificates().stream().map(LocalCertificate::use).toList();
  }

  @Test
  void renewedIdentityAndRenewedTlsCertificateAreChanges() {
    Bytes before = files.fingerprint();

    RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
    Bytes withIdentity = files.fingerprint();
    RenewedFiles.renewTls(folder.peer(0), folder.firstOrg());

    assertThat(withIdentity).isNotEqualTo(before);
    assertThat(files.fingerprint()).isNotEqualTo(withIdentity);
  }

  @Test
  void otherFilesAndTheSameContentElsewhereAreNoChange() throws IOException {
    Bytes before = files.fingerprint();

    Files.writeString(signcerts.resolve("README"), "put the certificate here");
    Files.writeString(signcerts.resolve(".DS_Store"), "\0\0\0\1Bud1");
    Files.move(certificate, signcerts.resolve("renamed.pem"));

    assertThat(files.fingerprint()).isEqualTo(before);
  }

  /** Kubernetes mounts a volume like this, and replaces the link {@code ..data} to change it. */
  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void filesBehindReplacedLinksAreChanges() throws IOException {
    Path first = Files.createDirectory(signcerts.resolve("..first"));
    Path second = Files.createDirectory(signcerts.resolve("..second"));
    Files.move(certificate, first.resolve("cert.pem"));
    Files.copy(
        folder.peer(1).mspFolder().resolve("signcerts/" + folder.peer(1).name() + "-cert.pem"),
        second.resolve("cert.pem"));
    Path data = Files.createSymbolicLink(signcerts.resolve("..data"), first.getFileName());
    Files.createSymbolicLink(signcerts.resolve("cert.pem"), Path.of("..data/cert.pem"));
    Bytes before = files.fingerprint();

    Files.delete(data);
    Files.createSymbolicLink(data, second.getFileName());

    assertThat(files.fingerprint()).isNotEqualTo(before);
    assertThat(files.ownCertificates())
        .extracting(LocalCertificate::file)
        .startsWith(signcerts.resolve("cert.pem"));
  }

  @Test
  void missingFilesAreNoError() throws IOException {
    NodeFolder.clear(signcerts);
    Files.delete(serverCertificate);

    assertThat(files.fingerprint()).isNotEqualTo(Bytes.EMPTY);
    assertThat(files.ownCertificates()).isEmpty();
  }

  @Test
  void certificateIsFoundBehindItsKey() throws IOException {
    String key = Files.readString(folder.peer(0).tlsFolder().resolve("server.key"));
    Files.writeString(serverCertificate, key + Files.readString(serverCertificate));

    assertThat(uses(files)).containsExactly(Use.ENROLLMENT, Use.SERVER_TLS);
  }

  @Test
  void tlsCertificateIsFoundHoweverItIsSaved() throws IOException {
    String pem = Files.readString(serverCertificate);
    byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
    for (byte[] saved : List.of(der, pem.getBytes(UTF_16), ("\uFEFF" + pem).getBytes(UTF_8))) {
      Files.write(serverCertificate, saved);

      assertThat(uses(files)).containsExactly(Use.ENROLLMENT, Use.SERVER_TLS);
    }
  }

  /** As in the node, which reads only PEM there. */
  @Test
  void enrollmentCertificateIsTheFirstInPem() throws IOException {
    byte[] der =
        Base64.getMimeDecoder()
            .decode(Files.readString(certificate).replaceAll("-----.*-----", ""));
    Files.write(signcerts.resolve("a.der"), der);

    assertThat(files.ownCertificates()).extracting(LocalCertificate::file).startsWith(certificate);
  }

  @Test
  void certificateForClientsCountsIfItIsAnotherFile() throws IOException {
    Path client = temporary.resolve("client.crt");
    Files.copy(serverCertificate, client);
    folder.with("peer.tls.clientCert.file", client.toString());
    folder.with(
        "peer.tls.clientKey.file", folder.peer(0).tlsFolder().resolve("server.key").toString());

    assertThat(uses(files())).containsExactly(Use.ENROLLMENT, Use.SERVER_TLS, Use.CLIENT_TLS);
  }
}
