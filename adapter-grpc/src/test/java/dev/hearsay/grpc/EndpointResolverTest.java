// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.fixtures.network.SilentHosts;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.CommStation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
          "two.addresses", List.of(SILENT, TestNodes.HOST),
          "seven.addresses",
              Stream.concat(SilentHosts.addresses(6).stream(), Stream.of(TestNodes.HOST)).toList());

  @AutoClose
  private final TestNodes nodes =
      new TestNodes(
          new GrpcTransports(
              2, 10, EndpointResolverTest::lookUp, new ReceiveWindowTuner(0, System::nanoTime)));

  private static InetAddress[] lookUp(String host) throws UnknownHostException {
    List<InetAddress> found = new ArrayList<>();
    for (String address : HOSTS.getOrDefault(host, List.of(host))) {
      found.add(InetAddress.getByAddress(host, InetAddress.getByName(address).getAddress()));
    }
    return found.toArray(InetAddress[]::new);
  }

  @Test
  void certificatesAreCheckedForEveryHostNameThatGoAccepts(@TempDir Path folder) {
    TestAuthority authority = new TestAuthority(folder, "authority");
    CommStation server = nodes.secured(authority, "peer0_org1", "peer0.1org", "*.example.com");
    CommStation other = nodes.secured(authority, "peer1_org1", "peer1.1org", "*.example.org");
    CommStation client = nodes.secured(authority);

    List<String> hosts = List.of("peer0_org1", "peer0.1org", "peer0_org1.example.com");
    for (int i = 0; i < hosts.size(); i++) {
      client.comm().dial(LinkId.outbound(i), at(hosts.get(i), server));
      client.recorder().awaitUp(LinkId.outbound(i));

      assertThat(nodes.failedDial(client, at(hosts.get(i), other)))
          .contains(hosts.get(i) + " found");
    }
  }

  @Test
  void certificateOfAnUnknownAuthorityIsRejectedForAHostNameWithAnUnderscore(@TempDir Path folder) {
    CommStation server = nodes.secured(new TestAuthority(folder, "theirs"), "peer0_org1");
    CommStation client = nodes.secured(new TestAuthority(folder, "ours"));

    assertThat(nodes.failedDial(client, at("peer0_org1", server)))
        .contains("not issued by a CA that this node trusts");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void secondAddressIsReachedIfTheFirstIsSilent() throws IOException {
    Duration dial = Duration.ofSeconds(4);
    GrpcTimeouts timeouts =
        new GrpcTimeouts(
            dial, Duration.ofSeconds(15), dial, Duration.ofSeconds(15), Duration.ofSeconds(15));
    CommStation server = nodes.startedPlaintext();
    CommStation client = nodes.startedPlaintext(settings -> settings.withTimeouts(timeouts));

    try (SilentHosts _ = new SilentHosts(1, server.endpoint().port())) {
      client.comm().dial(LINK, at("two.addresses", server));
      client.recorder().awaitUp(LINK);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void repeatedDialsGetPastMoreSilentAddressesThanOneDialHasTimeFor() throws IOException {
    Endpoint server = at("seven.addresses", nodes.startedPlaintext());

    try (SilentHosts _ = new SilentHosts(6, server.port())) {
      assertThat(impatientPings(server).findFirst())
          .as("each address gets a third")
          .contains(false);
      assertThat(impatientPings(server).limit(30).anyMatch(answered -> answered)).isTrue();
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void repeatedDialsGetPastAFrozenServer() throws IOException {
    Endpoint server = at("two.addresses", nodes.startedPlaintext());

    try (ServerSocket frozen = new ServerSocket(server.port(), 50, lookUp(SILENT)[0])) {
      assertThat(impatientPings(server).limit(30).anyMatch(answered -> answered)).isTrue();
    }
  }

  /** Returns whether each ping is answered. The pings come from new nodes with a short timeout. */
  private Stream<Boolean> impatientPings(Endpoint server) {
    Duration ample = TestNodes.LONG_TIMEOUTS.dial();
    GrpcTimeouts timeouts = new GrpcTimeouts(Duration.ofMillis(900), ample, ample, ample, ample);
    return Stream.generate(
            () -> nodes.startedPlaintext(settings -> settings.withTimeouts(timeouts)))
        .map(client -> TestNodes.isAnswered(client, server));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void onlyThePinnedAddressIsDialedAndTheCertificateIsCheckedForTheName(@TempDir Path folder) {
    TestAuthority authority = new TestAuthority(folder, "authority");
    Endpoint named = at("two.addresses", nodes.secured(authority, "two.addresses"));
    Endpoint unnamed = at("two.addresses", nodes.secured(authority, TestNodes.HOST));
    CommStation client = nodes.secured(authority);

    client.comm().dial(LINK, named.pinnedTo(TestNodes.HOST));

    client.recorder().awaitUp(LINK);
    assertThat(nodes.failedDial(client, named.pinnedTo(SILENT))).contains(refusal());
    assertThat(nodes.failedDial(client, unnamed.pinnedTo(TestNodes.HOST)))
        .contains("two.addresses");
  }

  @Test
  void addressesAreListedUnlessTheLookupFailsOrIsLeftToAProxy() {
    GrpcSettings settings = TestNodes.settings(new TransportSecurity.Plaintext());
    Comm.Resolver direct = nodes.node(settings).comm().resolver().orElseThrow();
    Comm.Resolver proxied =
        nodes.node(settings, "http://127.0.0.1:1").comm().resolver().orElseThrow();
    Endpoint name = Endpoint.of("two.addresses", 1);

    assertThat(direct.addressesOf(name)).containsExactly(SILENT, TestNodes.HOST);
    assertThat(direct.addressesOf(Endpoint.of("unknown", 1))).isEmpty();
    assertThat(proxied.addressesOf(name)).isEmpty();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void reasonIsReportedIfNoAddressAcceptsTheConnection() {
    CommStation client = nodes.startedPlaintext();

    assertThat(nodes.failedDial(client, Endpoint.of("two.addresses", 1))).contains(refusal());
  }

  /** Returns the operating system's message for a refused connection, in the user's language. */
  private static String refusal() {
    return String.valueOf(
        catchIOException(() -> new Socket(InetAddress.getLoopbackAddress(), 1).close())
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"[:::]:7051", "[a:b]:7051", "a/b:7051"})
  void endpointThatNoHostCanHaveIsReported(String endpoint) {
    CommStation client = nodes.startedPlaintext();

    nodes.failedDial(client, new Endpoint(endpoint));
  }

  private static Endpoint at(String host, CommStation server) {
    return Endpoint.of(host, server.endpoint().port());
  }
}
