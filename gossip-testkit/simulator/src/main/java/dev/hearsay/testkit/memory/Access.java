// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** What happens to dials, ends of links and pings in one direction between two nodes. */
@InternalApi
public enum Access {
  /** They arrive. */
  OPEN,
  /** Dials and pings fail at once, as without a route. */
  REFUSED,
  /** They are lost without a report. */
  SILENT
}
