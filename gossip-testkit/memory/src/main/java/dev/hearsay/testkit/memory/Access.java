// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** Describes what happens to dials, link closures and pings in one direction between two nodes. */
@InternalApi
public enum Access {
  /** Dials, link closures and pings arrive normally. */
  OPEN,
  /** Dials and pings fail immediately, as if there were no route to the host. */
  REFUSED,
  /** Dials, link closures and pings are silently dropped. */
  SILENT
}
