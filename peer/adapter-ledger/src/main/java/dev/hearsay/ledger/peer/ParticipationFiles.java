// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger.peer;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.participation.ParticipationStore;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Stores join and leave commands in a directory. {@code NAME.block} holds the join block of a
 * channel that was joined, and the empty file {@code NAME.left} marks a channel that was left. A
 * command first creates its own file and then deletes the other one. If a crash leaves both files
 * behind, the channel counts as left. Not thread-safe.
 */
@InternalApi
public final class ParticipationFiles implements ParticipationStore {

  private static final String JOINED = ".block";
  private static final String LEFT = ".left";

  private final Path directory;
  private final JoinBlockDirectory blocks;

  /**
   * Creates a store. The directory is created when the first command is recorded.
   *
   * @param reader reads a file, or throws a {@link SetupException} if it is not a join block
   */
  public ParticipationFiles(Path directory, Function<Path, JoinBlock> reader) {
    this.directory = directory;
    this.blocks = new JoinBlockDirectory(directory, reader, name -> name.endsWith(JOINED));
  }

  @Override
  public Contents scan() {
    Contents found = blocks.scan();
    return new Contents(
        found.blocks().stream()
            .filter(block -> lastCommand(block.channel()) == LastCommand.JOIN)
            .toList(),
        found.problems());
  }

  @Override
  public LastCommand lastCommand(ChannelId channel) {
    if (!channel.isWellFormed()) {
      return LastCommand.NONE;
    }
    if (Files.exists(file(channel, LEFT))) {
      return LastCommand.LEAVE;
    }
    return Files.exists(file(channel, JOINED)) ? LastCommand.JOIN : LastCommand.NONE;
  }

  @Override
  public void recordJoin(JoinBlock block) {
    replace(file(block.channel(), LEFT), file(block.channel(), JOINED), block.block());
  }

  @Override
  public void recordLeave(ChannelId channel) {
    replace(file(channel, JOINED), file(channel, LEFT), Bytes.EMPTY);
  }

  private void replace(Path former, Path next, Bytes content) {
    try {
      DurableFiles.writeAtomically(next, "command.part", content);

    } catch (IOException e) {
      throw new SetupException(
          "%s: cannot be written (%s: %s), so the change would not survive a restart; free some space, or set peer.fileSystemPath to a writable directory"
              .formatted(directory, e.getClass().getSimpleName(), e.getMessage()),
          e);
    }
    try {
      DurableFiles.forceDirectoryEntry(next);
      Files.deleteIfExists(former);
      DurableFiles.forceDirectoryEntry(former);
    } catch (IOException e) {
      throw new SetupException(
          "%s: the change was only partly stored (%s: %s), and may still take effect; check the disk, and repeat the command"
              .formatted(directory, e.getClass().getSimpleName(), e.getMessage()),
          e);
    }
  }

  private Path file(ChannelId channel, String suffix) {
    if (!channel.isWellFormed()) {
      throw new SetupException("'" + channel + "' is not a valid channel name");
    }
    return directory.resolve(FileNames.withSuffix(channel.toString(), suffix));
  }
}
