// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the page on other people's web servers. */
@WithChromium
@Tag("nightly")
final class HostedPageTest {
  private static final Path FILE = Path.of("target", "hearsay.html");
  private static final String INLINE_ONLY =
      "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:";

  private static Chromium page;
  private static HttpServer server;

  @BeforeAll
  static void start() throws IOException {
    page = new Chromium();
    page.prefer("prefers-reduced-motion", "reduce");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  @AfterAll
  static void stop() throws IOException {
    server.stop(0);
    page.close();
  }

  private static void open(String path, String policy, String html, String fragment) {
    byte[] body = html.getBytes(StandardCharsets.UTF_8);
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
            exchange.getResponseHeaders().set("Content-Security-Policy", policy);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    page.open(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path + fragment));
  }

  @Test
  void runsUnderAPolicyThatAllowsOnlyInlineCode() throws IOException {
    open("/inline", INLINE_ONLY, Files.readString(FILE), "#scene=publish");

    page.awaitText("why", "Block 1 reached all 8 nodes");
    assertThat(page.complaints()).isEmpty();
    assertThat(page.evaluate("document.getElementById('unstarted').checkVisibility()"))
        .isEqualTo(false);
  }

  @Test
  void explainsThatAPolicyBlocksItsScripts() throws IOException {
    open("/strict", "default-src 'self'", Files.readString(FILE), "");

    assertThat(page.text("unstarted")).contains("cannot start", "Content-Security-Policy");
    assertThat(page.evaluate("document.getElementById('unstarted').checkVisibility()"))
        .isEqualTo(true);
  }

  @Test
  void explainsThatAPolicyBlocksItsStyles() throws IOException {
    open("/unstyled", "default-src 'none'; script-src 'unsafe-inline'", Files.readString(FILE), "");

    assertThat(page.text("unstarted")).contains("style-src");
  }

  @Test
  void explainsThatABrowserCannotRunItsScripts() throws IOException {
    String unparsable = Files.readString(FILE).replace("const modules = {};", "const modules = @;");

    open("/outdated", INLINE_ONLY, unparsable, "");

    assertThat(page.text("unstarted")).contains("could not start", "SyntaxError");
  }

  @Test
  void runsAndOffersALinkInAFrameWithoutAUrl() throws IOException {
    String escaped = Files.readString(FILE).replace("&", "&amp;").replace("\"", "&quot;");
    open(
        "/frame",
        INLINE_ONLY,
        "<link rel=icon href=data:,><iframe width=1200 height=750 srcdoc=\""
            + escaped
            + "\"></iframe>",
        "");
    String element = "frames[0].document.getElementById('%s')";

    page.evaluate(element.formatted("publish") + ".click()");
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() ->
            assertThat(page.evaluate(element.formatted("why") + ".textContent"))
                .asString()
                .contains("reached all 8 nodes"));
    page.evaluate(element.formatted("copy-link") + ".click()");

    assertThat(page.evaluate(element.formatted("copied-text") + ".value"))
        .isEqualTo("hearsay.html#seed=1&3s=publish:org1-peer0");
    assertThat(page.exceptions()).isEmpty();
  }

  @Test
  void isSmallerThan700KilobytesWhenCompressed() throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      Files.copy(FILE, out);
    }

    assertThat(compressed.size()).isLessThan(700_000);
  }
}
