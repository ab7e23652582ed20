// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;

/**
 * Tracks a timeout through one change of settings. Until the application sets the timeout, it grows
 * with its interval, as in {@code core.yaml}. It never shrinks, because the node's peers may still
 * use the longer interval. Owned by the builder of a settings record, which stores {@link #isSet}.
 */
@InternalApi
public final class DerivedTimeout {
  private Duration offered = Duration.ZERO;
  private boolean isSet;

  /**
   * Returns the value for the builder's field. It is a new object, so that any other object in that
   * field proves an assignment, even if the two are equal.
   */
  public Duration offer(Duration current, boolean wasSet) {
    isSet = wasSet;
    offered = Duration.ofSeconds(current.getSeconds(), current.getNano());
    return offered;
  }

  /** Returns the new timeout, given the builder's field and the value that the interval implies. */
  @SuppressWarnings("ReferenceEquality") // A public field has no setter that could record this.
  public Duration resolve(Duration field, Duration derived) {
    isSet |= field != offered;
    return isSet || derived.compareTo(field) <= 0 ? field : derived;
  }

  /** Returns whether the application has set the timeout, in this change or an earlier one. */
  public boolean isSet() {
    return isSet;
  }
}
