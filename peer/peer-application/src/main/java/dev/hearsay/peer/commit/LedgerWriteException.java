// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import dev.hearsay.domain.InternalApi;
import java.io.UncheckedIOException;

/** Thrown when a ledger cannot store blocks, usually because the disk is full. */
@InternalApi
public final class LedgerWriteException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  LedgerWriteException(UncheckedIOException reason) {
    super(reason.getMessage(), reason.getCause());
  }
}
