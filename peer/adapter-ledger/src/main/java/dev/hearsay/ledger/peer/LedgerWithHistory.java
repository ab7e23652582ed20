// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.BlockLogReadException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Ledger;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Makes a ledger backfillable by keeping its older blocks in a {@link HistoryLog}. The two files
 * are independent, so backfilling never delays an append, and versions of Hearsay that do not
 * backfill can still open the ledger.
 */
final class LedgerWithHistory implements BackfillableLedger {

  /** The next start discards a damaged history, wherever the block log is. */
  private static final String HISTORY_REPAIR =
      "if a peer or orderer has the old blocks, restart the node, which then backfills them again";

  private final String name;
  private final String repair;
  private final Ledger recent;
  private final HistoryLog history;

  /**
   * Combines two open logs.
   *
   * @param name describes the block log in messages for the operator
   * @param repair what the operator should do if a block in {@code recent} cannot be read
   */
  LedgerWithHistory(String name, String repair, Ledger recent, HistoryLog history) {
    this.name = name;
    this.repair = repair;
    this.recent = recent;
    this.history = history;
  }

  @Override
  public long first() {
    return history.firstBelow(recent.first());
  }

  @Override
  public OptionalLong firstAppended() {
    return OptionalLong.of(recent.first());
  }

  @Override
  public boolean prepend(long number, Bytes block) {

    return history.prepend(recent.first(), number, block);
  }

  @Override
  public long firstVerified() {

    return history.firstVerified(recent.first());
  }

  @Override
  public void markVerified(long first) {
    history.markVerified(recent.first(), first);
  }

  @Override
  public boolean replace(long number, Bytes block) {
    return history.replace(recent.first(), number, block);
  }

  @Override
  public Optional<Bytes> read(long number) {
    return read(recent, number, repair).or(() -> read(history::read, number, HISTORY_REPAIR));
  }

  private static Optional<Bytes> read(BlockReader log, long number, String repair) {
    try {
      return log.read(number);
    } catch (UncheckedIOException failure) {
      throw new BlockLogReadException(failure, repair);
    }
  }

  @Override
  public long height() {
    return recent.height();
  }

  @Override
  public Optional<Bytes> configuration() {

    return recent.configuration();
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    recent.append(number, block, configures);
  }

  @Override
  public void appendInvalidConfiguration(long number, Bytes block) {
    recent.appendInvalidConfiguration(number, block);
  }

  @Override
  public void force() {
    recent.force();
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public void close() {
    try (recent) {
      history.close();
    }
  }
}
