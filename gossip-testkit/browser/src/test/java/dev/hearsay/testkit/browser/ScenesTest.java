// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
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
    ENDS.put("publish", "Block 1 reached all 8 nodes in \\d+ ms, with 7 copies.*exactly one copy.");
    ENDS.put("epidemic", "Block 1 reached all 8 nodes .*A tree needs only 7 copies.");
    ENDS.put("loss", "Block 1 reached all 8 nodes in .* were lost.*");
    ENDS.put("relay", "Block 2 reached all 7 nodes in \\d+ ms.*took over the forwarding.");
    ENDS.put("partition", "After [\\d.]+ s, the 4 other nodes had block 1 too.*");
    ENDS.put("large", "Whole block 1 took [\\d.]+ s.*Split block 2 took \\d+ ms.*upload parts.");
    ENDS.put("organizations", "Block 1 reached all 12 nodes .*got the block from the orderer.");
    ENDS.put("heartbeat", ".* had reached 8 of 8 nodes. The nodes had sent 24 copies.");
    ENDS.put("timeout", "Every peer declared org1-peer6 dead within .*, after a timeout.*");
    ENDS.put("forgery", "All 7 recipients rejected it.*its author's signature.*");
  }

  /** The text of each scene's final figures and legend. The legend lists only what was drawn. */
  private static final Map<String, String> PICTURES =
      Map.of(
          "publish",
              "7 copies sent: none wasted has the block number of its latest block first copy Play",
          "epidemic", "copies sent: \\d first, \\d+ redundant.* first copy redundant copy",
          "loss", "33% loss .* \\d+ lost.* lost copy",
          "relay", "Block 1: .* 8 of 8 .* Block 2, after .* 7 of 7 .* stopped or dead",
          "partition", "4 of 8 .* 8 of 8 .* does not have the block .*pulled .* healed partition",
          "large", "sent whole.* split into parts.* \\d+ small parts sent.* peers exchange parts",
          "organizations", "Organization 1 Organization 2 Organization 3",
          "heartbeat", "timer to 25 s .* has the heartbeat .* declares org1-peer0 dead",
          "timeout", "is paused 7 of 7 .* False positive: .* wrongly .* no heartbeat got through",
          "forgery", "7 of 7 recipients rejected it forged heartbeat, rejected attacker");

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
    choose("#speed", "Infinity");
  }

  private static void choose(String selector, String value) {
    page.evaluate(
        "{ const menu = document.querySelector('%s'); menu.value = '%s'; menu.dispatchEvent(new Event('change')); }"
            .formatted(selector, value));
  }

  @Test
  void eachSceneEndsWithAnExplanationAndAPictureOfTheOutcome() {
    page.resize(1280, 800);
    page.prefer("prefers-reduced-motion", "reduce");
    open("");
    page.awaitText("look", "These nodes");
    hurry();
    for (String scene : ENDS.keySet()) {
      page.evaluate("document.querySelector('" + button(scene) + "').click()");
      assertEnd(scene);
      assertThat(page.text("network").replaceAll("\\s+", " "))
          .as(scene)
          .containsPattern(PICTURES.get(scene));
    }
  }

  @Test
  void firstScenePlaysWhenThePageOpens() {
    page.prefer("prefers-reduced-motion", "no-preference");
    open("");
    hurry();

    assertEnd("publish");
  }

  @Test
  void unknownSceneIsReportedAsText() {
    open("#scene=%3Cb%3Epublsh");

    page.awaitText("problem", "no scene named \"<b>publsh\"");
  }

  @Test
  @Tag("nightly")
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
    assertThat(page.evaluate("document.getElementById('look').checkVisibility()")).isEqualTo(true);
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
    page.evaluate("document.querySelector('" + button("partition") + "').click()");
    page.evaluate("document.getElementById('publish').click()");
    page.awaitText("why", "with 7 copies");
    assertThat(page.text("look")).startsWith("The orderer sends block 1 to org1-peer0");

    page.evaluate("document.querySelector('#nodes tr:nth-child(6) button').click()");
    page.awaitText("viewer-name", "View from org1-peer5");
    page.evaluate("document.getElementById('stop').click()");
    page.awaitText("why", "declared org1-peer5 dead");
    page.awaitText("viewer-name", "All nodes");
  }

  @Test
  void rewindingRestoresAnEarlierPictureAndPlayingReturnsToTheSameEnd() {
    finish("publish");
    int filled = pixelsOfNodesWithTheBlock();
    String end = page.text("result");

    rewindTo("0");
    page.awaitText("result", "Reached 1 of 8 nodes");
    page.awaitText("legend", "does not have the block");
    assertThat(page.text("why")).isEmpty();
    assertThat(pixelsOfNodesWithTheBlock()).isBetween(filled / 10, filled / 6);

    page.evaluate("document.getElementById('play').click()");
    assertEnd("publish");
    assertThat(page.text("result")).isEqualTo(end);
  }

  @Test
  void anActionInThePastReplacesTheRestOfTheRun() {
    finish("relay");
    rewindTo("2");
    page.awaitText("clock", "3.010 s");

    choose("#target", "org1-peer5");
    page.evaluate("document.getElementById('stop').click()");

    page.awaitText("why", "declared org1-peer5 dead");
    assertThat(page.evaluate("location.hash"))
        .isEqualTo("#seed=1&3s=publish:org1-peer0&3.01s=stop:org1-peer5");
  }

  @Test
  void aChangedSettingRunsTheSceneAgainAndTheChartComparesBothRuns() {
    finish("epidemic");

    choose("[name=fanout]", "7");

    page.awaitText("why", "Block 1 reached");
    page.awaitText("chart", "Block 1 (random gossip with fan-out 7): 8 of 8");
    page.awaitText("chart", "Previous run (random gossip with fan-out 3): 8 of 8");
    assertThat(
            page.evaluate(
                "document.querySelectorAll('#chart path.current, #chart path.previous').length"))
        .isEqualTo(2);
    assertThat(page.text("why")).doesNotContain("A tree needs");

    choose("[name=fanout]", "3");
    page.awaitText("why", "A tree needs");
  }

  @Test
  void waitingForTheSidesOfAPartitionToReconnectHasACountdown() {
    open("#0s=nodes:3&1s=cut:org1-peer2&2s=publish:org1-peer0&3s=loss:100&3s=heal");
    choose("#speed", "1");

    page.awaitText("detail", "Next attempt to reconnect within");

    // The nodes try to reconnect every 25 seconds.
    Object secondOfAttempt =
        page.evaluate(
            """
            Math.floor(parseFloat(document.getElementById('clock').value)
                + Number(/\\d+/.exec(document.getElementById('detail').textContent)))
            """);
    assertThat(secondOfAttempt).isEqualTo(25);
  }

  @Test
  void aLargeNetworkShowsProgressWhileItStarts() {
    open("#0s=nodes:32&0s=orgs:3");

    page.awaitText("progress", "Starting 96 nodes");

    page.evaluate("document.getElementById('restart').click()");
    await()
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> Boolean.TRUE.equals(page.evaluate("document.getElementById('progress').hidden")));
  }

  @Test
  void theFastestSpeedDoesNotPause() {
    page.prefer("prefers-reduced-motion", "no-preference");
    open("#0s=nodes:2");
    hurry();

    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> Double.parseDouble(page.text("clock").replace(" s", "")) > 130);
  }

  @Test
  void aLinkFromAnEarlierReleaseStillPlaysItsScene() {
    open("#seed=1&0s=strategy:fabric-push&3s=publish:org1-peer0&scene=epidemic&node=org1-peer3");
    hurry();

    page.awaitText("why", "Block 1 reached all 8 nodes");
    assertThat(page.text("look")).startsWith("In classic gossip");
    assertThat(page.text("why")).as("the link has its own steps").doesNotContain("A tree needs");
  }

  private static void finish(String scene) {
    page.resize(1280, 800);
    page.prefer("prefers-reduced-motion", "reduce");
    open("#scene=" + scene);
    hurry();
    assertEnd(scene);
  }

  private static void rewindTo(String position) {
    page.evaluate(
        "{ const time = document.getElementById('time'); time.value = %s; time.dispatchEvent(new Event('input')); }"
            .formatted(position));
  }

  private static int pixelsOfNodesWithTheBlock() {
    return (Integer)
        Objects.requireNonNull(
            page.evaluate(
                """
                {
                  const canvas = document.getElementById('picture');
                  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
                  const colour = getComputedStyle(canvas).getPropertyValue('--organization-0');
                  const parts = [1, 3, 5].map((i) => parseInt(colour.slice(i, i + 2), 16));
                  data.filter((_, i) => i % 4 === 0 && parts.every((part, j) => part === data[i + j])).length;
                }
                """));
  }

  @Test
  @Tag("nightly")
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
