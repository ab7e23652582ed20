// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MSP folders with certificates that contradict each other. */
@Tag("slow")
class MspErrorsTest extends NodeFixture {
  private static final Duration DAY = Duration.ofDays(1);

  private final KeyPairs pairs =
      new KeyPairs(
          SignatureProvider.select(ProviderPreference.AUTO).bouncyCastle(), new SecureRandom());
  private final KeyPair keys = pairs.generate(KeyAlgorithm.P256);
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private Path msp = Path.of("");

  @BeforeEach
  void configure() {
    msp = folder.peer(0).mspFolder();
  }

  private CertificateRequest peer() {
    return CertificateRequest.member(
        "peer0.org1", Role.PEER, KeyPairs.publicKey(keys), now, now.plus(DAY));
  }

  /** Replaces the certificate and key of the node. */
  private Path install(Certificate certificate) throws IOException {
    Path file = msp.resolve("signcerts").resolve("peer0.org1-cert.pem");
    Files.write(file, certificate.pem().toArray());
    Files.write(msp.resolve("keystore").resolve("priv_sk"), KeyPairs.privatePem(keys).toArray());
    return file;
  }

  @Test
  void certificateOlderThanItsAuthorityIsRejected() throws IOException {
    Instant before = folder.authority().certificate().notBefore().minus(DAY);

    Path file = install(folder.authority().issue(peer().during(before, now.plus(DAY))));

    assertThat(startupError())
        .contains(file + ": it is not a member of Org1MSP: ")
        .contains("'ca.org1'")
        .contains("is not valid until " + folder.authority().certificate().notBefore())
        .contains("; use a node certificate issued by");
  }

  @Test
  void certificateWithTwoRolesIsRejected() throws IOException {
    Path file = install(folder.authority().issue(peer().withUnits(List.of("peer", "client"))));

    assertThat(startupError())
        .contains(file + ": it is not a member of Org1MSP: ")
        .contains("'peer0.org1'")
        .contains("has more than one role")
        .contains("; use a node certificate issued by");
  }

  @Test
  void expiredAuthorityIsOnlyAWarning() throws IOException {
    Instant begin = now.minus(DAY.multipliedBy(10));
    CertificateAuthority ended =
        CertificateAuthority.root(
            new CertificateAuthority.Owner(
                "org1",
                SignatureProvider.select(ProviderPreference.AUTO).bouncyCastle(),
                new SecureRandom()),
            CertificateRequest.authority(
                "old.org1", KeyPairs.publicKey(keys), begin, now.minus(DAY)),
            keys,
            KeyAlgorithm.P256);
    Path file = msp.resolve("cacerts").resolve("ca.org1-cert.pem");
    Files.write(file, ended.certificate().pem().toArray());
    install(ended.issue(peer().during(begin.plus(DAY), now.plus(DAY))));

    try (LogCapture log = new LogCapture("dev.hearsay.crypto.BcCrypto");
        CommandInThread node = new CommandInThread("node", "--config", config())) {
      node.awaitOutput("of Org1MSP");

      assertThat(log.contains("WARN " + file + ": the CA certificate 'old.org1'", 1)).isTrue();
      assertThat(log.contains("expired at " + now.minus(DAY), 1)).isTrue();
    }
  }

  @Test
  void skippedFilesAreWarnings() throws IOException {
    Path stray = msp.resolve("cacerts").resolve("README");
    Files.writeString(stray, "The authorities of org1\n");
    Path authority = msp.resolve("cacerts").resolve("ca.org1-cert.pem");
    Files.move(authority, msp.resolve("cacerts").resolve("cert.pem"));

    try (LogCapture log = new LogCapture("dev.hearsay.crypto.msp.MspFiles");
        CommandInThread node = new CommandInThread("node", "--config", config())) {
      node.awaitOutput("of Org1MSP");

      assertThat(log.contains("WARN " + stray + ": skipped", 1)).isTrue();
      assertThat(log.contains("WARN " + authority + ": no such file", 1)).isTrue();
    }
  }
}
