// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * Thrown when a ledger in one of Hearsay's own files cannot read a block. Unlike the failure of an
 * application's ledger, which may be a database timeout, this failure has a known repair.
 */
@InternalApi
public final class BlockLogReadException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  private final String repair;

  /** Creates an exception with the same message and cause as {@code failure}. */
  public BlockLogReadException(UncheckedIOException failure, String repair) {
    super(failure.getMessage(), Objects.requireNonNull(failure.getCause()));
    this.repair = repair;
  }

  /** Returns how the operator can repair the ledger. */
  public String repair() {
    return repair;
  }
}
