// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.channel;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.eventloop.ObservedLoop;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.peer.commit.LedgerWriteException;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.history.BackfillStatus;
import dev.hearsay.peer.history.ChannelProgress.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns one channel from the moment its ledger is opened until the ledger is closed. For each node
 * that attaches, it starts a {@link ChannelRun}, and decides what happens when that run ends.
 *
 * <p>A channel is always in one of five states. These are the legal transitions:
 *
 * <pre>
 * Detached  → Running       a node attaches and joins the channel
 * Running   → Detached      the node detaches, leaves the channel, or stops
 *           → Suspended     the disk is full, or backfilled configurations must be checked
 *           → Stopped       a block is rejected, or a failure stops the whole node
 * Suspended → Running       a retry succeeds
 *           → Contradicted  the stored blocks do not follow from the join block
 * Stopped   → Running       another node attaches and joins the channel
 * </pre>
 *
 * <p>A full disk suspends the channel only if its ledger is {@linkplain LedgerStore#isOptional
 * optional}, which is the default for {@code hearsay node}. Otherwise, a full disk stops the node.
 *
 * <p>Thread-safe and never blocks: all changes run on the channel's loop. Backfilling has a second
 * loop, so that old blocks never delay new ones. Other threads read the {@link ChannelSnapshot}.
 */
@InternalApi
public final class ChannelLifecycle {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration RETRY = Duration.ofSeconds(2);

  /**
   * A gossip node, and what all of its channels share.
   *
   * @param gossip returns the node's side of a channel
   * @param listeners the listeners to notify of every block that this node commits
   * @param orderers supplies clients that have not been started; called only if the node can lead
   * @param backfillTurns the permits that limit how many channels backfill at the same time
   * @param batchMemory the memory for catch-up and backfill batches
   */
  public record Node(
      Function<ChannelId, ChannelGossip> gossip,
      CommitPorts ports,
      List<CommitListener> listeners,
      DeliveryClientSettings delivery,
      Supplier<OrdererClient> orderers,
      Semaphore backfillTurns,
      BatchMemory batchMemory) {}

  private sealed interface State {
    /** Returns the failure that led to this state, if any. */
    default @Nullable Throwable cause() {
      return null;
    }
  }

  /** The ledger is open, but no node has joined the channel. */
  private record Detached() implements State {}

  /** A node is fetching and committing blocks. */
  private record Running() implements State {}

  /** The node has left the channel, and tries to rejoin it every two seconds. */
  private record Suspended(@Nullable Throwable cause) implements State {}

  /** The node commits no more blocks, but still serves the stored ones. */
  private record Stopped(Throwable cause) implements State {}

  /** No node can join the channel until an operator replaces the ledger or the join block. */
  private record Contradicted(Throwable cause) implements State {}

  private final JoinBlock start;
  private final Committer committer;
  private final EventLoop loop;
  private final EventLoop historyLoop;
  private final Consumer<Throwable> onFatal;

  /** Runs this object's own actions, which outlive any follower. */
  private final LoopScope scope;

  private final CompletableFuture<Throwable> refusal = new CompletableFuture<>();

  private volatile State state = new Detached();
  private volatile boolean isLeaving;

  /** The attached node. A certificate renewal can replace the node in any state. */
  private @Nullable Node node;

  /** The latest run, which still reports its status after it has ended. */
  private volatile @Nullable ChannelRun run;

  private volatile ChannelSnapshot snapshot;

  /**
   * Creates a detached channel.
   *
   * @param onFatal receives the failures that must stop the whole node
   */
  public ChannelLifecycle(
      JoinBlock start,
      Committer committer,
      EventLoop loop,
      EventLoop historyLoop,
      Consumer<Throwable> onFatal) {
    this.start = start;
    this.committer = committer;
    this.loop = new ObservedLoop(loop, this::publishSnapshot);
    this.historyLoop = historyLoop;
    this.onFatal = onFatal;
    this.scope = new LoopScope(this.loop, onFatal);
    this.snapshot = snapshotOf(committer, state, ChannelSnapshot.Run.NONE);
  }

  // ---- Transitions

