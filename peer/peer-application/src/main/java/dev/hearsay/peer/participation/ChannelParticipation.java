// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.participation;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.peer.channel.ChannelManager.ChannelInfo;
import dev.hearsay.peer.participation.ParticipationStore.LastCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which channels a node is in. A channel is either configured at startup, found in the
 * channel directory, or joined by an operator's command. The rules are:
 *
 * <ul>
 *   <li>A command survives a restart and overrides the configuration and the directory. A channel
 *       that was left stays left until an operator joins it again.
 *   <li>Only a command makes a running node leave a channel. Removing a block from the directory
 *       takes effect at the next start.
 *   <li>If there are several blocks for a channel, the one with the newest configuration is used.
 *   <li>A block that cannot be used is reported once and affects nothing else.
 * </ul>
 *
 * <p>The node is passed to each method, because a process replaces its node when the certificates
 * are renewed. Thread-safe.
 */
public final class ChannelParticipation {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Comparator<JoinBlock> NEWEST_FIRST =
      (one, other) -> Long.compareUnsigned(other.version().sequence(), one.version().sequence());

  private final ParticipationStore store;
  private final JoinBlockSource directory;
  private final Consumer<ChannelId> precondition;

  /**
   * The blocks with which the node could not join, and the reasons. A block is tried again only
   * when its source has read it again, for example because the file was touched.
   */
  private final IdentityHashMap<JoinBlock, String> failures = new IdentityHashMap<>();

  /** The problems that the last call to {@link #joinAvailable} found. */
  private Set<String> reported = Set.of();

  /** The channels that were left but are still offered, and whose state has been logged. */
  private final Set<ChannelId> reportedAsLeft = new HashSet<>();

  /**
   * Creates an instance that has not read anything yet.
   *
   * @param precondition throws a {@link SetupException} if the process cannot add a channel
   */
  public ChannelParticipation(
      ParticipationStore store, JoinBlockSource directory, Consumer<ChannelId> precondition) {
    this.store = store;
    this.directory = directory;
    this.precondition = precondition;
  }

  // ---- Commands

  /**
   * Joins a channel, now and after every restart. If the channel had stopped, for example because
   * the organization was removed from it, or if the block's configuration is newer than the
   * ledger's, the node starts over with the new block.
   *
   * @throws SetupException if the channel cannot be joined or the command cannot be stored
   */
  public synchronized JoinOutcome join(ChannelHost node, JoinBlock block) {
    Optional<ChannelInfo> active = activeChannel(node, block.channel());
    if (active.isPresent() && !isNeeded(node, block)) {
      confirm(node, active.get().start(), block);
      return JoinOutcome.ALREADY_JOINED;
    }
    // Join before recording, so that a crash cannot leave an unusable block in the store.
    start(node, block, () -> store.recordJoin(block));
    reportedAsLeft.remove(block.channel());
    return activeChannel(node, block.channel()).isPresent()
        ? JoinOutcome.JOINED
        : JoinOutcome.AWAITING_ADMISSION;
  }

  private static Optional<ChannelInfo> activeChannel(ChannelHost node, ChannelId channel) {
    return node.find(channel).filter(ChannelInfo::isActive);
  }

  /** Records a join command for a channel that the node is already in. */
  private void confirm(ChannelHost node, JoinBlock used, JoinBlock offered) {
    if (areOfDifferentChannels(used, offered)) {
      throw new SetupException(
          "the node is already in a different channel named '%s'; to switch to this block, run 'hearsay channel leave %s' first"
              .formatted(used.channel(), used.channel()));
    }
    node.requireSameChain(offered);
    if (store.lastCommand(used.channel()) != LastCommand.JOIN) {
      store.recordJoin(used);
    }
  }

  /**
   * Leaves a channel, now and after every restart. The channel's blocks and private data are kept.
   *
   * @return false if the node had already left the channel
   * @throws SetupException if the node has never joined the channel or the command cannot be stored
   */
  public synchronized boolean leave(ChannelHost node, ChannelId channel) {
    LastCommand last = store.lastCommand(channel);
    boolean isKnown = last == LastCommand.JOIN || node.find(channel).isPresent();
    if (!isKnown && last == LastCommand.NONE) {
      throw new SetupException(
          "the node has not joined channel '%s'; 'hearsay channels' lists its channels"
              .formatted(channel));
    }
    if (isKnown) {
      store.recordLeave(channel);
      node.leave(channel);
      failures.clear(); // A channel that exceeded a limit may fit now.
    }
    return isKnown;
  }

  /**
   * Joins a channel that is new or inactive, and then runs an action. If either step fails, an
   * inactive channel goes back to its previous block, so that the node can still be readmitted.
   */
  private void start(ChannelHost node, JoinBlock block, Runnable whenJoined) {
    precondition.accept(block.channel());
    Optional<JoinBlock> previous = node.find(block.channel()).map(ChannelInfo::start);
    node.leave(block.channel());
    try {
      node.join(block);
      whenJoined.run();
    } catch (RuntimeException failed) {
      try {
        node.leave(block.channel());
        previous.ifPresent(node::join);
      } catch (RuntimeException unrestored) {
        failed.addSuppressed(unrestored);
      }
      throw failed;
    }
  }

