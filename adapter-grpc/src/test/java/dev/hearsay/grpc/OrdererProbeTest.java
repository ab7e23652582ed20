// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An orderer logs an error for each connection that closes during its TLS handshake. */
class OrdererProbeTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final GrpcTransports transports = new GrpcTransports(1);

  private final ClientChannels channels =
      new ClientChannels(
          transports,
          HttpsProxy.at(""),
          MINUTE,
          MINUTE,
          MINUTE,
          GrpcLimits.Sizes.DEFAULTS,
          new TransportSecurity.Plaintext());

  @Test
  void lateConnectionCountsAsAFailureButStaysOpenUntilTheOrdererResponds()
      throws IOException, InterruptedException {
    try (ServerSocket paused = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      ManagedChannel channel =
          channels.newTrialChannel(Endpoint.of("127.0.0.1", paused.getLocalPort()), null);
      CompletableFuture<Boolean> hasOpened = new CompletableFuture<>();

      OrdererProbe.connect(channel, Duration.ofMillis(200), hasOpened::complete);

      assertThat(hasOpened.join()).isFalse();
      assertThat(channel.isShutdown()).isFalse();
      paused.accept().close();
      assertThat(channel.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void handshakeOfATrialConnectionOutlastsNettysTimeout() throws SSLException {
    EmbeddedChannel socket = new EmbeddedChannel(new ClientChannels.NoHandshakeTimeout());
    SslHandler tls =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .build()
            .newHandler(socket.alloc());
    socket.pipeline().addLast(tls);

    socket.advanceTimeBy(1, TimeUnit.MINUTES);
    socket.runScheduledPendingTasks();

    assertThat(socket.outboundMessages()).as("the ClientHello").isNotEmpty();
    assertThat(tls.handshakeFuture().isDone()).isFalse();
    socket.releaseOutbound();
  }
}
