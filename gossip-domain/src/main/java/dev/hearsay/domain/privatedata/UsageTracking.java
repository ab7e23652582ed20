// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.privatedata;

import dev.hearsay.domain.InternalApi;

/**
 * A transient store that knows whether it has ever held data. Many nodes never receive private
 * data, and their ledgers need not wait for the store.
 */
@InternalApi
public interface UsageTracking {
  /**
   * Returns whether the store was empty when it was opened, and has not been asked to store any
   * data since. Thread-safe, and never blocks.
   */
  @InternalApi
  boolean isUnused();
}
