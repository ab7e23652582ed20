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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page stays true to the run when a user leaves the path of a scene. */
@WithChromium
@Tag("slow")
class ExperimentsTest {
  private static final URI FILE = Path.of("target", "hearsay.html").toUri();
  private static final String SMALL = "#0s=nodes:4";

  /** Several calls in one script happen before the page's next frame, like very quick clicks. */
  private static final String CONTROLS =
      """
      window.$ = (id) => document.getElementById(id) ?? document.querySelector(`[name=${id}]`);
      window.set = (id, value) => {
        $(id).value = value;
        $(id).dispatchEvent(new Event(id === 'time' ? 'input' : 'change'));
      };
      set('speed', 'Infinity');
      """;

  private static Chromium page;

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
    page.prefer("prefers-reduced-motion", "reduce");
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    page.close();
  }

  @AfterEach
  void nothingFailed() {
    assertThat(page.exceptions()).isEmpty();
  }

  @Test
  void blockOfAPublisherThatStopsWhilePausedSpreadsAfterItsRestart() {
    open("#3s=pause:org1-peer0&3.1s=publish:org1-peer0&3.6s=stop:org1-peer0&4.2s=start:org1-peer0");

    page.awaitText("result", "Reached 8 of 8 nodes in ");

    assertThat(page.text("result")).doesNotContain("NaN");
  }

  @Test
  void blockForAPausedNodeWaitsAndTheCaptionSaysSo() {
    open(SMALL + "&3s=pause:org1-peer0&3.1s=publish:org1-peer0");

    page.awaitText("why", "cannot forward the block");

    assertThat(page.text("look")).contains("block 1 to org1-peer0, which is paused");
  }

  @Test
  void actionsDuringARepetitionAllHappenAndAreInTheLinkAtOnce() {
    finish(SMALL + "&scene=relay");

    Object link =
        page.evaluate(
            """
            set('time', 2);
            for (const node of ['org1-peer1', 'org1-peer2']) {
              set('target', node);
              $('cut').click();
            }
            $('copy-link').click();
            $('copied-text').value
            """);

    String run = "3s=publish:org1-peer0&3.01s=cut:org1-peer1&3.01s=cut:org1-peer1,org1-peer2";
    assertThat(String.valueOf(link)).endsWith(run);
    page.awaitText("why", "no unpaused node saw a node on the other side");
    assertThat(String.valueOf(page.evaluate("location.hash"))).endsWith(run);
  }

  @Test
  void linkOfTwoActionsDuringARepetitionGivesTheSameTrace() {
    finish(SMALL + "&scene=relay");
    page.evaluate(
        """
        set('time', 2);
        $('cut').click();
        $('stop').click();
        """);
    page.awaitText("why", "declared org1-peer0 dead");
    String fragment = String.valueOf(page.evaluate("$('copy-link').click(); location.hash"));
    String command = command();

    finish(fragment);

    assertThat(command()).isEqualTo(command);
  }

  /** Returns the command that repeats the run, and the run's trace hash. */
  private static String command() {
    page.evaluate("$('copy-command').click()");
    page.awaitText("copied", "trace");
    return page.evaluate("$('copied-text').value") + page.text("copied").replaceFirst(".*with", "");
  }

  @Test
  void nodeMenuHasRoomForTheLongestNameInAWideFont() {
    open("#0s=nodes:3");
    page.awaitText("target", "org1-peer2");

    Object spare =
        page.evaluate(
            """
            document.body.style.fontFamily = 'DejaVu Sans, Verdana, monospace';
            $('target').add(new Option('org3-peer31'));
            window.actual = $('target').offsetWidth;
            $('target').style.width = 'max-content';
            actual - $('target').offsetWidth
            """);

    assertThat((Integer) spare).isNotNegative();
  }

  @Test
  void commandHasTheStepsOfALinkThatAreStillToCome() {
    open(SMALL + "&3s=publish:org1-peer0&40s=stop:org1-peer1");

    page.evaluate("set('speed', '0.01'); $('copy-command').click()");

    page.awaitText("copied", "trace");
    assertThat(String.valueOf(page.evaluate("$('copied-text').value"))).contains("40s=stop");
  }

  @Test
  void isolatedNodeDoesNotSpeakForEveryPeer() {
    finish(SMALL + "&3s=cut:org1-peer3&9s=pause:org1-peer1");

    page.awaitText("why", "declared org1-peer1 dead");

    assertThat(page.text("why")).containsPattern("within 2\\d\\.\\d s");
    assertThat(page.text("result")).startsWith("3 of 3");
  }

  @Test
  void longDelayMakesTheBlockLateOrEndsTheWaitInBothCaptions() {
    finish(SMALL + "&0s=delay:2s&scene=publish");
    assertThat(page.text("why")).containsPattern("reached all 4 nodes in [2-9]\\.\\d s");

    finish(SMALL + "&0s=delay:2s&scene=partition");
    assertThat(page.text("look")).isEqualTo("The expected outcome has not occurred.");
    assertThat(page.text("why")).contains("4 nodes did not see every reachable peer as alive");
  }

  @Test
  void chosenLossStaysInTheMenuAndInTheLink() {
    finish(SMALL + "&scene=loss");

    page.evaluate(
        """
        set('loss', '50');
        window.shown = new Set();
        setInterval(() => shown.add($('loss').value));
        """);
    page.awaitText("look", "loses 50%");
    assertThat(page.evaluate("[...shown].join()")).isEqualTo("50");

    Object fragment = page.evaluate("set('loss', '0'); $('copy-link').click(); location.hash");
    finish(String.valueOf(fragment));
    assertThat(page.evaluate("$('loss').value")).isEqualTo("0");
  }

  @Test
  void unfinishedRunIsNotComparedWith() {
    open("#0s=strategy:flood&scene=epidemic&mode=present");
    page.awaitText("result", "Reached 1 of 8");
    page.evaluate("$('exit').click(); set('speed', '0.01')");
    awaitThat("$('step').click(); /Reached [2-7] of 8/.test($('result').textContent)");

    page.evaluate("set('strategy', 'prefix-tree'); set('speed', 'Infinity')");
    page.awaitText("why", "Block 1 reached");

    assertThat(page.text("chart")).doesNotContain("Previous run");
  }

  @Test
  void eachQuickPressOfPageUpGoesBackOneSlide() {
    open(SMALL + "&scene=large&mode=present");
    page.awaitText("slide", "Large blocks");

    page.evaluate("for (let i = 0; i < 3; i++) $('back').click()");

    awaitThat("!['Playing', 'Large blocks'].includes($('slide').textContent)");
    assertThat(page.text("slide")).isEqualTo("Partition");
    assertThat(page.text("why")).isEmpty();
  }

  @Test
  void actionOnAPhoneShowsTheCaptionAndTheMap() {
    finish(SMALL + "&scene=publish");
    page.resize(390, 720);

    page.evaluate("$('forge').scrollIntoView(); $('stop').click()");

    assertThat(
            page.evaluate(
                """
                $('story').getBoundingClientRect().top > -1
                    && $('picture').getBoundingClientRect().bottom <= $('buttons').getBoundingClientRect().top
                """))
        .isEqualTo(true);
  }

  @Test
  void buttonsStayInPlaceWhenTheirLabelsChange() {
    finish(SMALL + "&scene=publish");
    String places =
        "['publish', 'stop', 'hang', 'cut', 'forge'].map((id) => [$(id).offsetLeft,"
            + " $(id).offsetTop - $('actions').offsetTop]).join()";
    Object before = page.evaluate(places);

    page.evaluate("$('cut').click(); $('stop').click()");
    page.awaitText("stop", "Start");

    assertThat(page.evaluate(places)).isEqualTo(before);
  }

  @Test
  void restartedNodeIsSaidToHavePulledTheBlock() {
    open(SMALL + "&3s=stop:org1-peer2&4s=publish:org1-peer0&20s=start:org1-peer2");

    page.awaitText("why", "were connected");

    assertThat(page.text("why")).contains("org1-peer2 pulled 1 block through anti-entropy.");
  }

  private static void open(String fragment) {
    page.resize(1280, 800);
    page.open(URI.create("about:blank"));
    page.open(URI.create(FILE + fragment));
    page.evaluate(CONTROLS);
  }

  private static void finish(String fragment) {
    open(fragment);
    awaitThat("$('why').textContent !== '' && $('play').textContent === 'Play'");
  }

  private static void awaitThat(String expression) {
    await(expression)
        .atMost(Duration.ofMinutes(3))
        .until(() -> Boolean.TRUE.equals(page.evaluate(expression)));
  }
}
