// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.pki.FabricTrustManager;
import dev.hearsay.pki.PemSslContext;
import dev.hearsay.pki.TlsFileReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@TestInstance(Lifecycle.PER_CLASS)
class OperationsTlsTest {
  /** The TLS files of two organizations, with an authority each. */
  private Path first;

  private Path second;

  @BeforeAll
  void generate(@TempDir Path folder) {
    SampleNetwork network = new SampleNetwork(folder);
    first = network.peer(0).tlsFolder();
    second = network.secondOrgPeer().tlsFolder();
  }

  private static HttpSecurity.Tls files(Path server, boolean clientAuthRequired, Path... clients) {
    return new HttpSecurity.Tls(
        server.resolve("server.crt"),
        server.resolve("server.key"),
        clientAuthRequired,
        List.of(clients).stream().map(client -> client.resolve("ca.crt")).toList());
  }

  private static OperationsEndpoint start(HttpSecurity.Tls tls) {
    return OperationsEndpoint.start(
            new OperationsSettings(
                new HttpAddress.On(new ListenAddress("127.0.0.1", 0), "operations.listenAddress"),
                true,
                tls),
            new ProcessInfo(new ProgramVersion("", ""), new StoredLevels()),
            exchange -> exchange.sendResponseHeaders(200, -1),
            Optional::empty,
            Optional::empty,
            List::of)
        .orElseThrow();
  }

  /** A client that trusts the authority of {@code server}, and has the certificate of itself. */
  private static SSLContext withCertificate(Path own, Path server) {
    return PemSslContext.of(
        own.resolve("server.crt"), own.resolve("server.key"), List.of(server.resolve("ca.crt")));
  }

  private static int status(OperationsEndpoint endpoint, String path, SSLContext client)
      throws IOException, InterruptedException {
    URI address = URI.create("https://localhost:" + endpoint.port() + path);
    try (HttpClient http = HttpClient.newBuilder().sslContext(client).build()) {
      return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static SSLContext withoutCertificate(Path server) throws Exception {
    TrustManager trust =
        new FabricTrustManager(TlsFileReader.certificates(server.resolve("ca.crt")));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trust}, null);
    return context;
  }

  @Test
  void logLevelsAndMetricsNeedACertificate() throws Exception {
    try (OperationsEndpoint endpoint = start(files(first, false, second))) {
      SSLContext anonymous = withoutCertificate(first);
      assertThat(status(endpoint, "/version", anonymous)).isEqualTo(200);
      assertThat(status(endpoint, "/healthz", anonymous)).isEqualTo(503);
      assertThat(status(endpoint, "/logspec", anonymous)).isEqualTo(401);
      assertThat(status(endpoint, "/metrics", anonymous)).isEqualTo(401);

      SSLContext known = withCertificate(second, first);
      assertThat(status(endpoint, "/logspec", known)).isEqualTo(200);
      assertThat(status(endpoint, "/metrics", known)).isEqualTo(200);
    }
  }

  @Test
  void certificateOfAnotherAuthorityCountsAsNone() throws Exception {
    try (OperationsEndpoint endpoint = start(files(first, false, second))) {
      assertThat(status(endpoint, "/metrics", withCertificate(first, first))).isEqualTo(401);
    }
  }

  @Test
  void nobodyConnectsWithoutACertificateIfOneIsRequired() throws Exception {
    try (OperationsEndpoint endpoint = start(files(first, true, second))) {
      SSLContext anonymous = withoutCertificate(first);

      assertThatIOException().isThrownBy(() -> status(endpoint, "/version", anonymous));
      assertThat(status(endpoint, "/version", withCertificate(second, first))).isEqualTo(200);
    }
  }

  @Test
  void renewedFilesAreUsedOnceTheyAreComplete(@TempDir Path server) throws Exception {
    copy(first, "server.crt", server);
    copy(first, "server.key", server);
    try (OperationsEndpoint endpoint = start(files(server, false))) {
      assertThat(status(endpoint, "/version", withoutCertificate(first))).isEqualTo(200);

      copy(second, "server.crt", server);
      assertThat(status(endpoint, "/version", withoutCertificate(first))).isEqualTo(200);

      copy(second, "server.key", server);
      assertThat(status(endpoint, "/version", withoutCertificate(second))).isEqualTo(200);
    }
  }

  private static void copy(Path from, String name, Path to) throws IOException {
    Files.copy(from.resolve(name), to.resolve(name), StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void filesThatCannotBeUsedAreNamed() {
    HttpSecurity.Tls mixed =
        new HttpSecurity.Tls(
            first.resolve("server.crt"), second.resolve("server.key"), false, List.of());
    assertThatExceptionOfType(CommException.class)
        .isThrownBy(() -> start(mixed))
        .withMessageContaining("does not match the certificate in");

    HttpSecurity.Tls swapped =
        new HttpSecurity.Tls(
            first.resolve("server.key"), first.resolve("server.key"), false, List.of());
    assertThatExceptionOfType(CommException.class)
        .isThrownBy(() -> start(swapped))
        .withMessageContaining("server.key");
  }
}
