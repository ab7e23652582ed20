// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.List;

/** The rule by which a timeout follows the interval that it depends on. */
@InternalApi
public final class Timeouts {
  private Timeouts() {}

  /**
   * Returns a timeout after a change of settings. A timeout that the application has never set
   * grows with its interval, as in {@code core.yaml}. It never shrinks, because the node's peers
   * may still use the longer interval.
   *
   * @param before the timeout before the change
   * @param after the value of the builder's field after the change
   * @param unset the values that the timeout would have had before the change if it had never been
   *     set
   * @param derived the value that results from the changed interval
   */
  @SuppressWarnings("ReferenceEquality") // Assigning an equal value also sets the timeout.
  public static Duration follow(
      Duration before, Duration after, List<Duration> unset, Duration derived) {
    boolean isUnset = after == before && unset.contains(before);
    return isUnset && derived.compareTo(before) > 0 ? derived : after;
  }
}
