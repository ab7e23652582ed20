// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;

/** The effect of a write on its link. */
@InternalApi
public enum LinkBreak {
  /** The link stays up. */
  NONE,
  /**
   * The writer immediately reports that the link failed. The written data still arrives, and then
   * the other side reports the failure too.
   */
  WRITER,
  /** Both sides report that the link failed, and data in flight is lost. */
  BOTH
}
