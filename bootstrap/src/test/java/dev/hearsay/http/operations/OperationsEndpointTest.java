// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.admin.HttpAddress;
import dev.hearsay.application.admin.HttpSecurity;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.log.LogbackLevels;
import dev.hearsay.fixtures.StubbedNode;
import dev.hearsay.metrics.MetricsEndpoint;
import dev.hearsay.metrics.PrometheusGossipMetrics;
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

/** Monitoring that was made for Fabric's peers works with a node. */
@Timeout(300)
class OperationsEndpointTest {
  private final HttpClient client = HttpClient.newHttpClient();
  private final String levelsBefore = new LogbackLevels().spec();
  private Optional<GossipService> node =
      Optional.of(StubbedNode.responding(CompletableFuture.completedStage(null)));

  @AfterEach
  void close() {
    new LogbackLevels().activate(levelsBefore);
    client.close();
  }

  private Optional<OperationsEndpoint> start(int port, boolean metrics) {
    OperationsSettings settings =
        new OperationsSettings(
            new HttpAddress.On(new ListenAddress("127.0.0.1", port), "operations.listenAddress"),
            metrics,
            new HttpSecurity.Plaintext());
    return OperationsEndpoint.start(
        settings,
        new ProcessInfo(ProgramVersion.of(Main.class), new LogbackLevels()),
        MetricsEndpoint.handler(new PrometheusGossipMetrics()),
        () -> node,
        Optional::empty,
        List::of);
  }

  private OperationsEndpoint start(boolean metrics) {
    return start(0, metrics).orElseThrow();
  }

  private HttpResponse<String> send(
      OperationsEndpoint endpoint, String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + endpoint.port() + path))
            .method(method, BodyPublishers.ofString(body))
            .build();
    return client.send(request, BodyHandlers.ofString());
  }

  private HttpResponse<String> get(OperationsEndpoint endpoint, String path) throws Exception {
    return send(endpoint, "GET", path, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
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
    try (OperationsEndpoint endpoint = start(false)) {
      HttpResponse<String> response = send(endpoint, method, path, "");

      assertThat(response.statusCode()).isEqualTo(status);
      assertThat(response.body().strip()).isEqualTo(body);
    }
  }

  /** A build without Git has no commit, and a program that was not packaged has no version. */
  @Test
  void versionIsThatOfTheBuild() throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      HttpResponse<String> response = get(endpoint, "/version");

      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.body()).matches("\\{(\"CommitSHA\":\"[0-9a-f]{7,40}\")?}");
    }
  }

  @Test
  void metricsAreServedIfTheyAreOn() throws Exception {
    try (OperationsEndpoint endpoint = start(true)) {
      assertThat(get(endpoint, "/metrics").body()).contains("gossip_comm_messages_sent 0.0");
    }
  }

  // ---- health

  @Test
  void nodeWhoseLoopRespondsIsHealthy() throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      HttpResponse<String> response = get(endpoint, "/healthz");

      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
      assertThat(response.body()).matches("\\{\"status\":\"OK\",\"time\":\"\\d{4}-[-:.T\\d]+Z\"}");
    }
  }

  @Test
  void nodeThatStartsOrHasStoppedIsNotHealthy() throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      node = Optional.empty();
      assertUnhealthy(get(endpoint, "/healthz"), "the node is starting");
      assertUnhealthy(get(endpoint, "/readyz"), "the node is starting");

      CompletionStage<Void> stopped = CompletableFuture.failedStage(new IllegalStateException());
      node = Optional.of(StubbedNode.responding(stopped));
      assertUnhealthy(get(endpoint, "/healthz"), "the node has stopped");
      assertUnhealthy(get(endpoint, "/readyz"), "the node has stopped");
    }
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
    try (OperationsEndpoint endpoint = start(false)) {
      String wanted = "{\"spec\":\"warn:msp=error:gossip,comm=debug\"}";
      HttpResponse<String> response = send(endpoint, "PUT", "/logspec", wanted);
      assertThat(response.statusCode()).isEqualTo(204);
      assertThat(response.body()).isEmpty();
      assertThat(get(endpoint, "/logspec").body())
          .isEqualTo("{\"spec\":\"comm=debug:gossip=debug:msp=error:warn\"}");

      assertThat(send(endpoint, "PUT", "/logspec", "{}").statusCode()).isEqualTo(204);
      assertThat(get(endpoint, "/logspec").body()).isEqualTo("{\"spec\":\"info\"}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"spec\":\"a=loud\"} | invalid logging specification 'a=loud': 'a=loud' does not specify"
            + " a valid level",
        "{\"spec\":7} | spec is 7, not a string",
        "goo | not a JSON object",
        "null | not a JSON object",
        "[] | not a JSON object",
        "`` | not a JSON object"
      })
  void malformedLogLevelsChangeNothing(String body, String reason) throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      String before = get(endpoint, "/logspec").body();

      HttpResponse<String> response = send(endpoint, "PUT", "/logspec", body);

      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).startsWith("{\"error\":\"" + reason);
      assertThat(get(endpoint, "/logspec").body()).isEqualTo(before);
    }
  }

  @Test
  void hugeLogSpecificationIsRefused() throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      String huge = "{\"spec\":\"" + "a".repeat(70_000) + "\"}";

      assertThat(send(endpoint, "PUT", "/logspec", huge).body()).contains("larger than 65536");
    }
  }

  @Test
  void longLoggerNameIsAccepted() throws Exception {
    try (OperationsEndpoint endpoint = start(false)) {
      String before = get(endpoint, "/logspec").body();
      String spec = "{\"spec\":\"" + "a.".repeat(30_000) + "a=debug:error\"}";

      assertThat(send(endpoint, "PUT", "/logspec", spec).statusCode()).isEqualTo(204);
      assertThat(send(endpoint, "PUT", "/logspec", before).statusCode()).isEqualTo(204);
    }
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
