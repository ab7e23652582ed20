// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.fixtures.StubbedNode;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Monitoring tools for Fabric peers work with a node. */
@Timeout(300)
class OperationsEndpointTest {
  private final HttpClient client = HttpClient.newHttpClient();
  private Optional<GossipService> node =
      Optional.of(StubbedNode.responding(CompletableFuture.completedStage(null)));

  private Optional<String> signingProblem = Optional.empty();

  private OperationsEndpoint endpoint = start(0, false).orElseThrow();

  @AfterEach
  void close() {
    endpoint.close();
    client.close();
  }

  private Optional<OperationsEndpoint> start(int port, boolean metrics) {
    return start("127.0.0.1", port, metrics);
  }

  private Optional<OperationsEndpoint> start(String host, int port, boolean metrics) {
    OperationsSettings settings =
        new OperationsSettings(
            new HttpAddress.On(new ListenAddress(host, port), "operations.listenAddress"),
            metrics,
            new HttpSecurity.Plaintext());
    return OperationsEndpoint.start(
        settings,
        new ProcessInfo(new ProgramVersion("", "1a2b3c4"), new StoredLevels()),
        exchange -> exchange.sendResponseHeaders(204, -1),
        () -> node,
        () -> signingProblem,
        List::of);
  }

  private HttpResponse<String> send(String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + endpoint.port() + path))
            .method(method, BodyPublishers.ofString(body))
            .build();
    return client.send(request, BodyHandlers.ofString());
  }

  private HttpResponse<String> get(String path) throws Exception {
    return send("GET", path, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "GET    | /version  | 200 | {\"CommitSHA\":\"1a2b3c4\"}",
        "POST   | /version  | 400 | {\"Error\":\"invalid request method: POST\"}",
        "POST   | /healthz  | 405 | ``",
        "HEAD   | /healthz  | 405 | ``",
        "POST   | /readyz   | 405 | ``",
        "DELETE | /logspec  | 400 | {\"error\":\"invalid request method: DELETE\"}",
        "GET    | /metrics  | 404 | 404 page not found",
        "GET    | /healthz/ | 404 | 404 page not found",
        "GET    | /         | 404 | 404 page not found"
      })
  void requestsAreAnsweredAsByFabric(String method, String path, int status, String body)
      throws Exception {
    HttpResponse<String> response = send(method, path, "");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body().strip()).isEqualTo(body);
  }

  @Test
  void metricsAreServedIfTheyAreOn() throws Exception {
    endpoint.close();
    endpoint = start(0, true).orElseThrow();

    assertThat(get("/metrics").statusCode()).isEqualTo(204);
  }

  @Test
  void endpointThatOtherMachinesCanReachOnlyShowsTheLogLevels() throws Exception {
    endpoint.close();
    endpoint = start("0.0.0.0", 0, true).orElseThrow();
    String before = get("/logspec").body();

    HttpResponse<String> response = send("PUT", "/logspec", "{\"spec\": \"fatal\"}");

    assertThat(response.statusCode()).isEqualTo(403);
    assertThat(response.body()).contains("hearsay log");
    assertThat(get("/logspec").body()).contains("spec").isEqualTo(before);
  }

  // ---- health

  @ParameterizedTest
  @CsvSource({
    "/healthz, 503",
    "/healthz?exclude=signing, 200",
    "/healthz?verbose&exclude=etcd&exclude=signing, 200",
    "/healthz?exclude=signings, 503",
    "/readyz?exclude=signing, 503"
  })
  void onlyTheHealthCheckCanExcludeSigning(String path, int status) throws Exception {
    signingProblem = Optional.of("the key service is down");

    assertThat(get(path).statusCode()).isEqualTo(status);
  }

  @Test
  void stoppedNodeIsUnhealthyEvenIfSigningIsExcluded() throws Exception {
    node =
        Optional.of(
            StubbedNode.responding(CompletableFuture.failedStage(new IllegalStateException())));

    assertThat(get("/healthz?exclude=signing").statusCode()).isEqualTo(503);
  }

  @Test
  void nodeWhoseLoopRespondsIsHealthy() throws Exception {
    HttpResponse<String> response = get("/healthz");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    assertThat(response.body()).matches("\\{\"status\":\"OK\",\"time\":\"\\d{4}-[-:.T\\d]+Z\"}");
  }

  @Test
  void nodeThatStartsOrHasStoppedIsNotHealthy() throws Exception {
    node = Optional.empty();
    assertUnhealthy(get("/healthz"), "the node is starting");
    assertUnhealthy(get("/readyz"), "the node is starting");

    CompletionStage<Void> stopped = CompletableFuture.failedStage(new IllegalStateException());
    node = Optional.of(StubbedNode.responding(stopped));
    assertUnhealthy(get("/healthz"), "the node has stopped");
    assertUnhealthy(get("/readyz"), "the node has stopped");
  }

  private static void assertUnhealthy(HttpResponse<String> response, String reason) {
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body())
        .startsWith("{\"status\":\"Service Unavailable\",\"time\":")
        .contains("\"failed_checks\":[{")
        .contains("\"component\":\"gossip\"")
        .contains("\"reason\":\"" + reason + "\"");
  }

  // ---- log levels

  @Test
  void logLevelsAreSetAndRead() throws Exception {
    String wanted = "{\"spec\":\"warn:msp=error:gossip,comm=debug\"}";
    HttpResponse<String> response = send("PUT", "/logspec", wanted);
    assertThat(response.statusCode()).isEqualTo(204);
    assertThat(response.body()).isEmpty();
    assertThat(get("/logspec").body()).isEqualTo(wanted);

    assertThat(send("PUT", "/logspec", "{}").statusCode()).isEqualTo(204);
    assertThat(get("/logspec").body()).isEqualTo("{\"spec\":\"\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"spec\":\"loud\"} | invalid logging specification",
        "{\"spec\":7} | spec is 7, not a string",
        "goo | not a JSON object",
        "null | not a JSON object",
        "[] | not a JSON object",
        "`` | not a JSON object"
      })
  void malformedLogLevelsChangeNothing(String body, String reason) throws Exception {
    String before = get("/logspec").body();

    HttpResponse<String> response = send("PUT", "/logspec", body);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).startsWith("{\"error\":\"" + reason);
    assertThat(get("/logspec").body()).isEqualTo(before);
  }

  @Test
  void hugeLogSpecificationIsRefused() throws Exception {
    String huge = "{\"spec\":\"" + "a".repeat(70_000) + "\"}";

    assertThat(send("PUT", "/logspec", huge).body()).contains("larger than 65536");
  }

  // ---- address

  @Test
  void addressInUseIsAnErrorOnlyIfMetricsAreOn() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(start(taken.getLocalPort(), false)).isEmpty();
      assertThatExceptionOfType(SetupException.class)
          .isThrownBy(() -> start(taken.getLocalPort(), true))
          .withMessageStartingWith("operations.listenAddress: cannot serve metrics on 127.0.0.1:");
    }
  }
}
