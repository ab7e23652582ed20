// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.ChannelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What the command line adds to the configuration of a node.
 *
 * @param channels the channels that it joins at start
 * @param blockLog the file to which the blocks of its only channel are appended; null: the node
 *     chooses the file, unless {@code hearsay.ledger} is off
 * @param recording the new file to which the node's inputs are recorded; null for none
 * @param tails print the blocks of the channels
 * @param stop completes when the process is told to stop, so that it no longer waits for an HSM
 */
public record NodeOptions(
    List<ChannelFile> channels,
    @Nullable Path blockLog,
    @Nullable Path recording,
    List<BlockTail> tails,
    CompletableFuture<?> stop) {

  /**
   * Copies the lists.
   *
   * @throws SetupException if a channel is named twice, or there is a block log for other than one
   *     channel
   */
  public NodeOptions {
    channels = List.copyOf(channels);
    tails = List.copyOf(tails);
    Set<ChannelId> names = new TreeSet<>();
    for (ChannelFile channel : channels) {
      if (!names.add(channel.channel())) {
        throw new SetupException(
            "--channel: %s is named twice; name one block of it".formatted(channel.channel()));
      }
    }
    if (blockLog != null && names.size() != 1) {
      throw new SetupException(
          "--block-log %s holds the blocks of one channel, but --channel names %s; name one"
              .formatted(blockLog, names.isEmpty() ? "none" : names));
    }
  }

  /** Options for a process that is never told to stop. */
  public NodeOptions(
      List<ChannelFile> channels,
      @Nullable Path blockLog,
      @Nullable Path recording,
      List<BlockTail> tails) {
    this(channels, blockLog, recording, tails, new CompletableFuture<>());
  }

  /** Options to join channels, without block log, recording and output. */
  public static NodeOptions joining(List<ChannelFile> channels) {
    return new NodeOptions(channels, null, null, List.of());
  }
}
