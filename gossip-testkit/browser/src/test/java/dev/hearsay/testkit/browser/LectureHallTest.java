// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.ChromiumKeyboard;
import dev.hearsay.testkit.map.ChromiumLiveRegions;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page with a keyboard, a screen reader, a small window, and a projector. */
@WithChromium
@Tag("nightly")
class LectureHallTest {
  private static final URI FILE = Path.of("target", "hearsay.html").toUri();

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** A small network starts quickly. */
  private static final String SMALL = "#0s=nodes:3";

  private static Chromium page;
  private static ChromiumKeyboard keyboard;

  @BeforeAll
  static void startBrowser() throws IOException {
    page = new Chromium();
    keyboard = new ChromiumKeyboard(page);
    // Without slow motion, a scene is over in moments.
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
  void tabReachesEveryControlInEveryPanel() {
    finish(SMALL + "&3s=publish:org1-peer0&3.01s=cut:org1-peer2");
    keyboard.use("#picture", "Home", "Enter", "m");
    page.awaitText("viewer-name", "View from");
    // Without a clipboard, the panel stays open.
    page.evaluate("navigator.clipboard.writeText = () => Promise.reject(); 0");
    keyboard.use("#copy-link", "Enter");

    Set<String> stops = new HashSet<>(keyboard.walk());
    for (String panel : List.of("Map as text", "Messages", "More settings")) {
      keyboard.use("summary " + panel, "Enter");
      assertThat(holds("document.activeElement.parentElement.open")).as(panel).isTrue();
      if (!panel.equals("Map as text")) {
        stops.addAll(keyboard.walk());
      }
    }
    keyboard.use("#present", "Enter");
    awaitPause();
    assertThat(keyboard.walk()).containsExactlyInAnyOrder("#picture", "#back", "#next", "#exit");

    List<String> all =
        strings(
            "[...document.querySelectorAll('button, input, select')].filter(({ id }) => id &&"
                + " !document.querySelector(`#remote #${id}`)).map(({ id }) => '#' + id)");
    assertThat(stops).containsAll(all).contains("input heartbeats", "button org1-peer1");
  }

  /**
   * The listeners of this test record each press and keep it from the page, so that the controls
   * stay as they are. The page still gets the keys, and could cancel them.
   */
  @Test
  void keysPressEveryControl() {
    finish(SMALL + "&3s=publish:org1-peer0&3.01s=cut:org1-peer2");
    keyboard.use("#picture", "Home", "Enter", "m");
    page.awaitText("viewer-name", "View from");
    page.evaluate(
        """
        document.querySelectorAll('details').forEach((panel) => Object.assign(panel, { name: '', open: true }));
        document.getElementById('copy').hidden = false;
        document.getElementById('remote').style.display = 'block';
        window.unpressed = new Set(document.querySelectorAll('button, select, summary, input:not([readonly])'));
        for (const type of ['click', 'input', 'change']) {
          addEventListener(type, (event) => {
            unpressed.delete(event.target);
            event.stopPropagation();
            event.preventDefault();
          }, { capture: true });
        }
        """);

    for (int i = keyboard.controls().size() + 2; i >= 0; i--) {
      page.press("Tab");
      switch (String.valueOf(page.evaluate("document.activeElement.type"))) {
        case "select-one", "range" -> List.of("Home", "End").forEach(page::press);
        case "checkbox" -> page.press(" ");
        default -> page.press(i % 2 == 0 ? "Enter" : " ");
      }
    }

    assertThat(strings("[...unpressed].map((control) => control.outerHTML)")).isEmpty();
  }

  @Test
  void theFocusMovesOnWhenItsControlDisappears() {
    finish(SMALL + "&3s=publish:org1-peer0&3.01s=cut:org1-peer2");

    keyboard.use("#picture", "m");
    assertThat(page.text("message-title")).isEqualTo("Block 1");
    String first = page.text("message-way");
    page.press("m");
    assertThat(page.text("message-way")).isNotEqualTo(first);
    page.press("Shift+M");
    assertThat(page.text("message-way")).isEqualTo(first);
    keyboard.use("#close-message", " ");
    assertThat(keyboard.focused()).isEqualTo("#picture");

    keyboard.use("summary Messages", "Enter");
    String message =
        keyboard.controls().stream()
            .filter(name -> name.contains("block 1"))
            .findFirst()
            .orElseThrow();
    keyboard.use(message, "Enter");
    keyboard.use("#close-message", "Enter");
    assertThat(keyboard.focused()).isEqualTo(message);

    keyboard.use("#copy-command", "Enter");
    keyboard.use("#close-copy", "Enter");
    assertThat(keyboard.focused()).isEqualTo("#copy-command");

    keyboard.use("#picture", "Home", "Enter");
    page.awaitText("viewer-name", "View from");
    keyboard.use("#leave", "Enter");
    page.awaitText("viewer-name", "All nodes");
    assertThat(keyboard.isFocusVisible()).isTrue();

    keyboard.use("#heal", "Enter");
    awaitThat("document.getElementById('heal').hidden");
    assertThat(keyboard.focused()).isEqualTo("#cut");
  }

  @Test
  void bothMapsOfASceneAreAlsoText() {
    finish("#0s=nodes:4&scene=partition");

    keyboard.use("summary Map as text", "Enter");

    page.awaitText("before-text", "A partition separates org1-peer2, org1-peer3 from the rest");
    assertThat(page.text("before-text"))
        .containsPattern("org1-peer1: has block 1; \\+\\d+ ms; first copy from org1-peer0")
        .contains("org1-peer3: does not have block 1; cut off");
    assertThat(page.text("now-text")).contains("A healed partition", "pulled from org1-peer");
  }

  @Test
  void aScreenReaderHearsTheOutcomeOfAFastRunAndAtMostOneChangeASecond() {
    String changes =
        IntStream.rangeClosed(3, 30).mapToObj(i -> "&" + i + "s=loss:" + i % 3).collect(joining());
    open(SMALL + changes + "&31s=publish:org1-peer0");
    ChromiumLiveRegions regions = new ChromiumLiveRegions(page);
    speed("10");

    await()
        .atMost(TIMEOUT)
        .until(() -> regions.changes().toString().contains("Block 1 reached all 3 nodes"));

    // The first change and the outcome, at which playback stops, need no pause before them.
    assertThat(regions.changes()).hasSizeLessThanOrEqualTo(2 + (int) regions.seconds());
  }

  @Test
  void theFirstScreenOfALowWindowShowsTheWholeMap() {
    finish(SMALL + "&scene=publish");
    for (int[] size : new int[][] {{512, 384}, {640, 400}, {960, 540}, {844, 340}}) {
      page.resize(size[0], size[1]);
      assertThat(
              holds(
                  """
                  scrollTo(0, 0);
                  picture.getBoundingClientRect().bottom <= buttons.getBoundingClientRect().top
                      && buttons.getBoundingClientRect().bottom <= innerHeight
                      && document.documentElement.scrollWidth <= innerWidth
                  """))
          .as("%d x %d", size[0], size[1])
          .isTrue();
    }
  }

  @Test
  void aPresentedSceneWaitsAtEachSentenceAlsoAfterGoingBack() {
    open("#0s=nodes:4&scene=partition&mode=present");
    speed("Infinity");
    List<String> slides = new ArrayList<>(List.of(slide()));
    while (page.text("why").isEmpty()) {
      slides.add(slideAfter("PageDown"));
    }
    assertThat(slides).doesNotHaveDuplicates();
    assertThat(slides.get(0)).contains("a partition splits the network");
    assertThat(slides.get(1)).contains("reached 2 of 4 nodes");
    assertThat(slides.get(2)).contains("The partition has healed");

    for (String slide : slides.reversed().subList(1, slides.size())) {
      assertThat(slideAfter("PageUp")).isEqualTo(slide);
    }
    for (String slide : slides.subList(1, slides.size())) {
      assertThat(slideAfter("Enter")).isEqualTo(slide);
    }

    assertThat(slideAfter("PageDown")).contains("A node cannot forward a whole block");
    keyboard.use("#back");
    assertThat(slideAfter("Enter")).isEqualTo(slides.getLast());
    assertThat(slideAfter("Enter")).isEqualTo(slides.get(slides.size() - 2));
    assertThat(slideAfter("PageDown")).isEqualTo(slides.getLast());
  }

  @Test
  void theBrowsersBackButtonLeadsFromAPresentationToTheUsersOwnRun() {
    finish(SMALL + "&3s=stop:org1-peer2&4s=publish:org1-peer0");
    keyboard.use("#present", "Enter");
    awaitThat("location.hash.includes('scene=') && !location.hash.includes('stop')");

    assertThat(holds("(history.back(), true)")).isTrue();

    awaitThat("location.hash.includes('stop') && !document.body.classList.contains('presenting')");
  }

  @Test
  void aPresentationGrowsWithTheWindowAndEscapeLeavesItAfterTheSelection() {
    finish(SMALL + "&scene=publish");
    keyboard.use("#present", "Enter");
    awaitThat("why.textContent === ''");
    slide();
    slideAfter("PageDown");
    page.resize(1024, 768);
    double small = labelSize();
    page.resize(1920, 1080);
    assertThat(small).isGreaterThan(15);
    assertThat(labelSize()).isGreaterThan(1.4 * small);
    assertThat(page.text("now-text")).contains("first copy from");

    keyboard.use("#picture", "Home", "Enter", "m");
    page.awaitText("heading", "view from");
    assertThat(keyboard.controls()).contains("#close-message");
    page.press("Escape");
    assertThat(keyboard.controls()).doesNotContain("#close-message");
    page.press("Escape");
    awaitThat("!heading.textContent.includes('view from')");
    assertThat(
            holds(
                "location.hash.includes('scene=publish') &&"
                    + " location.hash.endsWith('&mode=present')"))
        .isTrue();

    // The link follows the mode even in the past, where it does not follow the run.
    slideAfter("PageUp");
    page.press("Escape");
    assertThat(keyboard.focused()).isEqualTo("#present");
    assertThat(holds("location.hash.includes('mode=')")).isFalse();

    page.press("Enter");
    keyboard.use("#exit", " ");
    assertThat(keyboard.focused()).isEqualTo("#present");
  }

  private static void open(String fragment) {
    page.resize(1280, 800);
    page.open(URI.create("about:blank"));
    page.open(URI.create(FILE + fragment));
  }

  private static void finish(String fragment) {
    open(fragment);
    speed("Infinity");
    page.awaitText("why", ".");
    awaitPause();
  }

  private static void speed(String value) {
    page.evaluate("speed.value = '%s'; speed.dispatchEvent(new Event('change'))".formatted(value));
  }

  private static void awaitPause() {
    awaitThat(
        "look.textContent && !look.textContent.includes('discovering') && play.textContent ==="
            + " 'Play'");
  }

  /** Returns the time and the caption at which the presentation waits. */
  private static String slide() {
    awaitThat(
        "!['', 'Playing'].includes(slide.textContent) &&"
            + " !look.textContent.includes('discovering')");
    page.evaluate("new Promise(requestAnimationFrame)");
    return String.valueOf(page.evaluate("[clock.value, look.textContent, why.textContent].join()"));
  }

  private static String slideAfter(String key) {
    String before = page.text("story");
    page.press(key);
    await().atMost(TIMEOUT).until(() -> !page.text("story").equals(before));
    return slide();
  }

  private static double labelSize() {
    Object size = page.evaluate("parseFloat(getComputedStyle(picture).fontSize)");
    return ((Number) Objects.requireNonNull(size)).doubleValue();
  }

  private static List<String> strings(String expression) {
    Object list = Objects.requireNonNull(page.evaluate(expression));
    return ((List<?>) list).stream().map(String::valueOf).toList();
  }

  private static boolean holds(String expression) {
    return Boolean.TRUE.equals(page.evaluate(expression));
  }

  private static void awaitThat(String expression) {
    await(expression).atMost(TIMEOUT).until(() -> holds(expression));
  }
}
