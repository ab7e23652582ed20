// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the {@link Committer} of each channel and connects it to the current gossip node. A process
 * runs one node at a time and replaces the node when its certificate is renewed. The committers and
 * their ledgers stay open across the replacement. Thread-safe.
 */
public final class ChannelManager implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final long LAST_BLOCK_SECONDS = 10;
  private static final long RETRY_SECONDS = 2;

  private final List<JoinBlock> joinBlocks;
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final Map<ChannelId, OpenChannel> opened = new ConcurrentHashMap<>();
  private final Map<ChannelId, JoinedChannel> joined = new ConcurrentHashMap<>();

  /** The lock that is held while channels are being joined. */
  private final Lock joining = new ReentrantLock();

  /** The node that receives the blocks, or null if no node is attached. */
  private @Nullable CurrentNode node;

  /** Runs each attempt to resume a stalled channel, after a delay. */
  private final Executor attempts;

  private volatile boolean closed;

  /** Whether the node has a source of blocks for a channel that it cannot join yet. */
  private volatile boolean canFetchFromOutside = true;

  private record CurrentNode(
      GossipService service,
      MessageCryptoService crypto,
      List<CommitListener> listeners,
      Consumer<JoinedChannel> whenJoined) {}

  /** A channel whose ledger is open. For {@code isOptional}, see {@link LedgerStore#isOptional}. */
  private record OpenChannel(JoinBlock start, Committer committer, boolean isOptional) {}

  /** A channel that a node has joined, with the thread that passes its blocks to the committer. */
  @InternalApi
  public record JoinedChannel(Committer committer, LedgerFollower follower) {

    /** Returns the failure that stopped the channel from committing blocks, if any. */
    public Optional<Throwable> failure() {
      return follower.failure();
    }

    /** Has a node apply the configurations that it skipped and has since backfilled. */
    public void adoptMissedConfigurations(GossipService node) {
      follower.betweenBlocks(new CommitterSink(committer, node)::adoptMissedConfigurations);
    }

    private boolean isStalled() {
      return failure().filter(LedgerWriteException.class::isInstance).isPresent();
    }
  }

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
    this(
        channels,
        CompletableFuture.delayedExecutor(
            RETRY_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread));
  }

  ChannelManager(List<? extends JoinBlock> channels, Executor attempts) {
    this.joinBlocks = new CopyOnWriteArrayList<>(channels);
    this.attempts = attempts;
  }

  /**
   * Declares whether the node can fetch the block that adds its organization to a channel. If it
   * cannot, the organization must be a member from the start.
   */
  @InternalApi
  public void setCanFetchFromOutside(boolean canFetch) {
    canFetchFromOutside = canFetch;
  }

  /**
   * Joins the channels one at a time and returns when the node has joined them all. Stops at the
   * first failure.
   *
   * @param ports the node's adapters; the ledger store is used only for ledgers that are not open
   *     yet
   * @param listeners the listeners to notify of every block that this node commits
   * @param whenJoined called for each channel that the node joins, and again when a stalled channel
   *     resumes
   * @throws SetupException if the heap is too small for the channels, or a channel or its ledger
   *     cannot be used
   */
  @InternalApi
  public void join(
      GossipService service,
      CommitPorts ports,
      List<CommitListener> listeners,
      Consumer<JoinedChannel> whenJoined) {
    requireMemory();
    joining.lock();
    try {
      node = new CurrentNode(service, ports.crypto(), listeners, whenJoined);
      for (JoinBlock start : joinBlocks) {
        OpenChannel channel = opened.computeIfAbsent(start.channel(), name -> open(start, ports));
        if (find(start.channel()).filter(JoinedChannel::isStalled).isEmpty()) {
          join(channel, node);
        }
      }
    } finally {
      joining.unlock();
    }
  }

  private void requireMemory() {
    ChannelMemory.require(joinBlocks.stream().map(JoinBlock::config).toList());
  }

  private OpenChannel open(JoinBlock start, CommitPorts ports) {
    Committer committer = Committer.open(start, ports);
    boolean isOptional = ports.ledgers().isOptional();
    if (!committer.isMember()) {
      OrgId org = ports.crypto().self().org();
      boolean wasRemoved = isOptional && committer.isMember(start.config());
      // A channel without orderers never adds an organization.
      boolean mayBeAdded = canFetchFromOutside && !committer.orderers().orderers().isEmpty();
      if (!mayBeAdded && !wasRemoved) {
        committer.close();
        throw new SetupException(
            "%s: %s is not a member of channel '%s'; use a newer configuration block, or start the node without this channel"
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
    return new OpenChannel(start, committer, isOptional);
  }

  private void join(OpenChannel channel, CurrentNode by) {
    LedgerFollower follower = follow(channel, by);
    JoinedChannel now = new JoinedChannel(channel.committer(), follower);
    try {
      by.whenJoined().accept(now);
    } catch (RuntimeException | Error failed) {
      closeAndAwait(List.of(follower));
      throw failed;
    }
    joined.put(channel.start().channel(), now);
    var ignored =
        follower
            .termination()
            .whenComplete((ended, thrown) ->
                now.failure().ifPresent(reason -> failed(channel, by.service(), reason)));
  }

  private static LedgerFollower follow(OpenChannel channel, CurrentNode by) {
    Committer committer = channel.committer();
    try {
      committer.attach(by.crypto(), by.listeners());
      CommitterSink sink = new CommitterSink(committer, by.service());
      return committer.isMember()
          ? LedgerFollower.join(by.service(), committer.config(), sink).toCompletableFuture().join()
          : LedgerFollower.withoutJoining(by.service(), channel.start().channel(), sink);
    } catch (CompletionException | IllegalArgumentException e) {
      Throwable reason = e.getCause() == null ? e : e.getCause();
      throw unusable(channel.start(), String.valueOf(reason.getMessage()), e);
    }
  }

  private static SetupException unusable(JoinBlock start, String reason, RuntimeException cause) {
    return new SetupException(
        "%s: channel %s cannot be joined: %s".formatted(start.source(), start.channel(), reason),
        cause);
  }

  /**
   * Handles the failure of a channel. Two kinds of failure affect only that channel: a rejected
   * block, and a full disk if the channel's ledger is optional.
   */
  private void failed(OpenChannel channel, GossipService service, Throwable reason) {
    if (reason instanceof LedgerWriteException && channel.isOptional()) {
      ChannelId name = channel.start().channel();
      LOG.warn(
          "channel '{}' is stalled until its blocks can be stored again: {}",
          name,
          reason.getMessage());
      var ignored = service.leaveChan(name);
      resumeLater(channel, "");
    } else if (!(reason instanceof RefusedBlockException)) {
      failure.completeExceptionally(reason);
    }
  }

  private void resumeLater(OpenChannel channel, String reported) {
    if (!closed) {
      attempts.execute(() -> resume(channel, reported));
    }
  }

  /**
   * Rejoins a stalled channel, and schedules another attempt if that fails for any reason.
   *
   * @param reported the last failure reason that was logged
   */
  private void resume(OpenChannel channel, String reported) {
    ChannelId name = channel.start().channel();
    joining.lock();
    try {
      if (!channel.equals(opened.get(name))) {
        return; // The channel was removed while it was stalled.
      }
      if (node == null) {
        resumeLater(channel, reported);
        return;
      }
      channel.committer().recover();
      join(channel, node);
      LOG.info("channel '{}' has resumed: its blocks are being stored again", name);
    } catch (LedgerWriteException notYet) {
      resumeLater(channel, reported);
    } catch (RuntimeException | Error failed) {
      String reason = failed.toString();
      if (!reason.equals(reported)) {
        LOG.warn("channel '{}' cannot be rejoined yet", name, failed);
      }
      resumeLater(channel, reason);
    } finally {
      joining.unlock();
    }
  }

  /**
   * Opens the ledgers and checks the channel configurations. No running node is required.
   *
   * @param trust a callback that accepts a configuration or throws an {@link
   *     IllegalArgumentException}
   * @throws SetupException if a node with these adapters would be unable to join a channel
   */
  @InternalApi
  public void check(CommitPorts ports, Consumer<ChannelConfig> trust) {
    requireMemory();
    for (JoinBlock start : joinBlocks) {
      opened.put(start.channel(), open(start, ports));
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
   * Adds a channel and has the current node join it. Later nodes join the channel too.
   *
   * @throws SetupException if the heap is too small, or the channel or its ledger cannot be used
   * @throws IllegalStateException if no node is attached, or the channel has already been added
   */
  @InternalApi
  public void add(JoinBlock start, CommitPorts ports) {
    joining.lock();
    try {
      if (node == null || opened.containsKey(start.channel())) {
        throw new IllegalStateException("channel '" + start.channel() + "' cannot be added now");
      }
      joinBlocks.add(start);
      try {
        requireMemory();
        OpenChannel channel = open(start, ports);
        opened.put(start.channel(), channel);
        join(channel, node);
      } catch (RuntimeException | Error failed) {
        remove(start.channel(), () -> {});
        throw failed;
      }
    } finally {
      joining.unlock();
    }
  }

  /**
   * Has the current node leave a channel, and closes the channel's ledger. Unknown channels are
   * ignored.
   *
   * @param stopFetching stops the delivery of the channel's blocks from orderers
   * @throws IllegalStateException if the channel does not finish committing its last block in time
   */
  @InternalApi
  public void remove(ChannelId name, Runnable stopFetching) {
    joining.lock();
    try {
      stopFetching.run();
      // Stop committing before leaving, because a configuration block would rejoin the channel.
      closeAndAwait(find(name).map(JoinedChannel::follower).stream().toList());
      if (node != null && opened.containsKey(name)) {
        // Leaving fails if the node is no longer in the channel, which is the desired state.
        node.service().leaveChan(name).exceptionally(gone -> null).toCompletableFuture().join();
        node.service().serveBlocks(name, number -> Optional.empty());
      }
      joined.remove(name);
      joinBlocks.removeIf(start -> start.channel().equals(name));
      Optional.ofNullable(opened.remove(name)).ifPresent(channel -> channel.committer().close());
    } finally {
      joining.unlock();
    }
  }

  /** Returns a summary of a channel, or empty if its ledger is not open. */
  @InternalApi
  public Optional<ChannelInfo> info(ChannelId name) {
    boolean hasStopped =
        find(name)
            .flatMap(JoinedChannel::failure)
            .filter(RefusedBlockException.class::isInstance)
            .isPresent();
    return Optional.ofNullable(opened.get(name))
        .map(channel ->
            new ChannelInfo(
                channel.start(),
                channel.committer().config(),
                channel.committer().isMember() && !hasStopped));
  }

  // ---- State and shutdown

  /** Returns whether there are no channels to join. */
  @InternalApi
  public boolean isEmpty() {
    return joinBlocks.isEmpty();
  }

  /** Returns the channel with the given name, or empty if no node has joined it. */
  @InternalApi
  public Optional<JoinedChannel> find(ChannelId channel) {
    return Optional.ofNullable(joined.get(channel));
  }

  /** Returns the channels that have been joined. */
  @InternalApi
  public List<JoinedChannel> all() {
    return List.copyOf(joined.values());
  }

  /**
   * Returns a stage that completes exceptionally when a channel's ledger fails, and never completes
   * otherwise. A rejected block does not count as a failure, because it stops only its own channel.
   */
  public CompletionStage<Void> failure() {
    return failure;
  }

  /**
   * Disconnects the current node from the committers so that another node can take over. Call this
   * before closing the node, because committing a configuration block requires the node.
   *
   * @throws IllegalStateException if a channel does not finish committing its last block in time
   */
  @InternalApi
  public void detach() {
    joining.lock();
    try {
      node = null;
    } finally {
      joining.unlock();
    }
    closeAndAwait(joined.values().stream().map(JoinedChannel::follower).toList());
  }

  /** Closes the followers and waits until they have stored their last blocks. */
  private static void closeAndAwait(List<LedgerFollower> followers) {
    followers.forEach(LedgerFollower::close);
    for (LedgerFollower follower : followers) {
      try {
        follower.termination().toCompletableFuture().get(LAST_BLOCK_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException reported) {
        // Already reported through failure().
      } catch (TimeoutException e) {
        throw new IllegalStateException(
            "timed out waiting for a ledger to store its last block", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while a ledger was storing its last block", e);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    detach();
    Closer ledgers = new Closer();
    opened.values().forEach(channel -> ledgers.register(channel.committer()));
    opened.clear();
    ledgers.close();
  }
}
