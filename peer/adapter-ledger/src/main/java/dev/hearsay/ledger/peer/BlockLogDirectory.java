// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.ledger.BlockLogInUseException;
import dev.hearsay.ledger.UnusableBlockLogException;
import dev.hearsay.peer.NoLedger;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The default ledger store. It uses one directory, which holds a gapless block log for each
 * channel. Because the operator did not explicitly ask for these ledgers, a damaged or unreadable
 * log never prevents the node from starting. Instead, the log is renamed and replaced with a new
 * one, or the channel runs without a ledger and the node is not ready. Not thread-safe.
 */
@InternalApi
public final class BlockLogDirectory implements LedgerStore {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The file name suffix of the block logs. */
  public static final String SUFFIX = ".blocks";

  /** At the next start, a {@link GaplessLedger} keeps only the blocks before the damage. */
  private static final String REPAIR =
      "if a peer or orderer has this block and all later blocks, restart the node, which then"
          + " fetches them again; otherwise, stop the node and replace the log with an intact copy";

  private final Path directory;
  private final CryptoAdapter crypto;
  private final BlockFormat format;
  private boolean hasWarned;

  /**
   * Creates a store. The directory is created when the first ledger is opened.
   *
   * @param crypto the node's crypto adapter, which must not have joined the channels yet
   */
  public BlockLogDirectory(Path directory, CryptoAdapter crypto, BlockFormat format) {
    this.directory = directory;
    this.crypto = crypto;
    this.format = format;
  }

  @Override
  public Ledger open(JoinBlock channel) {
    if (!createDirectory()) {
      return new NoLedger("cannot write to " + directory);
    }
    Path file = fileOf(channel);
    return new BlockLogOrigin("hearsay.ledger", file, channel, crypto, format)
        .open(REPAIR, configures -> new GaplessLedger(file, channel.block(), format, configures));
  }

  @Override
  public boolean contains(JoinBlock channel) {
    return Files.exists(fileOf(channel));
  }

  @Override
  public boolean isOptional() {
    return true;
  }

  private Path fileOf(JoinBlock channel) {
    return directory.resolve(FileNames.withSuffix(channel.channel().toString(), SUFFIX));
  }

  /** Creates the directory. Logs a warning and returns false if the node cannot write to it. */
  private boolean createDirectory() {
    try {
      DurableFiles.createFolders(directory);
      if (Files.isWritable(directory)) {
        return true;
      }
      warnUnwritable("access denied");
    } catch (IOException e) {
      warnUnwritable(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
    return false;
  }

  private void warnUnwritable(String reason) {
    if (hasWarned) {
      return;
    }
    hasWarned = true;
    LOG.warn(
        "cannot write to {} ({}), so blocks are not stored and must be fetched again after a"
            + " restart: set peer.fileSystemPath to another directory, or hearsay.ledger to off",
        directory,
        reason);
  }

  /**
   * Moves an unusable log aside and starts a new one. If another node is using the log, or the disk
   * fails, the channel runs without a ledger instead.
   */
  @Override
  public Ledger replace(JoinBlock channel, SetupException failure) {
    if (isCausedBy(BlockLogInUseException.class, failure)) {
      LOG.warn(
          "blocks of channel '{}' are not stored because another node is using the same directory:"
              + " give each node its own peer.fileSystemPath ({})",
          channel.channel(),
          failure.getMessage());
      return new NoLedger(String.valueOf(failure.getMessage()));
    }
    if (isCausedBy(IOException.class, failure)
        && !isCausedBy(UnusableBlockLogException.class, failure)) {
      return withoutLedger(channel, failure);
    }
    Path aside;
    try {
      aside = GaplessLedger.putAside(fileOf(channel));
    } catch (UncheckedIOException cannotMove) {
      return withoutLedger(channel, cannotMove);
    }
    LOG.warn(
        "the stored blocks of channel '{}' are unusable, so they were moved to {} and the node will"
            + " fetch all blocks again: {}",
        channel.channel(),
        aside,
        failure.getMessage());
    return open(channel);
  }

  private static Ledger withoutLedger(JoinBlock channel, RuntimeException reason) {
    LOG.warn(
        "blocks of channel '{}' are not stored until the node is restarted: {}",
        channel.channel(),
        reason.getMessage());
    return new NoLedger(String.valueOf(reason.getMessage()));
  }

  private static boolean isCausedBy(Class<? extends IOException> type, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }
}
