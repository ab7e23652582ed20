// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import java.io.UncheckedIOException;

/** A ledger cannot store blocks, mostly because the disk is full. */
final class UnstoredBlockException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  UnstoredBlockException(UncheckedIOException reason) {
    super(reason.getMessage(), reason.getCause());
  }
}
