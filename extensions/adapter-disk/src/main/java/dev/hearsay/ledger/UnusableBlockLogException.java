// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;

/** Thrown when a file is not a {@link BlockLog} or is corrupt. Retrying will not help. */
@InternalApi
public final class UnusableBlockLogException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long intactBytes;

  UnusableBlockLogException(String message) {
    this(message, 0);
  }

  UnusableBlockLogException(String message, long intactBytes) {
    super(message);
    this.intactBytes = intactBytes;
  }

  /** Returns the length of the intact part at the start of the file, or 0 if no part is intact. */
  public long intactBytes() {
    return intactBytes;
  }
}
