// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** What happens to a link when something is written to it. */
@InternalApi
public enum LinkBreak {
  /** It stays up. */
  NONE,
  /**
   * The writer reports at once that the link failed. What it wrote still arrives; then the other
   * side reports the same.
   */
  WRITER,
  /** Both sides report that the link failed, and what was on its way is lost. */
  BOTH
}
