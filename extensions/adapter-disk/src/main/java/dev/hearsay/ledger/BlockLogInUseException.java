// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;

/** Thrown when a {@link BlockLog} cannot be opened because it is already open. */
@InternalApi
public final class BlockLogInUseException extends IOException {
  private static final long serialVersionUID = 1L;

  BlockLogInUseException(String message) {
    super(message);
  }
}
