// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The command-line settings that supplement a node's configuration.
 *
 * @param channels the channels to join at startup
 * @param blockLog the file to which the blocks of the node's only channel are appended; if null,
 *     the node chooses a file, unless {@code hearsay.ledger} is off
 * @param recording the new file in which to record the node's inputs, or null for no recording
 * @param tails the listeners that print the channels' blocks
 * @param stop a future that completes when the process is told to stop. If the node is still
 *     waiting for an HSM at that point, startup is abandoned
 */
public record NodeOptions(
    List<JoinBlock> channels,
    @Nullable Path blockLog,
    @Nullable Path recording,
    List<BlockTail> tails,
    CompletableFuture<?> stop) {

  /**
   * Copies the lists and validates the options.
   *
   * @throws SetupException if a channel is listed twice, or if a block log is given and there is
   *     not exactly one channel
   */
  public NodeOptions {
    channels = List.copyOf(channels);
    tails = List.copyOf(tails);
    Set<ChannelId> names = new TreeSet<>();
    for (JoinBlock channel : channels) {
      if (!names.add(channel.channel())) {
        throw new SetupException(
            "--channel: %s is specified twice; specify one block per channel"
                .formatted(channel.channel()));
      }
    }
    if (blockLog != null && names.size() != 1) {
      throw new SetupException(
          "--block-log %s holds the blocks of one channel, but --channel specifies %s; specify exactly one"
              .formatted(blockLog, names.isEmpty() ? "none" : names));
    }
  }

  /** Creates options for a process that is never told to stop. */
  public NodeOptions(
      List<JoinBlock> channels,
      @Nullable Path blockLog,
      @Nullable Path recording,
      List<BlockTail> tails) {
    this(channels, blockLog, recording, tails, new CompletableFuture<>());
  }

  /**
   * Checks that a node with these options can join a channel while it runs.
   *
   * @throws SetupException if the block log belongs to another channel
   */
  public void requireRoomFor(ChannelId channel) {
    if (blockLog != null && !channels.getFirst().channel().equals(channel)) {
      throw new SetupException(
          "--block-log %s holds the blocks of one channel; start the node without this option to join '%s' as well"
              .formatted(blockLog, channel));
    }
  }

  /** Returns options that only join the given channels, with no block log, recording or output. */
  public static NodeOptions joining(List<? extends JoinBlock> channels) {
    return new NodeOptions(List.copyOf(channels), null, null, List.of());
  }
}
