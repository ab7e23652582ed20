// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.pki.SingleKeyManager;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A client cannot resume a TLS session, which would skip the check of its certificate. */
class SessionResumptionTest {

  /** BoringSSL serves clients that do not list these, the JDK's TLS all others. */
  private static final String[] BORING_SSL = {"ecdsa_secp256r1_sha256", "rsa_pss_rsae_sha256"};

  private static final String[] JDK = {"ecdsa_secp256r1_sha256", "ed25519"};

  @TempDir Path folder;
  @AutoClose private final TestNodes nodes = new TestNodes();

  static Stream<Arguments> clients() {
    return Stream.of(TlsVersion.values())
        .flatMap(version ->
            Stream.of(BORING_SSL, JDK)
                .map(algorithms -> Arguments.of(version, List.of(algorithms))));
  }

  @ParameterizedTest
  @MethodSource("clients")
  @Tag("slow")
  void clientOfARemovedAuthorityIsRejectedThoughItKeptItsSession(
      TlsVersion version, List<String> algorithms) throws IOException, GeneralSecurityException {
    TestAuthority kept = new TestAuthority(folder, "kept");
    TestAuthority removed = new TestAuthority(folder, "removed");
    CommStation node =
        nodes.started(
            TestNodes.verifyingClients(
                kept.issue("node", TestNodes.HOST), kept.root(), removed.root()));
    SSLContext client = client(removed.issue("client"));
    SSLParameters parameters = client.getDefaultSSLParameters();
    parameters.setProtocols(new String[] {version.protocol()});
    parameters.setSignatureSchemes(algorithms.toArray(String[]::new));
    parameters.setApplicationProtocols(new String[] {"h2"});

    assertThat(readFirstByte(client, parameters, node)).isNotNegative();
    TestNodes.grpc(node).replaceTrusted(List.of(Bytes.utf8(kept.rootPem())));

    assertThatThrownBy(() -> readFirstByte(client, parameters, node))
        .isInstanceOf(IOException.class);
  }

  /** A client that keeps its sessions. */
  private static SSLContext client(Issued files) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {
          new SingleKeyManager(TlsFileReader.certifiedKey(files.certificate(), files.key()))
        },
        InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
        null);
    return context;
  }

  /** The server's first byte of HTTP/2 follows its session tickets. */
  private static int readFirstByte(SSLContext client, SSLParameters parameters, CommStation node)
      throws IOException {
    try (SSLSocket socket =
        (SSLSocket)
            client.getSocketFactory().createSocket(TestNodes.HOST, node.endpoint().port())) {
      socket.setSoTimeout(60_000);
      socket.setSSLParameters(parameters);
      return socket.getInputStream().read();
    }
  }
}
