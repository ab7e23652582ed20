// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.grpc.TestNodes.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed dial mentions the MTU only if TCP connected and the TLS handshake timed out. */
class StalledHandshakeTest {

  private static final Duration LONG = Duration.ofSeconds(15);
  private static final GrpcTimeouts SHORT_DIAL =
      new GrpcTimeouts(Duration.ofMillis(100), LONG, LONG, LONG, LONG);

  @AutoClose private final TestNodes nodes = new TestNodes();
  @AutoClose private final ServerSocket silent;
  private final GrpcSettings settings;

  StalledHandshakeTest(@TempDir Path directory) throws IOException {
    TestAuthority authority = new TestAuthority(directory, "authority");
    settings = TestNodes.settings(TestNodes.tls(authority.issue("node", HOST), authority.root()));
    silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  }

  @Test
  void dialToASilentServerNamesTheHandshakeAndTheMtu() {
    CommStation client = nodes.started(settings.withTimeouts(SHORT_DIAL));
    Endpoint server = Endpoint.of(HOST, silent.getLocalPort());

    // On a slow machine, a dial can time out before it has connected.
    Stream<String> failures =
        Stream.generate(() -> nodes.failedDial(client, server))
            .limit(50)
            .dropWhile(failure -> failure.contains("no connection within"));

    assertThat(failures.findFirst().orElse("")).contains("TLS handshake timed out", "MTU");
  }

  @Test
  void silentProxyIsNotAStalledHandshake() {
    CommStation client =
        nodes
            .node(settings.withTimeouts(SHORT_DIAL), "http://" + HOST + ":" + silent.getLocalPort())
            .start();

    assertThat(nodes.failedDial(client, Endpoint.of("peer.test", 1)))
        .contains("failed at the proxy")
        .endsWith("no connection within 100 ms");
  }

  @Test
  void plaintextServerIsNotAStalledHandshake() {
    assertThat(nodes.failedDial(nodes.started(settings), nodes.startedPlaintext().endpoint()))
        .doesNotContain("MTU");
  }

  /** Netty's timer fires first if the configured timeout is longer than ten seconds. */
  @Test
  void timeoutOfNettyHasTheSameText() throws GeneralSecurityException {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    SslHandler tls = new SslHandler(engine);
    EmbeddedChannel socket = new EmbeddedChannel(tls);

    socket.advanceTimeBy(tls.getHandshakeTimeoutMillis(), TimeUnit.MILLISECONDS);
    socket.runScheduledPendingTasks();
    socket.releaseOutbound();

    assertThat(StatusText.of(tls.handshakeFuture().cause()))
        .contains("TLS handshake timed out", "MTU");
  }
}
