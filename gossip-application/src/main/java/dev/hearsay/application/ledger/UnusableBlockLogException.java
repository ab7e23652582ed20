// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;

/** A file is no {@link BlockLog}, or is damaged: to try again does not help. */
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

  /** How much of the file is a block log without damage; 0 if nothing is. */
  public long intactBytes() {
    return intactBytes;
  }
}
