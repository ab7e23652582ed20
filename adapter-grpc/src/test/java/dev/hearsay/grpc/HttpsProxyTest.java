// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.testkit.contracts.OrdererRecorder.Ended;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Environment variables as Go programs read them. */
class HttpsProxyTest {

  private static final String HOST = "orderer.example";

  // ---- peers

  static Stream<Arguments> credentials() {
    return Stream.of(
        Arguments.of("me", "me:"),
        Arguments.of("me:" + "a+%2F".repeat(3_000), "me:" + "a+/".repeat(3_000)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("credentials")
  void peerBehindAProxyIsReachedByTheNameThatTheProxyKnows(String inUrl, String sent)
      throws IOException {
    try (ConnectProxy proxy = new ConnectProxy("200 OK");
        TestNodes nodes = new TestNodes()) {
      GrpcSettings settings = TestNodes.settings(new TransportSecurity.Plaintext());
      int port = nodes.started(settings).endpoint().port();
      String url = "http://" + inUrl + "@" + proxy.endpoint();
      CommStation client = nodes.node(settings, url).start();

      assertThat(TestNodes.isAnswered(client, Endpoint.of("peer.example", port))).isTrue();
      byte[] credentials = sent.getBytes(StandardCharsets.US_ASCII);
      assertThat(proxy.requests())
          .singleElement()
          .asString()
          .startsWith("CONNECT peer.example:" + port)
          .contains("Basic " + Base64.getEncoder().encodeToString(credentials) + "\r\n");
    }
  }

  @Test
  void malformedAddressIsRefusedAtOnceAndNotRepeated() {
    assertThatThrownBy(() -> HttpsProxy.at("http://me:secret@"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("the proxy URL is malformed")
        .hasMessageNotContaining("secret");
  }

  // ---- orderers

  @Test
  void ordererBehindAProxyIsReachedByTheNameThatTheProxyKnows(@TempDir Path folder)
      throws IOException {
    TestAuthority authority = new TestAuthority(folder, "authority");
    OrdererRecorder recorder = new OrdererRecorder();
    try (ConnectProxy proxy = new ConnectProxy("200 OK");
        TestOrderers orderers = new TestOrderers(authority)) {
      TestOrderer orderer = orderers.start(authority.issue("orderer", HOST));
      orderer.order(1);
      Endpoint named = Endpoint.of(HOST, orderer.orderer().endpoint().port());
      GrpcOrdererClient client =
          orderers.client(Map.of("HTTPS_PROXY", "http://me:p%40ss@" + proxy.endpoint()));
      client.start(recorder);

      client.deliver(1, new Orderer(named, orderers.tlsRoots()), request());
      client.request(1, 1);

      assertThat(recorder.awaitBlocks(1, 1)).hasSize(1);
      assertThat(proxy.requests())
          .singleElement()
          .asString()
          .startsWith("CONNECT " + named + " HTTP/1.1")
          .containsIgnoringCase("proxy-authorization: Basic bWU6cEBzcw==");
    }
  }

  @Test
  void refusalOfTheProxyIsReported(@TempDir Path folder) throws IOException {
    OrdererRecorder recorder = new OrdererRecorder();
    try (ConnectProxy proxy = new ConnectProxy("403 Forbidden");
        TestOrderers orderers = new TestOrderers(new TestAuthority(folder, "authority"))) {
      GrpcOrdererClient client = orderers.client(Map.of("https_proxy", proxy.endpoint().text()));
      client.start(recorder);

      client.deliver(1, new Orderer(Endpoint.of(HOST, 7050), orderers.tlsRoots()), request());

      Ended end = recorder.awaitEnd(1);
      assertThat(end.cause()).isEqualTo(DeliveryEnd.UNREACHABLE);
      assertThat(end.detail()).contains(proxy.endpoint().text(), HOST, "403 Forbidden");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void proxyThatIsDownOrHangsIsNamedWithoutItsPassword(boolean hangs, @TempDir Path folder)
      throws IOException {
    OrdererRecorder recorder = new OrdererRecorder();
    try (ServerSocket hanging = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        TestOrderers orderers = new TestOrderers(new TestAuthority(folder, "authority"));
        TestNodes nodes = new TestNodes()) {
      Endpoint proxy = Endpoint.of(TestNodes.HOST, hangs ? hanging.getLocalPort() : 1);
      String url = "http://me:sesame@" + proxy;
      Duration timeout = hangs ? Duration.ofMillis(200) : TestNodes.LONG_TIMEOUTS.dial();
      GrpcOrdererClient client = orderers.client(timeout, Map.of("HTTPS_PROXY", url));
      client.start(recorder);
      GrpcSettings settings =
          TestNodes.settings(new TransportSecurity.Plaintext())
              .withTimeouts(new GrpcTimeouts(timeout, timeout, timeout, timeout, timeout));

      client.deliver(1, new Orderer(Endpoint.of(HOST, 7050), orderers.tlsRoots()), request());
      String toPeer = nodes.failedDial(nodes.node(settings, url).start(), Endpoint.of(HOST, 7051));

      assertThat(List.of(recorder.awaitEnd(1).detail(), toPeer))
          .allSatisfy(detail ->
              assertThat(detail).contains("failed at the proxy " + proxy).doesNotContain("sesame"));
    }
  }

  @Test
  void failureBehindAWorkingProxyDoesNotBlameTheProxy(@TempDir Path folder) throws IOException {
    TestAuthority authority = new TestAuthority(folder, "authority");
    OrdererRecorder recorder = new OrdererRecorder();
    try (ConnectProxy proxy = new ConnectProxy("200 OK");
        TestOrderers orderers = new TestOrderers(authority)) {
      TestOrderer orderer = orderers.start(authority.issue("orderer", "other.example"));
      Endpoint named = Endpoint.of(HOST, orderer.orderer().endpoint().port());
      GrpcOrdererClient client = orderers.client(Map.of("HTTPS_PROXY", proxy.endpoint().text()));
      client.start(recorder);

      client.deliver(1, new Orderer(named, orderers.tlsRoots()), request());

      assertThat(recorder.awaitEnd(1).detail())
          .contains("No subject alternative")
          .doesNotContain("proxy");
    }
  }

  private static DeliverRequest request() {
    return DeliverRequest.from(ChannelId.of(TestOrderers.CHANNEL), 0, Content.BLOCKS);
  }

  // ---- variables

  private static HttpsProxy proxy(String url, String exceptions) {
    return HttpsProxy.in(Map.of("HTTPS_PROXY", url, "no_proxy", exceptions));
  }

  @ParameterizedTest
  @CsvSource({
    "proxy.example:3128, proxy.example:3128",
    "http://proxy.example:3128/, proxy.example:3128",
    "HTTPS://user:p@ss@proxy_1:80, proxy_1:80",
    "http://[2001:db8::1]:3128, [2001:db8::1]:3128",
    "http://proxy.example, proxy.example:443"
  })
  void variableNamesTheProxyInSeveralForms(String url, String endpoint) {
    assertThat(proxy(url, "").endpoint().text()).isEqualTo(endpoint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://", "proxy:port", "http://me:secret%@proxy:3128", "a b:80"})
  void variableThatNamesNoProxyIsReportedWithoutItsPassword(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> proxy(url, "").endpoint())
        .withMessageContaining("HTTPS_PROXY")
        .withMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:7050", "LocalHost:7050", "127.0.0.2:7050", "[::1]:7050"})
  void thisMachineIsReachedWithoutAProxy(String target) {
    assertThat(proxy("proxy:80", "").isFor(new Endpoint(target))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*",
        "other.example, orderer.example",
        "ORDERER.example:7050",
        "example",
        ".example",
        "*.example:7050"
      })
  void namesInNoProxyAreReachedWithoutIt(String exceptions) {
    assertThat(proxy("proxy:80", exceptions).isFor(Endpoint.of(HOST, 7050))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " , ",
        "orderer.example:7051",
        ".orderer.example",
        "derer.example",
        "10.0.0.0/8"
      })
  void otherNamesAreReachedThroughTheProxy(String exceptions) {
    assertThat(proxy("proxy:80", exceptions).isFor(Endpoint.of(HOST, 7050))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "10.1.2.3, 10.1.2.3, false",
    "10.1.2.3, 10.1.2.3:7050, false",
    "10.1.2.3, 10.0.0.0/8, false",
    "200.1.2.3, 0.0.0.0/0, false",
    "2001:db8::1, 2001:db8::/32, false",
    "2001:db8::1, [2001:db8::1]:7050, false",
    "10.1.2.3, 10.1.2.3:7051, true",
    "10.1.2.3, 10.1.0.0/24, true",
    "10.1.2.3, 2.3, true",
    "10.1.2.3, 2001:db8::/32, true",
    "10.1.2.3, orderer/8, true"
  })
  void addressesAndNetworksInNoProxyAreReachedWithoutIt(
      String host, String exceptions, boolean throughProxy) {
    assertThat(proxy("proxy:80", exceptions).isFor(Endpoint.of(host, 7050)))
        .isEqualTo(throughProxy);
  }

  @Test
  void withoutTheVariableNoProxyIsUsed() {
    assertThat(HttpsProxy.in(Map.of("HTTP_PROXY", "proxy:80")).isFor(Endpoint.of(HOST, 7050)))
        .isFalse();
  }
}
