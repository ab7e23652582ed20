// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dials to host names of many kinds, which a table of names resolves to loopback addresses. */
@Tag("slow")
class EndpointResolverTest {

  private static final LinkId LINK = LinkId.outbound(1);
  private static final String SILENT = "127.0.0.2";
  private static final Map<String, List<String>> HOSTS =
      Map.of(
          "peer0_org1", List.of(TestNodes.HOST),
          "peer0_org1.example.com", List.of(TestNodes.HOST),
          "peer0.1org", List.of(TestNodes.HOST),
          "two.addresses", List.of(SILENT, TestNodes.HOST));

  private final TestNodes nodes =
      new TestNodes(
          new GrpcTransports(
              2, 10, EndpointResolverTest::lookUp, new ReceiveWindowTuner(0, System::nanoTime)));

  private static InetAddress[] lookUp(String host) throws UnknownHostException {
    List<InetAddress> found = new ArrayList<>();
    for (String address : HOSTS.getOrDefault(host, List.of(host))) {
      found.add(InetAddress.getByAddress(host, InetAddress.ofLiteral(address).getAddress()));
    }
    return found.toArray(InetAddress[]::new);
  }

  @AfterEach
  void closeAll() {
    nodes.close();
  }

  @Test
  void hostNameWithAnUnderscoreIsDialled() {
    CommStation server = nodes.startedPlaintext();
    CommStation client = nodes.startedPlaintext();

    client.comm().dial(LINK, at("peer0_org1", server));

    client.recorder().awaitUp(LINK);
  }

  @Test
  void certificatesAreCheckedForEveryHostNameThatGoAccepts(@TempDir Path folder) {
    TestAuthority authority = new TestAuthority(folder, "authority");
    CommStation server = secured(authority, "peer0_org1", "peer0.1org", "*.example.com");
    CommStation other = secured(authority, "peer1_org1", "peer1.1org", "*.example.org");
    CommStation client = secured(authority);

    List<String> hosts = List.of("peer0_org1", "peer0.1org", "peer0_org1.example.com");
    for (int i = 0; i < hosts.size(); i++) {
      client.comm().dial(LinkId.outbound(i), at(hosts.get(i), server));
      client.recorder().awaitUp(LinkId.outbound(i));

      LinkId wrong = LinkId.outbound(10 + i);
      client.comm().dial(wrong, at(hosts.get(i), other));
      CommReport.Down down = client.recorder().awaitDown(wrong);
      assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
      assertThat(down.detail()).contains(hosts.get(i) + " found");
    }
  }

  @Test
  void certificateOfAnUnknownAuthorityIsRejectedForAHostNameWithAnUnderscore(@TempDir Path folder) {
    CommStation server = secured(new TestAuthority(folder, "theirs"), "peer0_org1");
    CommStation client = secured(new TestAuthority(folder, "ours"));

    client.comm().dial(LINK, at("peer0_org1", server));

    assertThat(client.recorder().awaitDown(LINK).detail())
        .contains("not issued by a CA that this node trusts");
  }

  @Test
  void secondAddressIsReachedIfTheFirstIsSilent() throws IOException {
    Duration dial = Duration.ofSeconds(4);
    GrpcTimeouts timeouts =
        new GrpcTimeouts(
            dial, Duration.ofSeconds(15), dial, Duration.ofSeconds(15), Duration.ofSeconds(15));
    CommStation server = nodes.startedPlaintext();
    CommStation client = nodes.startedPlaintext(settings -> settings.withTimeouts(timeouts));

    try (SilentAddress _ = new SilentAddress(server.endpoint().port())) {
      client.comm().dial(LINK, at("two.addresses", server));
      client.recorder().awaitUp(LINK);
    }
  }

  @Test
  void reasonIsReportedIfNoAddressAcceptsTheConnection() {
    CommStation client = nodes.startedPlaintext();

    client.comm().dial(LINK, Endpoint.of("two.addresses", 1));

    assertThat(client.recorder().awaitDown(LINK).detail()).contains("refused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[:::]:7051", "[a:b]:7051", "a/b:7051"})
  void endpointThatNoHostCanHaveIsReported(String endpoint) {
    CommStation client = nodes.startedPlaintext();

    client.comm().dial(LINK, new Endpoint(endpoint));

    assertThat(client.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  private CommStation secured(TestAuthority authority, String... hosts) {
    return nodes.started(
        TestNodes.settings(TestNodes.tls(authority.issue("node", hosts), authority.root())));
  }

  private static Endpoint at(String host, CommStation server) {
    return Endpoint.of(host, server.endpoint().port());
  }

  /** An address that answers no request for a connection, since its queue of them is full. */
  private static final class SilentAddress implements AutoCloseable {

    private final ServerSocket listening;
    private final List<SocketChannel> waiting = new ArrayList<>();

    SilentAddress(int port) throws IOException {
      InetSocketAddress address = new InetSocketAddress(SILENT, port);
      listening = new ServerSocket(port, 1, address.getAddress());
      for (int i = 0; i < 8; i++) {
        SocketChannel channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(address);
      }
    }

    @Override
    public void close() throws IOException {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
      listening.close();
    }
  }
}
