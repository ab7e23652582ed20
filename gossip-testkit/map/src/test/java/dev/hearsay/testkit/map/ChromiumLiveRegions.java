// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import java.util.List;
import java.util.Objects;

/**
 * Records what a screen reader would announce: the changes of a page's live regions, including
 * implicit ones such as {@code output}. Changes of one region in one task count once.
 */
public final class ChromiumLiveRegions {
  private final Chromium page;

  /** Starts recording, and discards the page's earlier recording. */
  public ChromiumLiveRegions(Chromium page) {
    this.page = page;
    page.evaluate(
        """
        {
          window.liveRegions?.observer.disconnect();
          const changes = [];
          const regionOf = ({ target }) => (target instanceof Element ? target : target.parentElement)
              ?.closest('[aria-live], output, [role=status], [role=log], [role=alert]');
          const observer = new MutationObserver((mutations) => {
            for (const region of new Set(mutations.map(regionOf))) {
              if (region && region.ariaLive !== 'off' && region.checkVisibility()) {
                changes.push(`${region.id || region.localName}: ${region.textContent}`);
              }
            }
          });
          observer.observe(document.body, { subtree: true, childList: true, characterData: true });
          void (window.liveRegions = { observer, changes, since: performance.now() });
        }
        """);
  }

  /** The changes so far, each as the region's ID and new text, such as {@code news: Paused}. */
  public List<String> changes() {
    Object changes = Objects.requireNonNull(page.evaluate("liveRegions.changes"));
    return ((List<?>) changes).stream().map(String::valueOf).toList();
  }

  /** The duration of the recording so far. */
  public double seconds() {
    Object seconds = page.evaluate("(performance.now() - liveRegions.since) / 1000");
    return ((Number) Objects.requireNonNull(seconds)).doubleValue();
  }

  /** The average number of changes per second, of all regions together. */
  public double perSecond() {
    return changes().size() / seconds();
  }
}
