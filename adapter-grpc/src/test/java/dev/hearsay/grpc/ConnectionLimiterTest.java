// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.net.ConnectionLimiter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {

  private final List<String> refused = new ArrayList<>();

  private ConnectionLimiter limiterFor(int connections, int perAddress) {
    return new ConnectionLimiter(
        connections,
        perAddress,
        (reason, host, detail) -> refused.add(reason + " " + host + ": " + detail));
  }

  @Test
  void closedConnectionIsNoLongerCounted() {
    ConnectionLimiter limiter = limiterFor(10, 1);
    EmbeddedChannel first = new EmbeddedChannel();
    assertThat(GrpcServer.admit(limiter, first)).isTrue();
    assertThat(GrpcServer.admit(limiter, new EmbeddedChannel())).isFalse();

    assertThat(first.close().isSuccess()).isTrue();

    assertThat(GrpcServer.admit(limiter, new EmbeddedChannel())).isTrue();
    assertThat(refused)
        .containsExactly("TOO_MANY_LINKS embedded: more than 1 connections from one address");
  }

  @Test
  void rejectedConnectionIsNotCounted() {
    ConnectionLimiter limiter = limiterFor(1, 10);
    EmbeddedChannel first = new EmbeddedChannel();
    assertThat(GrpcServer.admit(limiter, first)).isTrue();
    for (int i = 0; i < 20; i++) {
      assertThat(GrpcServer.admit(limiter, new EmbeddedChannel())).isFalse();
    }

    assertThat(first.close().isSuccess()).isTrue();

    assertThat(GrpcServer.admit(limiter, new EmbeddedChannel())).isTrue();
    assertThat(refused)
        .hasSize(20)
        .containsOnly("TOO_MANY_LINKS embedded: more than 1 connections");
  }
}
