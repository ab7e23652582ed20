// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is wrong with a configuration ends in one line that names it, and exit code 2. */
@Tag("slow")
class NodeErrorsTest {
  @TempDir private Path temporary;
  private NodeFolder folder;

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
  }

  @Test
  void missingConfigurationIsReported() {
    assertThat(errorOf(temporary.resolve("absent.yaml"))).contains("absent.yaml: no such file");
  }

  @Test
  void missingOptionIsReported() {
    CommandResult result = CommandResult.of("node");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err().lines().toList()).singleElement().asString().contains("--config");
  }

  @Test
  void unknownKeyIsReportedWithTheMostSimilarOne() {
    folder.with("peer.gossip.bootstrp", "localhost:7051");

    assertThat(errorOf()).contains("peer.gossip.bootstrp").contains("peer.gossip.bootstrap");
  }

  @Test
  void malformedEndpointsAreReported() {
    folder.with("peer.gossip.endpoint", "somewhere");
    assertThat(errorOf()).contains("peer.gossip.endpoint is 'somewhere'").contains("host:port");

    folder.with("peer.gossip.endpoint", "localhost:7051");
    folder.with("peer.gossip.externalEndpoint", "localhost:70510");
    assertThat(errorOf()).contains("peer.gossip.externalEndpoint is 'localhost:70510'");

    folder.without("peer.gossip.externalEndpoint").with("peer.gossip.bootstrap", "one,two");
    assertThat(errorOf()).contains("peer.gossip.bootstrap").contains("one");
  }

  @Test
  void addressWithoutPortIsRejectedAsInternalEndpoint() {
    folder.without("peer.gossip.endpoint").with("peer.address", "peer0");

    assertThat(errorOf()).contains("peer.address is 'peer0'").contains("host:port");
  }

  @Test
  void missingMspFolderIsReported() {
    folder.with("peer.mspConfigPath", "nowhere");

    assertThat(errorOf()).contains("peer.mspConfigPath").contains("nowhere");
  }

  @Test
  void missingKeyIsReportedWithItsFolder() {
    Path keystore = folder.peer(0).mspFolder().resolve("keystore");
    NodeFolder.clear(keystore);

    assertThat(errorOf()).contains(keystore.toString());
  }

  @Test
  void keyOfAnotherCertificateIsRejected() {
    Path keystore = folder.peer(0).mspFolder().resolve("keystore");
    NodeFolder.replace(keystore, folder.peer(1).mspFolder().resolve("keystore"));

    assertThat(errorOf()).contains(keystore.toString()).contains("signcerts");
  }

  @Test
  void anyMspIdentifierIsAccepted() {
    folder.with("peer.localMspId", "AnyMSP");

    CommandInThread node =
        new CommandInThread("node", "--config", folder.write("core.yaml").toString());
    node.awaitOutput("of AnyMSP");
    assertThat(node.interrupt()).isZero();
  }

  @Test
  void missingTlsFileIsReported() {
    folder.with("peer.tls.key.file", "absent.key");

    assertThat(errorOf()).contains("peer.tls.key.file").contains("absent.key");
  }

  @Test
  void tlsKeyOfAnotherCertificateIsRejected() {
    Path other = folder.peer(1).tlsFolder().resolve("server.key");
    folder.with("peer.tls.key.file", other.toString());

    assertThat(errorOf()).contains(other.toString()).contains("does not match the certificate");
  }

  @Test
  void fileThatIsNoCertificateIsRejected() throws IOException {
    Path garbage = Files.writeString(temporary.resolve("garbage.crt"), "-----BEGIN WHAT-----");
    folder.with("peer.tls.cert.file", garbage.toString());

    assertThat(errorOf()).contains(garbage.toString());
  }

  @Test
  void tlsWithoutFilesIsRejected() {
    folder.without("peer.tls.cert.file");

    assertThat(errorOf()).contains("peer.tls.cert.file").contains("required when TLS is enabled");
  }

  @Test
  void portInUseIsReported() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      folder.with("peer.listenAddress", address);

      assertThat(errorOf()).contains(address);
    }
  }

  @Test
  void metricsPortInUseIsReported() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      folder.with("metrics.provider", "prometheus");
      folder.with("operations.listenAddress", "127.0.0.1:" + taken.getLocalPort());

      assertThat(errorOf())
          .contains("operations.listenAddress")
          .contains("127.0.0.1:" + taken.getLocalPort());

      folder.without("operations.listenAddress");
      folder.with("metrics.address", "127.0.0.1:" + taken.getLocalPort());
      assertThat(errorOf()).startsWith("hearsay: metrics.address: cannot serve metrics");
    }
  }

  @Test
  void contradictoryTimesAreReported() {
    folder.with("peer.gossip.aliveTimeInterval", "30s");
    folder.with("peer.gossip.aliveExpirationTimeout", "10s");

    assertThat(errorOf()).contains("aliveExpirationTimeout").contains("aliveTimeInterval");
  }

  @Test
  void unknownSignatureProviderIsRejected() {
    folder.with("hearsay.signatureProvider", "abacus");

    assertThat(errorOf()).contains("hearsay.signatureProvider").contains("abacus");
  }

  private String errorOf() {
    return errorOf(folder.write("core.yaml"));
  }

  private static String errorOf(Path config) {
    CommandResult result = CommandResult.of("node", "--config", config.toString());

    assertThat(result.exitCode()).as(result.err()).isEqualTo(2);
    assertThat(result.err().lines().toList()).singleElement().asString().startsWith("hearsay: ");
    return result.err();
  }
}
