// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.MountableFile;

/** Nodes with expired, renewed and forged certificates. */
@WithEngine
@Timeout(900)
@Tag("slow")
final class IdentityIT {
  private static final String NAME = "peer1.org1";
  private static final String MSP = "/etc/hearsay/msp";
  private static final int READABLE = 0755;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Long enough for a node to start and to be discovered on a busy machine. */
  private static final Duration SHORT_VALIDITY = Duration.ofSeconds(45);

  private static HearsayNetwork network;

  @BeforeAll
  static void start() {
    network =
        HearsayNetwork.of(ImageUnderTest.name())
            .organization("Org1MSP", 2)
            .organization("Org2MSP", 1)
            .start();
  }

  @AfterAll
  static void stop() {
    if (network != null) {
      network.close();
    }
  }

  @Test
  @Tag("nightly")
  void expiredNodeIsForgottenAndReturnsWithANewCertificate() {
    HearsayContainer node = network.node(NAME);
    network.awaitMembership();

    certify(node, Instant.now().plus(SHORT_VALIDITY));
    network.awaitMembership();
    awaitMembersOfOthers(1);
    certify(node, Instant.now().plus(Duration.ofDays(1)));

    network.awaitMembership();
  }

  @Test
  void nodeOfAnotherAuthorityWithTheSameNameIsRejected(@TempDir Path folder) {
    HearsayContainer node = network.node(NAME);
    network.awaitMembership();
    Path own = own().mspFolder();
    Path forged = new SampleNetwork(folder, 2).peer(1).mspFolder();

    restartWith(node, forged);
    awaitMembersOfOthers(1);
    await().atMost(TIMEOUT).until(() -> rejections(network.node("peer0.org1")) > 0);
    restartWith(node, own);

    network.awaitMembership();
  }

  private static void restartWith(HearsayContainer node, Path msp) {
    node.shutDown();
    node.copyFileToContainer(MountableFile.forHostPath(msp, READABLE), MSP);
    node.restart();
  }

  /** Restarts the node with a new key and a certificate that is valid until {@code until}. */
  private static void certify(HearsayContainer node, Instant until) {
    KeyPair keys =
        new KeyPairs(new BouncyCastleProvider(), new SecureRandom()).generate(KeyAlgorithm.P256);
    Bytes certificate =
        network.material().peerOrganizations().stream()
            .map(Organization::authorities)
            .findFirst()
            .orElseThrow()
            .identities()
            .issue(
                CertificateRequest.member(
                    NAME,
                    Role.PEER,
                    KeyPairs.publicKey(keys),
                    Instant.now().minusSeconds(60),
                    until))
            .pem();
    node.shutDown();
    node.copyFileToContainer(
        Transferable.of(certificate.toArray(), READABLE), MSP + "/signcerts/" + NAME + "-cert.pem");
    node.copyFileToContainer(
        Transferable.of(KeyPairs.privatePem(keys).toArray(), READABLE), MSP + "/keystore/priv_sk");
    node.restart();
  }

  private static Member own() {
    return network.material().peerOrganizations().getFirst().nodes().get(1);
  }

  private static void awaitMembersOfOthers(int expected) {
    for (HearsayContainer other : network.nodes()) {
      if (!other.equals(network.node(NAME))) {
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .untilAsserted(() -> assertThat(other.members()).isEqualTo(expected));
      }
    }
  }

  /** The number of identities that the node has rejected as foreign. */
  private static double rejections(HearsayContainer node) throws IOException {
    return node.metric("gossip_rejections_total{reason=\"FOREIGN_IDENTITY\"}");
  }
}
