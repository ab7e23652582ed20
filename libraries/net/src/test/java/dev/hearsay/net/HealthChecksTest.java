// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class HealthChecksTest {
  @Test
  void writeToAClosedConnectionIsADisconnectInAnyLanguage() throws IOException {
    IOException translated = new IOException("Relais brisé (pipe)");
    translated.setStackTrace(failedWrite().getStackTrace());

    assertThat(HealthChecks.isDisconnect(new SSLException(translated))).isTrue();
  }

  @Test
  void badCertificatesAndGarbageAreNotDisconnects() {
    assertThat(
            List.of(
                new SSLException(new CertificateException("expired")),
                new SSLException(new IOException("Invalid DER encoding")),
                new SSLException("Unsupported or unrecognized SSL message"),
                new IOException("the other side does not read its responses")))
        .noneMatch(HealthChecks::isDisconnect);
  }

  private static IOException failedWrite() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SocketChannel client = SocketChannel.open(server.getLocalSocketAddress())) {
      server.accept().close();
      return catchIOException(() -> {
        while (true) {
          client.write(ByteBuffer.allocate(1024));
        }
      });
    }
  }
}
