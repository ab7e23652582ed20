// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.util.Optional;

/**
 * A ledger that discards every block.
 *
 * @param problem why the configured ledger cannot be used, or empty if no ledger was configured
 */
@InternalApi
public record NoLedger(String problem) implements Ledger {
  @Override
  public long first() {
    return 0;
  }

  @Override
  public long height() {
    return 0;
  }

  @Override
  public Optional<Bytes> configuration() {
    return Optional.empty();
  }

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.empty();
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {}

  @Override
  public void force() {}

  @Override
  public void close() {}
}
