// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.channel;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.eventloop.LoopThreads;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.judge.CommitWarningLog;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.peer.commit.ChannelMemory;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.peer.commit.SharedJoinBlock;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channels of a process, each with its {@link ChannelLifecycle}. A process runs one node at a
 * time and replaces the node when its certificate is renewed. The channels and their ledgers stay
 * open across the replacement.
 *
 * <p>Queries are thread-safe. The node makes its changes one at a time, and each change waits for
 * the channel.
 */
public final class ChannelManager implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration LAST_BLOCK_TIMEOUT = Duration.ofSeconds(10);

  private final LoopThreads threads = new LoopThreads();
  private final ChannelMemory memory = new ChannelMemory();
  private final List<JoinBlock> joinBlocks;
  private final List<ChannelId> configured;
  private final Map<ChannelId, GapPolicy> consumers;
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final Map<ChannelId, ChannelLifecycle> opened = new ConcurrentHashMap<>();

  /**
   * A summary of a channel whose ledger is open.
   *
   * @param start the block with which the channel was joined
   * @param config the newest known configuration
   * @param isActive false if the organization is not a member, or a block was rejected
   */
  @InternalApi
  public record ChannelInfo(JoinBlock start, ChannelConfig config, boolean isActive) {}

  /**
   * Creates a manager for the given channels. No ledger is opened until a node joins its channel.
   */
  public ChannelManager(List<? extends JoinBlock> channels) {
    this(channels, Map.of());
  }

  /**
   * Creates a manager for channels of which some have a consumer.
   *
   * @param consumers the policy of each consumer. Any other channel may skip blocks
   */
  @InternalApi
  public ChannelManager(List<? extends JoinBlock> channels, Map<ChannelId, GapPolicy> consumers) {
    this.consumers = Map.copyOf(consumers);
    this.joinBlocks = new CopyOnWriteArrayList<>(channels);
    this.configured = channels.stream().map(JoinBlock::channel).toList();
  }

  /**
   * Joins the channels one at a time and returns when the node has joined them all. Stops at the
   * first failure.
   *
   * @param node the node; its ledger store is used only for ledgers that are not open yet
   * @param canFetchFromOutside whether the node can fetch the block that adds its organization to a
   *     channel. If it cannot, the organization must be a member from the start
   * @throws SetupException if the heap is too small for the channels, or a channel or its ledger
   *     cannot be used
   */
  @InternalApi
  public void join(ChannelLifecycle.Node node, boolean canFetchFromOutside) {
    requireMemory();
    joinBlocks.forEach(start -> join(start, node, canFetchFromOutside));
  }

  private void join(JoinBlock start, ChannelLifecycle.Node node, boolean canFetchFromOutside) {
    ChannelLifecycle channel =
        opened.computeIfAbsent(
            start.channel(), name -> open(start, node.ports(), canFetchFromOutside));
    try {
      ThreadLoop.join(channel.attach(node));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw unusable(start, String.valueOf(e.getMessage()), e);
    }
  }

  /** Reports a block as committed again, or returns false if the block is not stored. */
  @InternalApi
  public boolean replay(ChannelId channel, long number, CommitListener listener) {
    return find(channel).map(joined -> joined.committer().replay(number, listener)).orElse(false);
  }

  private void requireMemory() {
    ChannelMemory.require(joinBlocks.stream().map(JoinBlock::config).toList());
  }

  private ChannelLifecycle open(JoinBlock start, CommitPorts ports, boolean canFetchFromOutside) {
    Committer committer =
        Committer.open(start, ports, memory, new CommitWarningLog(start.channel()));
    try {
      checkMembership(start, committer, ports, canFetchFromOutside);
      Optional.ofNullable(consumers.get(start.channel()))
          .ifPresent(gaps -> apply(gaps, start, committer));
      return new ChannelLifecycle(
          start,
          committer,
          new ThreadLoop("channel-" + start.channel(), threads),
          new ThreadLoop("history-" + start.channel(), threads),
          this::fail);
    } catch (Throwable unusable) {
      Closer.closeAfter(unusable, committer);
      throw unusable;
    }
  }

  private static void apply(GapPolicy gaps, JoinBlock start, Committer committer) {
    boolean startsAtJoinBlock = committer.isNew() || !committer.isStored();
    if (startsAtJoinBlock && gaps.first() != 0 && !isBelow(committer.joinNumber(), gaps.first())) {
      throw new SetupException(
          "%s: channel '%s' cannot start at block %s, because this join block is block %s; use an earlier join block, or a later first block"
              .formatted(
                  start.source(),
                  start.channel(),
                  Long.toUnsignedString(gaps.first()),
                  Long.toUnsignedString(committer.joinNumber())));
    }
    committer.requireFrom(gaps.requiredFrom());
  }

  private static void checkMembership(
      JoinBlock start, Committer committer, CommitPorts ports, boolean canFetchFromOutside) {
    if (!committer.isMember()) {
      OrgId org = ports.crypto().self().org();
      boolean wasRemoved = ports.ledgers().isOptional() && committer.isMember(start.config());
      // A channel without orderers never adds an organization.
      boolean mayBeAdded = canFetchFromOutside && committer.hasOrderers();
      if (!mayBeAdded && !wasRemoved) {
        throw new SetupException(
            "%s: %s is not a member of channel '%s'; check the MSP ID, use a newer configuration block, or start the node without this channel"
                .formatted(start.source(), org, start.channel()));
      }
      if (wasRemoved) {
        LOG.warn(
            "{} was removed from channel '{}', so the node does not join it unless a later block"
                + " adds the organization again",
            org,
            start.channel());
      } else {
        LOG.warn(
            "{} is not a member of channel '{}' as of block {}: the node asks for later blocks, and"
                + " joins the channel when one of them adds the organization",
            org,
            start.channel(),
            Long.toUnsignedString(committer.position().height() - 1));
      }
    }
  }

  /** Dependent stages may close this manager, which they could not do on a channel's loop. */
  private void fail(Throwable fatal) {
    try {
      threads.execute(() -> failure.completeExceptionally(fatal));
    } catch (OutOfMemoryError noThread) {
      failure.completeExceptionally(fatal);
    }
  }

  private static SetupException unusable(JoinBlock start, String reason, RuntimeException cause) {
    return new SetupException(
        "%s: channel %s cannot be joined: %s".formatted(start.source(), start.channel(), reason),
        cause);
  }

  /**
   * Opens the ledgers and checks the channel configurations. No running node is required.
   *
   * @param trust a callback that accepts a configuration or throws an {@link
   *     IllegalArgumentException}
   * @throws SetupException if a node with these adapters would be unable to join a channel
   */
  @InternalApi
  public void check(CommitPorts ports, boolean canFetchFromOutside, Consumer<ChannelConfig> trust) {
    requireMemory();
    for (JoinBlock start : joinBlocks) {
      opened.put(start.channel(), open(start, ports, canFetchFromOutside));
      try {
        trust.accept(start.config());
      } catch (IllegalArgumentException e) {
        String reason =
            "the configuration of channel '%s' cannot be used: %s"
                .formatted(start.channel(), e.getMessage());
        throw unusable(start, reason, e);
      }
    }
  }

  // ---- Adding and removing channels while a node runs

  /**
   * Reads a join block into memory, where it shares its MSPs with the other channels.
   *
   * @throws SetupException if the block can no longer be read
   */
  @InternalApi
  public JoinBlock load(JoinBlock start) {
    return SharedJoinBlock.load(start, memory.pool());
  }

  /**
   * Adds a channel and has the current node join it. Later nodes join the channel too.
   *
   * @throws SetupException if the heap is too small, or the channel or its ledger cannot be used
   * @throws IllegalStateException if the channel has already been added
   */
  @InternalApi
  public void add(JoinBlock start, ChannelLifecycle.Node node, boolean canFetchFromOutside) {
    if (opened.containsKey(start.channel())) {
      throw new IllegalStateException("channel '" + start.channel() + "' has already been added");
    }
    if (!configured.contains(start.channel())) {
      ChannelMemory.requireRoomFor(start, joinBlocks, node.ports().ledgers());
    }
    joinBlocks.add(start);
    try {
      requireMemory();
      join(start, node, canFetchFromOutside);
    } catch (Throwable failed) {
      Closer.closeAfter(failed, () -> remove(start.channel()));
      throw failed;
    }
  }

  /**
   * Has the current node leave a channel, and closes the channel's ledger. Unknown channels are
   * ignored.
   *
   * @throws IllegalStateException if the channel does not finish committing its last block in time
   */
  @InternalApi
  public void remove(ChannelId name) {
    find(name).map(ChannelLifecycle::leave).ifPresent(ChannelManager::awaitLastBlock);
    joinBlocks.removeIf(start -> start.channel().equals(name));
    Optional.ofNullable(opened.remove(name)).ifPresent(ChannelLifecycle::close);
  }

  // ---- State and shutdown

  /** Returns a summary of a channel, or empty if its ledger is not open. */
  @InternalApi
  public Optional<ChannelInfo> info(ChannelId name) {
    return find(name).map(channel -> infoOf(channel.joinBlock(), channel.snapshot()));
  }

  private static ChannelInfo infoOf(JoinBlock start, ChannelSnapshot state) {
    return new ChannelInfo(start, state.config(), state.isMember() && !state.hasRejectedBlock());
  }

  /** Returns whether there are no channels to join. */
  @InternalApi
  public boolean isEmpty() {
    return joinBlocks.isEmpty();
  }

  /** Returns the channel with the given name, or empty if its ledger is not open. */
  @InternalApi
  public Optional<ChannelLifecycle> find(ChannelId channel) {
    return Optional.ofNullable(opened.get(channel));
  }

  /** Returns the channels whose ledgers are open. */
  @InternalApi
  public List<ChannelLifecycle> all() {
    return List.copyOf(opened.values());
  }

  /**
   * Returns a stage that completes exceptionally when a channel's ledger fails, and never completes
   * otherwise. A rejected block does not count as a failure, because it stops only its own channel.
   */
  public CompletionStage<Void> failure() {
    return failure;
  }

  /**
   * Disconnects the current node from the channels so that another node can take over. Call this
   * before closing the node, because committing a configuration block requires the node.
   *
   * @throws IllegalStateException if a channel does not finish committing its last block in time
   */
  @InternalApi
  public void detach() {
    all().stream().map(ChannelLifecycle::detach).toList().forEach(ChannelManager::awaitLastBlock);
  }

  private static void awaitLastBlock(CompletionStage<Void> stopped) {
    CompletableFuture<Void> result = stopped.toCompletableFuture();
    boolean isDone = Deadline.after(LAST_BLOCK_TIMEOUT).awaitDone(result);
    if (!isDone || result.isCompletedExceptionally()) {
      throw new IllegalStateException(
          "a ledger did not store its last block in time",
          isDone ? result.exceptionNow() : new TimeoutException());
    }
  }

  /** Closes the ledgers. A ledger whose write hangs is closed when that write returns. */
  @Override
  public void close() {
    Closer steps = new Closer();
    steps.register(threads::release);
    List<CompletableFuture<Void>> stopping = new ArrayList<>();
    for (ChannelLifecycle channel : all()) {
      CompletableFuture<Void> stopped = channel.detach().toCompletableFuture();
      stopping.add(stopped);
      steps.register(() -> closeWhen(stopped, channel));
    }
    steps.register(opened::clear);
    steps.register(() -> stopping.forEach(ChannelManager::awaitLastBlock));
    steps.close();
  }

  private static void closeWhen(CompletableFuture<Void> stopped, ChannelLifecycle channel) {
    if (stopped.isDone()) {
      channel.close();
    } else {
      var _ = stopped.whenComplete((done, failed) -> channel.close());
    }
  }
}
