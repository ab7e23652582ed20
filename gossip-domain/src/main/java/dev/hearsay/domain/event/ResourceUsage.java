// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.event;

import dev.hearsay.domain.InternalApi;

/**
 * The usage of a bounded resource, such as a queue or a table.
 *
 * @param name the name of the resource, including its unit unless it is a count
 * @param used the amount in use
 * @param bound the limit
 */
@InternalApi
public record ResourceUsage(String name, long used, long bound) {

  /** Returns whether the usage is within the limit. */
  public boolean isWithinBound() {
    return used <= bound;
  }
}
