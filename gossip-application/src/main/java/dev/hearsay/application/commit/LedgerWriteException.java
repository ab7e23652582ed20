// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.commit;

import java.io.UncheckedIOException;

/** A ledger cannot store blocks, usually because the disk is full. */
public final class LedgerWriteException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  LedgerWriteException(UncheckedIOException reason) {
    super(reason.getMessage(), reason.getCause());
  }
}
