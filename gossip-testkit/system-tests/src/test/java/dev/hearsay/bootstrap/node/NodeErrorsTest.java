// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What is wrong with a configuration ends in one line that names it, and exit code 2. {@code
 * ConfigurationErrorsTest} has the errors that reading the configuration finds.
 */
@Tag("slow")
class NodeErrorsTest extends NodeFixture {

  @Test
  void missingOptionIsReported() {
    CommandResult result = Cli.run("node");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err().lines().toList()).singleElement().asString().contains("--config");
  }

  @Test
  void unknownKeyIsReportedWithTheMostSimilarOne() {
    folder.with("peer.gossip.bootstrp", "localhost:7051");

    assertThat(startupError()).contains("peer.gossip.bootstrp").contains("peer.gossip.bootstrap");
  }

  @Test
  void missingKeyIsReportedWithItsFolder() {
    Path keystore = folder.peer(0).mspFolder().resolve("keystore");
    NodeFolder.clear(keystore);

    assertThat(startupError()).contains(keystore.toString());
  }

  @Test
  void keyOfAnotherCertificateIsRejected() {
    Path keystore = folder.peer(0).mspFolder().resolve("keystore");
    NodeFolder.replace(keystore, folder.peer(1).mspFolder().resolve("keystore"));

    assertThat(startupError()).contains(keystore.toString()).contains("signcerts");
  }

  @Test
  void anyMspIdentifierIsAccepted() {
    folder.with("peer.localMspId", "AnyMSP");

    CommandInThread node = new CommandInThread("node", "--config", config());
    node.awaitOutput("of AnyMSP");
    assertThat(node.interrupt()).isZero();
  }

  @Test
  void tlsKeyOfAnotherCertificateIsRejected() {
    Path other = folder.peer(1).tlsFolder().resolve("server.key");
    folder.with("peer.tls.key.file", other.toString());

    assertThat(startupError())
        .contains(other.toString())
        .contains("does not match the certificate");
  }

  @Test
  void fileThatIsNoCertificateIsRejected() throws IOException {
    Path garbage = Files.writeString(temporary.resolve("garbage.crt"), "-----BEGIN WHAT-----");
    folder.with("peer.tls.cert.file", garbage.toString());

    assertThat(startupError()).contains(garbage.toString());
  }

  @Test
  void portInUseIsReported() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      folder.with("peer.listenAddress", address);

      assertThat(startupError()).contains(address);
    }
  }

  @Test
  void metricsPortInUseIsReported() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      folder.with("metrics.provider", "prometheus");
      folder.with("operations.listenAddress", "127.0.0.1:" + taken.getLocalPort());

      assertThat(startupError())
          .contains("operations.listenAddress")
          .contains("127.0.0.1:" + taken.getLocalPort());

      folder.without("operations.listenAddress");
      folder.with("metrics.address", "127.0.0.1:" + taken.getLocalPort());
      assertThat(startupError()).startsWith("hearsay: metrics.address: cannot serve metrics");
    }
  }

  @Test
  void unknownSignatureProviderIsRejected() {
    folder.with("hearsay.signatureProvider", "abacus");

    assertThat(startupError()).contains("hearsay.signatureProvider").contains("abacus");
  }
}
