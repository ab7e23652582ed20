// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithChromium
@Tag("slow")
class ScenesTest {
  private static final URI FILE = Path.of("target", "hearsay.html").toUri();
  private static final int MOST_KEYS = 100;

  /** What each scene says at its end, by its ID. */
  private static final Map<String, String> ENDS = new LinkedHashMap<>();

  private static Chromium page;

  static {
    ENDS.put("publish", "Block 1 reached all 8 nodes in \\d+ ms.*7 copies were enough.");
    ENDS.put("relay", "Block 2 reached all 7 nodes in \\d+ ms.*took over for org1-peer\\d.");
    ENDS.put("partition", "After [\\d.]+ s, the 4 other nodes had block 1 too.*");
    ENDS.put("epidemic", "Block 1 reached all 8 nodes .*A tree needs only 7.*");
    ENDS.put("heartbeat", "\\d of 8 nodes knew within \\d+ ms.*");
    ENDS.put("timeout", "Every peer declared org1-peer6 dead [\\d.]+ s after its last heartbeat.*");
    ENDS.put("loss", "Block 1 reached all 8 nodes in .* were lost.*");
    ENDS.put("forgery", "All 7 recipients rejected it because org1-peer3 did not sign it.*");
  }

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  /** Opens the page anew; another address behind the {@code #} alone would not load it. */
  private static void open(String address) {
    page.open(URI.create("about:blank"));
    page.open(URI.create(FILE + address));
  }

  @AfterEach
  void nothingFailedAndNothingElseWasLoaded() {
    assertThat(page.exceptions()).isEmpty();
    assertThat(page.complaints()).isEmpty();
    assertThat(page.loaded())
        .allMatch(address -> address.startsWith(FILE.toString()) || address.startsWith("data:"));
  }

  private static void assertEnd(String scene) {
    page.awaitText("why", ".");
    assertThat(page.text("why")).as(scene).matches(ENDS.get(scene));
    assertThat(page.text("problem")).as(scene).isEmpty();
  }

  private static void hurry() {
    page.evaluate(
        "{ const speed = document.getElementById('speed'); speed.value = 'Infinity';"
            + " speed.dispatchEvent(new Event('change')); }");
  }

  @Test
  void eachSceneSaysWhyItEndedLikeThis() {
    page.resize(1280, 800);
    page.prefer("prefers-reduced-motion", "reduce");
    open("");
    page.awaitText("look", "These nodes");
    hurry();
    for (String scene : ENDS.keySet()) {
      page.evaluate("document.querySelector('" + button(scene) + "').click()");
      assertEnd(scene);
    }
  }

  @Test
  void keysAreEnoughInADarkAndNarrowWindow() {
    page.resize(390, 800);
    page.prefer("prefers-color-scheme", "dark");
    open("#0s=nodes:4");
    goTo("#speed");
    for (int i = 0; i < 5; i++) {
      page.press("ArrowRight");
    }
    assertThat(page.evaluate("document.activeElement.value")).isEqualTo("Infinity");
    for (String scene : ENDS.keySet()) {
      goTo(button(scene));
      page.press("Enter");
      page.awaitText("why", ".");
      assertThat(page.text("problem")).as(scene).isEmpty();
    }
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width());
  }

  private static @Nullable Object width() {
    return page.evaluate("document.documentElement.clientWidth");
  }

  private static String button(String scene) {
    return "#scenes [value=" + scene + "]";
  }

  /** Presses Tab until the element has the focus. */
  private static void goTo(String selector) {
    for (int i = 0; i < MOST_KEYS; i++) {
      page.press("Tab");
      if (Boolean.TRUE.equals(
          page.evaluate("document.activeElement.matches('" + selector + "')"))) {
        return;
      }
    }
    throw new AssertionError("no key leads to " + selector);
  }

  @Test
  void whatIsDoneByHandEndsTheSceneAndIsTold() {
    page.prefer("prefers-reduced-motion", "reduce");
    open("");
    page.evaluate("document.querySelector('" + button("loss") + "').click()");
    page.evaluate("document.getElementById('publish').click()");
    page.awaitText("why", "7 copies were enough");
    assertThat(page.text("look")).startsWith("org1-peer0 publishes block 1");

    page.evaluate("document.querySelector('#nodes tr:nth-child(6) button').click()");
    page.awaitText("viewer-name", "View from org1-peer5");
    page.evaluate("document.getElementById('stop').click()");
    page.awaitText("why", "declared org1-peer5 dead");
    page.awaitText("viewer-name", "All nodes");
  }

  @Test
  void aLinkRepeatsTheRun() {
    page.prefer("prefers-reduced-motion", "reduce");
    open("#scene=relay");
    hurry();
    assertEnd("relay");
    String end = page.text("why");
    String command = command();

    page.evaluate("document.getElementById('copy-link').click()");
    String link = copied();
    open(link.substring(link.indexOf('#')));
    hurry();
    assertEnd("relay");

    assertThat(page.text("why")).isEqualTo(end);
    assertThat(command()).isEqualTo(command).contains("3s=publish:org1-peer0&").contains("trace");
  }

  /** The command that repeats the run, and what its trace will be. */
  private static String command() {
    page.evaluate("document.getElementById('copy-command').click()");
    page.awaitText("copied", "trace");
    return copied() + " " + page.text("copied").replaceFirst(".*with the ", "");
  }

  private static String copied() {
    return String.valueOf(page.evaluate("document.getElementById('copied-text').value"));
  }
}
