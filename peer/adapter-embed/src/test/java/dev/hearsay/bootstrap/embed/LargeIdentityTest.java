// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose certificates are as large as those of SLH-DSA, or larger. */
@Timeout(300)
class LargeIdentityTest {
  private static final int LARGEST_SLH_DSA_SIGNATURE = 49_856;

  @TempDir private Path folder;

  /** Replaces the certificate of a member with one that has a large extension. */
  private static void pad(SampleNetwork keys, Path member, Role role, int bytes)
      throws IOException {
    var organization = role == Role.PEER ? keys.firstOrg() : keys.ordererOrg();
    Path file = member.resolve("msp/signcerts/" + member.getFileName() + "-cert.pem");
    Certificate old = Certificate.parsePem(PemFile.read(file)).orElseThrow();
    CertificateRequest request =
        CertificateRequest.member(
                old.commonName(), role, old.publicKey(), old.notBefore(), old.notAfter())
            .with(new Extension(new ASN1ObjectIdentifier("1.2.3.4"), false, new byte[bytes]));
    Files.write(file, organization.authorities().identities().issue(request).pem().toArray());
  }

  @Test
  void nodesFindEachOtherAndExchangeABlockOfALargeOrderer()
      throws IOException, InterruptedException {
    SampleChannel network = SampleChannel.create(folder);
    pad(network.keys(), network.peer(0), Role.PEER, LARGEST_SLH_DSA_SIGNATURE);
    pad(network.keys(), network.peer(1), Role.PEER, 70_000);
    pad(network.keys(), network.keys().orderer().resolveSibling(""), Role.ORDERER, 70_000);
    BlockingQueue<Long> received = new LinkedBlockingQueue<>();

    try (EmbeddedNode first = network.first().channel(network.genesis()).start();
        EmbeddedNode second =
            network
                .second(first)
                .channel(
                    network.genesis(),
                    folder.resolve("blocks.log"),
                    block -> received.add(block.number()))
                .start()) {
      first.publish(network.orderer().next("a payload").serialized());

      assertThat(received.take()).isEqualTo(1);
      assertThat(second.termination().toCompletableFuture()).isNotDone();
    }
  }

  @Test
  void nodeWhoseIdentityIsTooLargeSaysSoAtStartup() throws IOException {
    SampleChannel network = SampleChannel.create(folder);
    pad(network.keys(), network.peer(0), Role.PEER, 80_000);

    assertThatThrownBy(network.first()::start)
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("peer0.org1-cert.pem")
        .hasMessageFindingMatch("the identity has 10\\d{4} bytes; the limit is 98304");
  }
}
