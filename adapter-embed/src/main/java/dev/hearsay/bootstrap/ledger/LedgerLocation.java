// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.application.ledger.BlockLogInUseException;
import dev.hearsay.application.ledger.DurableFiles;
import dev.hearsay.application.ledger.FileNames;
import dev.hearsay.application.ledger.UnusableBlockLogException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the ledger of a channel lies, and how it is opened there. */
public final class LedgerLocation {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** What the names of the block logs end with that a node keeps. */
  static final String SUFFIX = ".blocks";

  private final ChannelFile channel;
  private final Place place;

  private sealed interface Place {
    /** Blocks are only counted, and the node starts again with the first one. */
    record Nowhere() implements Place {}

    /** A block log that the user names. It has gaps where blocks are missing. */
    record UserLog(Path file, String option) implements Place {}

    /** A block log that the node keeps although nobody asked for it. */
    record NodeLog(Path file) implements Place {}

    /** A ledger of the program that runs the node. */
    record ProgramLedger(Ledger ledger) implements Place {}
  }

  private LedgerLocation(ChannelFile channel, Place place) {
    this.channel = channel;
    this.place = place;
  }

  /** The blocks of the channel are not stored: after a restart, they come again. */
  public static LedgerLocation nowhere(ChannelFile channel) {
    return new LedgerLocation(channel, new Place.Nowhere());
  }

  /**
   * A block log that the user names.
   *
   * @param option names the file, for errors
   */
  public static LedgerLocation in(Path file, String option, ChannelFile channel) {
    return new LedgerLocation(channel, new Place.UserLog(file, option));
  }

  /** A ledger that is open already. The node closes it. */
  public static LedgerLocation in(Ledger ledger, ChannelFile channel) {
    return new LedgerLocation(channel, new Place.ProgramLedger(ledger));
  }

  /**
   * The folder in which a node keeps a block log for each channel, although nobody asked for it. So
   * one that cannot be used does not keep the node from starting. If the node cannot write to the
   * folder, this warns, and blocks are not stored.
   */
  public static List<LedgerLocation> inFolder(Path folder, List<ChannelFile> channels) {
    boolean isUsable = isUsable(folder);
    return channels.stream()
        .map(channel ->
            isUsable
                ? new LedgerLocation(channel, new Place.NodeLog(fileOf(channel, folder)))
                : nowhere(channel))
        .toList();
  }

  private static Path fileOf(ChannelFile channel, Path folder) {
    return folder.resolve(FileNames.withSuffix(channel.channel().toString(), SUFFIX));
  }

  private static boolean isUsable(Path folder) {
    try {
      DurableFiles.createFolders(folder);
      if (Files.isWritable(folder)) {
        return true;
      }
      warnOfFolder(folder, "access denied");
    } catch (IOException e) {
      warnOfFolder(folder, e.getClass().getSimpleName() + ": " + e.getMessage());
    }
    return false;
  }

  private static void warnOfFolder(Path folder, String reason) {
    LOG.warn(
        "cannot write to {} ({}), so blocks are not stored, and come again after a restart: set"
            + " peer.fileSystemPath to another folder, or hearsay.ledger to off",
        folder,
        reason);
  }

  /** The channel, with the block from which the node joins. */
  ChannelFile channel() {
    return channel;
  }

  /** Whether nobody asked for this ledger. Then trouble with it concerns its channel alone. */
  boolean isChosenByNode() {
    return place instanceof Place.NodeLog;
  }

  /**
   * Opens the ledger. An empty one starts with the block from which the node joins, or after it.
   *
   * @param crypto of the node, which has not joined the channel yet
   * @param configures as for {@link BlockLog#openLedger}
   * @throws SetupException if the ledger cannot be used, or belongs to another channel
   */
  Ledger open(CryptoAdapter crypto, BiPredicate<Ledger, Bytes> configures) {
    return switch (place) {
      case Place.Nowhere() -> new NoLedger();
      case Place.ProgramLedger(Ledger ledger) -> ledger;
      case Place.UserLog(Path file, String option) -> {
        long next = channel.headline().number() + 1;
        yield open(
            new BlockLogOrigin(option, file, channel, crypto),
            configures,
            checked -> BlockLog.openLedger(file, next, checked));
      }
      case Place.NodeLog(Path file) ->
          open(
              new BlockLogOrigin("hearsay.ledger", file, channel, crypto),
              configures,
              checked -> new GaplessLedger(file, channel.block(), checked));
    };
  }

  private static Ledger open(
      BlockLogOrigin origin,
      BiPredicate<Ledger, Bytes> configures,
      Function<BiPredicate<Ledger, Bytes>, Ledger> log) {
    try {
      Ledger ledger =
          log.apply((before, block) -> {
            origin.check(block);
            return configures.test(before, block);
          });
      try {
        origin.check(ledger);
        return ledger;
      } catch (RuntimeException unusable) {
        ledger.close();
        throw unusable;
      }
    } catch (UncheckedIOException e) {
      throw new SetupException(origin.setting() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Where the ledger lies after the one here could not be used. If the node has chosen it, it gets
   * another name, and a new one takes its place; but blocks are not stored if another node uses it,
   * or the disk does not let it be opened.
   *
   * @throws SetupException the same, if the user must decide
   */
  LedgerLocation instead(SetupException failure) {
    if (!(place instanceof Place.NodeLog(Path file))) {
      throw failure;
    }
    if (isCausedBy(BlockLogInUseException.class, failure)) {
      LOG.warn(
          "blocks of channel '{}' are not stored, since another node does that in the same folder:"
              + " give each its own peer.fileSystemPath ({})",
          channel.channel(),
          failure.getMessage());
      return nowhere(channel);
    }
    if (isCausedBy(IOException.class, failure)
        && !isCausedBy(UnusableBlockLogException.class, failure)) {
      return nowhere(failure);
    }
    try {
      Path aside = GaplessLedger.putAside(file);
      LOG.warn(
          "the stored blocks of channel '{}' cannot be used, so they are in {} now, and the node"
              + " gets all blocks again: {}",
          channel.channel(),
          aside,
          failure.getMessage());
      return this;
    } catch (UncheckedIOException cannotMove) {
      return nowhere(cannotMove);
    }
  }

  private LedgerLocation nowhere(RuntimeException reason) {
    LOG.warn(
        "blocks of channel '{}' are not stored before the node starts again: {}",
        channel.channel(),
        reason.getMessage());
    return nowhere(channel);
  }

  private static boolean isCausedBy(Class<? extends IOException> type, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  /** Has no blocks, whatever is appended. */
  private static final class NoLedger implements Ledger {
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
}
