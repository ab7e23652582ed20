// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.network.SilentHosts;
import dev.hearsay.net.NameLookups;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name whose first two addresses do not lead to a node. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class SilentAddressTest {
  private static InetAddress[] lookUp(String host) {
    return Stream.concat(SilentHosts.addresses(2).stream(), Stream.of(TestNodes.HOST))
        .map(literal -> new InetSocketAddress(literal, 0).getAddress())
        .toArray(InetAddress[]::new);
  }

  /** A frozen server accepts connections, and then sends nothing. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatedDialsGetPastSilentAddressesAndAFrozenServer(boolean isFrozen) throws Exception {
    try (NameLookups lookups = TcpTransport.newLookups(SilentAddressTest::lookUp);
        TestNodes nodes = new TestNodes()) {
      Endpoint named = Endpoint.of("three.test", nodes.start(values -> {}).endpoint().port());
      CommStation client =
          nodes.start(
              new TcpTransport(lookups),
              null,
              values -> values.openTimeout = Duration.ofMillis(2_500));

      try (AutoCloseable _ =
          isFrozen
              ? new ServerSocket(named.port(), 50, lookUp("")[0])
              : new SilentHosts(2, named.port())) {
        assertThat(LongStream.range(0, 10).anyMatch(token -> isAnswered(client, token, named)))
            .isTrue();
      }
    }
  }

  private static boolean isAnswered(CommStation client, long token, Endpoint server) {
    client.comm().ping(token, server);
    return client
        .recorder()
        .await(CommReport.Pinged.class, ping -> ping.token() == token)
        .answered();
  }
}
