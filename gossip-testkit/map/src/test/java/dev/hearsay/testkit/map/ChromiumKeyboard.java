// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Uses a page with the keyboard alone. An element's name is its ID, such as {@code #play}, or else
 * its tag and label, such as {@code button Close}.
 */
public final class ChromiumKeyboard {
  private static final int MAX_STOPS = 300;
  private static final String NOTHING = "nothing";
  private static final String NAME_OF =
      """
      ((element) => element === document.body ? '%s' : element.id ? `#${element.id}`
          : `${element.localName} ${element.ariaLabel ?? (element.labels?.[0] ?? element).textContent}`
              .replace(/\\s+/g, ' ').trim())\
      """
          .formatted(NOTHING);

  private final Chromium page;

  public ChromiumKeyboard(Chromium page) {
    this.page = page;
  }

  /** The name of the element that has the focus, or {@code nothing}. */
  public String focused() {
    return String.valueOf(page.evaluate(NAME_OF + "(document.activeElement)"));
  }

  /** The names of the visible, enabled controls. A group of radio buttons is one control. */
  public List<String> controls() {
    Object names =
        page.evaluate(
            """
            [...document.querySelectorAll('a[href], button, input, select, textarea, summary, [tabindex="0"]')]
                .filter((element) => element.checkVisibility({ visibilityProperty: true })
                    && !element.matches(':disabled, [inert], [inert] *, [type=radio]:not(:checked)'))
                .map(%s)
            """
                .formatted(NAME_OF));
    return ((List<?>) Objects.requireNonNull(names)).stream().map(String::valueOf).toList();
  }

  /**
   * Goes once around the page with Tab, and back with Shift+Tab. Asserts that both directions reach
   * every control, and that the focus is always visible. The controls must not change meanwhile.
   *
   * @return the names of the stops, in the order of Tab
   */
  public List<String> walk() {
    if (focused().equals(NOTHING)) {
      page.press("Tab");
    }
    List<String> forward = round("Tab");
    assertThat(forward).as("stops of Tab").containsAll(controls());
    assertThat(round("Shift+Tab"))
        .as("stops of Shift+Tab")
        .containsExactlyInAnyOrderElementsOf(forward);
    return forward;
  }

  private List<String> round(String key) {
    page.evaluate("void (window.firstStop = document.activeElement)");
    List<String> stops = new ArrayList<>();
    for (int i = 0; i < MAX_STOPS; i++) {
      page.press(key);
      String name = focused();
      if (!name.equals(NOTHING)) {
        assertThat(isFocusVisible()).as("the focus on %s is visible", name).isTrue();
        stops.add(name);
      }
      if (holds("document.activeElement === window.firstStop")) {
        return stops;
      }
    }
    throw new AssertionError(key + " does not return to its first stop: " + stops);
  }

  /** Whether the focused element has an outline, and is at least partly in the window. */
  public boolean isFocusVisible() {
    return holds(
        """
        {
          const { top, right, bottom, left } = document.activeElement.getBoundingClientRect();
          getComputedStyle(document.activeElement).outlineStyle !== 'none'
              && bottom > 0 && right > 0 && top < innerHeight && left < innerWidth;
        }
        """);
  }

  /** Presses Tab until the element with this name has the focus, and then presses the keys. */
  public void use(String name, String... keys) {
    for (int i = 0; !focused().equals(name); i++) {
      assertThat(i).as("presses of Tab to reach %s", name).isLessThan(MAX_STOPS);
      page.press("Tab");
    }
    List.of(keys).forEach(page::press);
  }

  private boolean holds(String expression) {
    return Boolean.TRUE.equals(page.evaluate(expression));
  }
}
