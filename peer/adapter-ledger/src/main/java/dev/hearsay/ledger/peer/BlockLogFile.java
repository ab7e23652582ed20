// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.ledger.BlockLog;
import java.nio.file.Path;

/**
 * A ledger store for a node with a single channel. It keeps the blocks in a block log that the user
 * specifies. The log has gaps where blocks were skipped.
 *
 * @param file the block log, which is created if it does not exist
 * @param option the name of the option that specifies the file, for error messages
 * @param crypto the node's crypto adapter, which must not have joined the channel yet
 * @param format the format used to read the stored blocks
 */
@InternalApi
public record BlockLogFile(Path file, String option, CryptoAdapter crypto, BlockFormat format)
    implements LedgerStore {

  /** A restart alone would fail, because a file that the user specifies is never replaced. */
  private static final String REPAIR = "stop the node and replace the log with an intact copy";

  /**
   * Deletes a closed block log together with its backfilled blocks.
   *
   * @throws java.io.UncheckedIOException if a file cannot be deleted
   */
  public static void delete(Path file) {
    BlockLog.delete(HistoryLog.auditFileOf(file));
    BlockLog.delete(HistoryLog.fileOf(file));
    BlockLog.delete(file);
  }

  @Override
  public Ledger open(JoinBlock channel) {
    BlockLogOrigin origin = new BlockLogOrigin(option, file, channel, crypto, format);
    return origin.open(REPAIR, configures -> BlockLog.openLedger(file, origin.next(), configures));
  }
}
