// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.websocket;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.testkit.contracts.TlsAuthority;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.ByteChannel;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node verifies the certificate of a TLS-terminating proxy. */
@Timeout(300)
class ProxyCertificateTest {
  private static final String HOST = "127.0.0.1";

  @TempDir private Path directory;

  @Test
  void acceptsACertificateForTheDialedHost() {
    assertThatCode(() -> handshakeWithCertificateFor(HOST)).doesNotThrowAnyException();
  }

  @Test
  void rejectsACertificateForAnotherHost() {
    assertThatIOException().isThrownBy(() -> handshakeWithCertificateFor("other.invalid"));
  }

  private void handshakeWithCertificateFor(String host) throws IOException {
    TlsAuthority ca = new TlsAuthority(directory, "ca");
    TlsCredentials files = ca.issue(host, ca);
    JdkSslContext tls =
        (JdkSslContext)
            SslContextBuilder.forServer(files.certificate().toFile(), files.key().toFile())
                .sslProvider(SslProvider.JDK)
                .build();
    try (ServerSocket proxy =
        tls.context()
            .getServerSocketFactory()
            .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = String.valueOf(proxy.getLocalPort());
      WebSocketTransport transport =
          new WebSocketTransport(
              Map.of(
                  "HEARSAY_WEBSOCKET_TLS_PORTS",
                  port,
                  "HEARSAY_WEBSOCKET_CA",
                  ca.root().toString()));
      ByteChannel dialed = transport.dial(new Endpoint(HOST + ":" + port)).bytes();
      try (dialed;
          SSLSocket accepted = (SSLSocket) proxy.accept()) {
        accepted.startHandshake();
      }
    }
  }
}