  // ---- Configured, stored and discovered channels

  /**
   * Returns the blocks with which a node starts: the configured ones, except for the channels that
   * were left. A configured block is replaced if an operator has joined with a newer one.
   */
  public synchronized List<JoinBlock> atStartup(List<? extends JoinBlock> configured) {
    Map<ChannelId, List<JoinBlock>> stored = byChannel(store.scan().blocks());
    List<JoinBlock> blocks = new ArrayList<>();
    for (JoinBlock block : configured) {
      List<JoinBlock> candidates = new ArrayList<>(List.of(block));
      candidates.addAll(stored.getOrDefault(block.channel(), List.of()));
      candidates.sort(NEWEST_FIRST);
      if (!wasLeft(block)) {
        blocks.add(candidates.getFirst());
      }
    }
    return blocks;
  }

  /**
   * Joins the channels in the directory and the store that the node is not in yet, and logs any new
   * problems. Call this once the node has started, and whenever the directory may have changed.
   *
   * @return one line for each block or file that currently cannot be used
   */
  public synchronized List<String> joinAvailable(ChannelHost node) {
    List<JoinBlock> blocks = new ArrayList<>();
    Set<String> problems = new LinkedHashSet<>();
    for (JoinBlockSource source : List.of(directory, store)) {
      JoinBlockSource.Contents contents = source.scan();
      blocks.addAll(contents.blocks());
      problems.addAll(contents.problems());
    }
    retainFailuresOf(blocks);
    byChannel(blocks).values().forEach(candidates -> joinWithOneOf(node, candidates));
    for (JoinBlock block : blocks) {
      Optional.ofNullable(failures.get(block))
          .or(() -> conflict(node, block))
          .ifPresent(problems::add);
    }
    report(problems);
    return problems.stream().map(PrintableText::of).toList();
  }

  private void retainFailuresOf(List<JoinBlock> blocks) {
    Set<JoinBlock> current = Collections.newSetFromMap(new IdentityHashMap<>());
    current.addAll(blocks);
    failures.keySet().retainAll(current);
  }

  /** Groups blocks by channel, newest first. Blocks that are equally new keep their order. */
  private static Map<ChannelId, List<JoinBlock>> byChannel(List<JoinBlock> blocks) {
    Map<ChannelId, List<JoinBlock>> channels = new TreeMap<>();
    for (JoinBlock block : blocks.stream().sorted(NEWEST_FIRST).toList()) {
      channels.computeIfAbsent(block.channel(), name -> new ArrayList<>()).add(block);
    }
    return channels;
  }

  private void joinWithOneOf(ChannelHost node, List<JoinBlock> candidates) {
    for (JoinBlock block : candidates) {
      if (!isNeeded(node, block) || wasLeft(block)) {
        return;
      }
      if (!failures.containsKey(block)) {
        try {
          start(node, block, () -> {});
          return;
        } catch (SetupException unusable) {
          failures.put(block, String.valueOf(unusable.getMessage()));
        } catch (RuntimeException unexpected) {
          failures.put(block, block.source() + ": " + unexpected);
        }
      }
    }
  }

  /**
   * Returns whether a block's channel is new to the node, or has not reached the block's
   * configuration. The block then lets the ledger move past a gap.
   */
  private static boolean isNeeded(ChannelHost node, JoinBlock block) {
    return node.find(block.channel())
        .map(known ->
            Long.compareUnsigned(block.version().sequence(), known.config().sequence()) > 0)
        .orElse(true);
  }

  /** Detects a block that belongs to a different channel with the same name as a joined one. */
  private static Optional<String> conflict(ChannelHost node, JoinBlock block) {
    return node.find(block.channel())
        .map(ChannelInfo::start)
        .filter(used -> areOfDifferentChannels(used, block))
        .map(used ->
            "%s: channel '%s' was joined with %s, which belongs to another channel of that name; remove the wrong block, and restart the node if that block is in use"
                .formatted(block.source(), block.channel(), used.source()));
  }

  /** A channel has only one configuration for each sequence number. */
  private static boolean areOfDifferentChannels(JoinBlock one, JoinBlock other) {
    return NEWEST_FIRST.compare(one, other) == 0 && !one.version().equals(other.version());
  }

  /** Returns whether an operator has left a block's channel, and logs that the first time. */
  private boolean wasLeft(JoinBlock block) {
    boolean left = store.lastCommand(block.channel()) == LastCommand.LEAVE;
    if (left && reportedAsLeft.add(block.channel())) {
      LOG.warn(
          "ignoring {} because channel '{}' was left with 'hearsay channel leave': remove the block"
              + " from the configuration, or run 'hearsay channel join'",
          PrintableText.of(block.source()),
          block.channel());
    }
    return left;
  }

  private void report(Set<String> problems) {
    for (String problem : problems) {
      if (!reported.contains(problem)) {
        LOG.warn("not joining with {}", PrintableText.of(problem));
      }
    }
    reported = problems;
  }
}