  /**
   * Has a node join the channel. If the channel is suspended, the node joins when it resumes.
   *
   * @return a stage that fails with the reason if the node cannot join
   */
  public CompletionStage<Void> attach(Node next) {
    return onLoop(() -> {
      node = next;
      return state instanceof Suspended || state instanceof Contradicted
          ? CompletableFuture.completedStage(null)
          : startRun(next);
    });
  }

  /**
   * Disconnects the current node, so that another node can take over.
   *
   * @return a stage that completes when no more blocks are being stored
   */
  public CompletionStage<Void> detach() {
    return onLoop(() -> {
      node = null;
      return stopRun();
    });
  }

  /** Detaches like {@link #detach}, and has the node leave the channel for good. */
  public CompletionStage<Void> leave() {
    isLeaving = true;
    return onLoop(() -> {
      // Stop committing before leaving, because a configuration block would rejoin the channel.
      CompletionStage<Void> stopped = stopRun();
      Node leaving = node;
      node = null;
      if (leaving == null) {
        return stopped;
      }
      ChannelGossip gossip = leaving.gossip().apply(start.channel());
      gossip.serve(number -> Optional.empty());
      gossip.require(RequiredBlocks.NONE);
      // Leaving fails if the node is no longer in the channel, which is the desired state.
      return gossip.leave().exceptionally(gone -> null).thenCompose(left -> stopped);
    });
  }

  /** Closes the ledger. Call this only after {@link #detach} or {@link #leave} has completed. */
  public void close() {
    try (committer) {
      try {
        loop.call(scope::close);
      } finally {
        loop.cancelTimers();
        historyLoop.cancelTimers();
      }
    }
  }

  private void enter(State next) {
    state = next;
    publishSnapshot();
  }

  private CompletionStage<Void> onLoop(Supplier<CompletionStage<Void>> transition) {
    return CompletableFuture.supplyAsync(transition, loop::execute).thenCompose(stage -> stage);
  }

  private CompletionStage<Void> startRun(Node by) {
    CompletableFuture<Void> joined = new CompletableFuture<>();
    ChannelRun next =
        new ChannelRun(
            by,
            start.channel(),
            committer,
            loop,
            historyLoop,
            (ended, cause) -> stopped(ended, joined, cause),
            this::restart,
            this::publishSnapshot);
    run = next;
    next.start(() -> {
      enter(new Running());
      joined.complete(null);
    });
    return joined;
  }

  private CompletionStage<Void> stopRun() {
    ChannelRun current = run;
    if (current != null) {
      current.follower().close();
    }
    // The loop of old blocks runs this after its current step.
    return CompletableFuture.runAsync(() -> {}, historyLoop::execute);
  }

  /** Leaves the channel, and tries to rejoin it until that succeeds. */
  private void suspend(ChannelGossip gossip, @Nullable Throwable cause) {
    enter(new Suspended(cause));
    var _ = gossip.leave();
    scope.after(RETRY, () -> resume(""));
  }

  /**
   * Rejoins a suspended channel.
   *
   * @param reported the last failure reason that was logged
   */
  private void resume(String reported) {
    Node by = node;
    if (by == null) {
      scope.after(RETRY, () -> resume(reported));
      return;
    }
    try {
      boolean wasDiskFull = state.cause() instanceof LedgerWriteException;
      committer.recover();
      scope.when(startRun(by), joined -> resumed(wasDiskFull), failed -> retry(failed, reported));
    } catch (RuntimeException failed) {
      retry(failed, reported);
    }
  }

  private void resumed(boolean wasDiskFull) {
    if (wasDiskFull) {
      LOG.info("channel '{}' has resumed: its blocks are being stored again", start.channel());
    }
  }

  private void retry(RuntimeException failed, String reported) {
    if (failed instanceof SetupException) {
      enter(new Contradicted(new RefusedBlockException(String.valueOf(failed.getMessage()))));
      LOG.error("channel '{}' has stopped: {}", start.channel(), failed.getMessage());
      refusal.complete(failed);
      return;
    }
    String reason = failed instanceof LedgerWriteException ? reported : failed.toString();
    if (!reason.equals(reported)) {
      LOG.warn("channel '{}' cannot be rejoined yet", start.channel(), failed);
    }
    scope.after(RETRY, () -> resume(reason));
  }

