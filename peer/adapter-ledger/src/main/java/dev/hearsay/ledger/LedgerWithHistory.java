// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.application.commit.AppendedBlocks;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Ledger;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a ledger backfillable by keeping its older blocks in a {@link HistoryLog}. The two files
 * are independent, so backfilling never delays an append, and versions of Hearsay that do not
 * backfill can still open the ledger.
 */
final class LedgerWithHistory implements BackfillableLedger, AppendedBlocks {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final String name;
  private final Ledger recent;
  private final HistoryLog history;

  /** False once a caller has used the methods for backfill, or has been warned. */
  private final AtomicBoolean mayBeWrapped = new AtomicBoolean(true);

  /**
   * Combines two open logs.
   *
   * @param name describes the block log in messages for the operator
   */
  LedgerWithHistory(String name, Ledger recent, HistoryLog history) {
    this.name = name;
    this.recent = recent;
    this.history = history;
  }

  @Override
  public long first() {
    return history.firstBelow(recent.first());
  }

  @Override
  public long firstAppended() {
    return recent.first();
  }

  @Override
  public boolean prepend(long number, Bytes block) {
    mayBeWrapped.set(false);
    return history.prepend(recent.first(), number, block);
  }

  @Override
  public long firstVerified() {
    mayBeWrapped.set(false);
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
    return recent.read(number).or(() -> history.read(number));
  }

  @Override
  public long height() {
    return recent.height();
  }

  @Override
  public Optional<Bytes> configuration() {
    if (mayBeWrapped.getAndSet(false)) {
      warnIfUnverified();
    }
    return recent.configuration();
  }

  /**
   * A node that opens a ledger calls {@link #firstVerified} before {@link #configuration}. If a
   * wrapper hides the former, the node treats all blocks as verified.
   */
  private void warnIfUnverified() {
    long first = first();
    long verified = firstVerified();
    if (first != verified) {
      LOG.warn(
          "{}: blocks {} to {} are served although their signatures are not verified, because the"
              + " ledger is wrapped; make the wrapper implement BackfillableLedger and forward all"
              + " of its methods, including firstVerified",
          name,
          Long.toUnsignedString(first),
          Long.toUnsignedString(verified - 1));
    }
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
