// SPDX-License-Identifier: Apache-2.0
package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.event.GossipEvent;
import io.grpc.BindableService;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.grpc.server.ServerBuilderCustomizer;

class ApplicationTest {
  /** The test times out if the server waits for the peer's stream during its grace period. */
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void checksTokensServesAPeerAndShutsDown(@TempDir Path keys) throws Exception {
    var network = new ExampleNetwork(keys, 2);
    Path directory = network.peer("Org1MSP", 0);
    int port = freePort();
    var discovered = new CountDownLatch(1);
    var application =
        SpringApplication.run(
            Application.class,
            "--token=secret",
            "--gossip.directory=" + directory,
            "--gossip.endpoint=localhost:" + port,
            "--spring.grpc.server.address=127.0.0.1",
            "--spring.grpc.server.port=" + port,
            "--spring.grpc.server.shutdown.grace-period=1h",
            "--spring.lifecycle.timeout-per-shutdown-phase=1h");
    var peer =
        EmbeddedNode.member("Org1MSP", network.peer("Org1MSP", 1))
            .endpoint("localhost:0")
            .bootstrap("localhost:" + port)
            .metrics(event -> {
              if (event instanceof GossipEvent.MemberAlive) {
                discovered.countDown();
              }
            });

    // The application is closed first, while the peer is still connected.
    try (var connected = peer.start();
        application) {
      assertEquals(Status.Code.OK, call(directory, port, "secret"));
      assertEquals(Status.Code.UNAUTHENTICATED, call(directory, port, "wrong"));
      discovered.await();
    }
  }

  @EnableAutoConfiguration
  static class WithUnshadedCustomizer {
    @Bean
    BindableService health() {
      return new HealthStatusManager().getHealthService();
    }

    @Bean
    ServerBuilderCustomizer<io.grpc.netty.NettyServerBuilder> limits() {
      return server -> server.maxInboundMessageSize(1024);
    }
  }

  @Test
  void customizerThatSpringWouldSkipStopsTheApplication() {
    var failure =
        assertThrows(
            RuntimeException.class,
            () ->
                SpringApplication.run(
                    WithUnshadedCustomizer.class,
                    "--spring.config.name=none",
                    "--spring.grpc.server.address=127.0.0.1",
                    "--spring.grpc.server.port=0"));

    String message = NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
    assertTrue(message.contains("customizer 'limits'"), message);
  }

  private static Status.Code call(Path directory, int port, String token) throws IOException {
    var tls =
        TlsChannelCredentials.newBuilder().trustManager(directory.resolve("tls/ca.crt").toFile());
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress("localhost", port, tls.build()).build();
    var headers = new Metadata();
    headers.put(Application.TOKEN, token);
    try {
      HealthGrpc.newBlockingStub(channel)
          .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
          .check(HealthCheckRequest.getDefaultInstance());
      return Status.Code.OK;
    } catch (StatusRuntimeException refused) {
      return refused.getStatus().getCode();
    } finally {
      channel.shutdownNow();
    }
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