  /** Has the node leave and rejoin, so that the committer checks the backfilled configurations. */
  private void restart(ChannelRun current) {
    current.follower().close();
    if (!(state instanceof Suspended)) {
      suspend(current.gossip(), state.cause());
    }
  }

  /**
   * Handles the end of the follower. Two kinds of failure affect only this channel: a rejected
   * block, and a full disk if the ledger is {@linkplain LedgerStore#isOptional optional}.
   */
  private void stopped(
      ChannelRun ended, CompletableFuture<Void> joined, Optional<Throwable> cause) {
    if (!joined.isDone()) {
      joined.completeExceptionally(
          cause.orElseGet(() -> new IllegalStateException("the node has stopped")));
    } else if (cause.isPresent()) {
      failed(ended, cause.get());
    } else if (state instanceof Running) {
      enter(new Detached());
    }
  }

  private void failed(ChannelRun ended, Throwable reason) {
    if (reason instanceof LedgerWriteException && ended.isLedgerOptional()) {
      LOG.warn(
          "channel '{}' is stalled until its blocks can be stored again: {}",
          start.channel(),
          reason.getMessage());
      suspend(ended.gossip(), reason);
      return;
    }
    enter(new Stopped(reason));
    if (!(reason instanceof RefusedBlockException)) {
      Follower.log(start.channel(), reason);
      onFatal.accept(reason);
      if (reason instanceof AdapterException) {
        // An application closes its node itself, and until then the old trust must not apply.
        var _ = ended.gossip().leave();
      }
    } else if (!ended.follower().hasRequests()) {
      refusal.complete(reason);
    }
  }

  // ---- State

  private void publishSnapshot() {
    ChannelRun current = run;
    snapshot =
        snapshotOf(
            committer, state, current == null ? ChannelSnapshot.Run.NONE : current.snapshot());
  }

  private static ChannelSnapshot snapshotOf(
      Committer committer, State state, ChannelSnapshot.Run run) {
    return new ChannelSnapshot(
        committer.config(),
        committer.position(),
        committer.isMember(),
        committer.hasOrderers(),
        committer.storageProblem(),
        state.cause(),
        run);
  }

  /** Returns the state that the channel's loop has published last. */
  public ChannelSnapshot snapshot() {
    return snapshot;
  }

  /**
   * Publishes a block through the node, and stores it without waiting for any peer.
   *
   * @return a stage that fails if the block could not be published or stored
   */
  public CompletionStage<Void> publish(long number, Bytes block) {
    ChannelRun current = run;
    return current == null
        ? CompletableFuture.failedStage(new UnknownChannelException(start.channel()))
        : current.follower().publish(number, block);
  }

  /** Returns whether {@link #leave} has been called. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /** Returns the block with which the channel was joined. */
  public JoinBlock joinBlock() {
    return start;
  }

  /** Returns the channel's committer, for access to the stored blocks. */
  public Committer committer() {
    return committer;
  }

  /**
   * Returns a stage with the reason if a rejected block stops the channel, and no publisher is
   * told.
   */
  public CompletionStage<Throwable> refusal() {
    return refusal;
  }

  /** Returns the most important reason why the channel is not receiving blocks, if there is one. */
  public Optional<String> obstacle() {
    ChannelRun current = run;
    return current == null
        ? Optional.of("the node has not joined the channel")
        : new ChannelDiagnosis(snapshot, current.gossip().view(), loop.blockedFor(), loop.now())
            .obstacle();
  }

  /**
   * Returns a stage that completes when the channel's loop has finished its current work. Unlike
   * {@link EventLoop#blockedFor}, this also reveals that an idle loop cannot get a thread.
   */
  public CompletionStage<Void> ping() {
    return CompletableFuture.runAsync(() -> {}, loop::execute);
  }

  /**
   * Returns whether the caller is writing to the ledger, so that it cannot wait for the channel.
   */
  public boolean isCurrentThread() {
    return loop.isCurrentThread() || historyLoop.isCurrentThread();
  }

  /** Returns the long work that is in progress. */
  public Map<Task, Reading> progress() {
    ChannelRun current = run;
    return current != null && state instanceof Running ? current.progress().readings() : Map.of();
  }

  /** Returns the status of backfilling. */
  public BackfillStatus backfill() {
    return Optional.ofNullable(run).map(ChannelRun::backfill).orElse(BackfillStatus.NONE);
  }
}
