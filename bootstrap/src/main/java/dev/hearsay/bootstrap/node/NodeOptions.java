// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.recording.Recorder;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.ledger.NumberedFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
record NodeOptions(
    List<ChannelFile> channels,
    @Nullable Path blockLog,
    @Nullable Path recording,
    List<BlockTail> tails,
    CompletableFuture<?> stop) {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /**
   * Copies the lists.
   *
   * @throws SetupException if a channel is named twice, or there is a block log for other than one
   *     channel
   */
  NodeOptions {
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
  NodeOptions(
      List<ChannelFile> channels,
      @Nullable Path blockLog,
      @Nullable Path recording,
      List<BlockTail> tails) {
    this(channels, blockLog, recording, tails, new CompletableFuture<>());
  }

  /** Options to join channels, without block log, recording and output. */
  static NodeOptions joining(List<ChannelFile> channels) {
    return new NodeOptions(channels, null, null, List.of());
  }

  /** Options to join a channel and append its blocks to {@code blockLog}. */
  static NodeOptions joining(ChannelFile channel, Path blockLog) {
    return new NodeOptions(List.of(channel), blockLog, null, List.of());
  }

  /**
   * Creates what makes a node, with or without a recorder. A recording is of one node: if the
   * process replaces its node, that of the next one goes to a file with a number after its name. If
   * that cannot be written, the next one is not recorded.
   *
   * @param strategies creates the strategy by which the node pushes blocks
   * @param closer closes the recording
   * @throws SetupException if the first recording exists already or cannot be written
   */
  NodeMaker nodeMaker(StrategyProvider strategies, Closer closer, boolean isFirst) {
    if (recording == null) {
      return NodeMaker.withStrategy(strategies);
    }
    try {
      Path file = isFirst ? recording : NumberedFile.unused(recording, ".", 2);
      return closer.register(Recorder.to(file, strategies));
    } catch (UncheckedIOException e) {
      if (isFirst) {
        throw new SetupException("--record: " + e.getMessage(), e);
      }
      LOG.error("--record: {}; the node continues without a recording", e.getMessage());
      return NodeMaker.withStrategy(strategies);
    }
  }
}
