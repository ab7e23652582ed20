// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.follower;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.ReorderBuffer;
import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.AdapterException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a channel's blocks to a ledger in order, whatever their source, and reports the ledger's
 * durable height to the node.
 *
 * <p>Every request is a step in a queue. Steps normally run immediately, but they wait while the
 * node is joining the channel or applying a configuration, and while other actions get a turn on
 * the loop. The queue is bounded by the channel's limit on unread blocks.
 *
 * <p>The follower stops when it is closed or when the ledger throws. It then closes its {@link
 * #scope}, which also stops the state machines that supply it with blocks. Confined to its loop,
 * unless noted otherwise.
 */
@InternalApi
public final class Follower {

  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

  /** The maximum number of received events that share the cost of being made durable. */
  private static final int MAX_GROUP = 256;

  /** How long a slow ledger or consumer may occupy the loop before other actions get a turn. */
  private static final Duration TURN = Duration.ofMillis(250);

  private final CommitTarget ledger;
  private final ChannelGossip gossip;
  private final EventLoop loop;
  private final LoopScope scope;
  private final Consumer<Optional<Throwable>> onStop;
  private final ReorderBuffer buffer;
  private final PublishedAhead published;
  private final ForceSchedule forces;
  private final Consumer<Duration> forceTimer;
  private final Queue<Runnable> steps = new ArrayDeque<>();

  /** The events from the node that have not been turned into steps yet. */
  private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean isInboxDue = new AtomicBoolean();

  /** The results of {@link #request} that are not complete yet, oldest first. */
  private final Queue<CompletableFuture<Void>> requests = new ArrayDeque<>();

  /** The actions to run once the blocks that were appended since the last force are durable. */
  private final List<Runnable> whenDurable = new ArrayList<>();

  private String problem = "";
  private boolean isRunningSteps;
  private boolean isWaitingForNode;
  private boolean isPostponed;
  private boolean nodeLacksHeight;
  private long arrivals;
  private int appendedBytes;

  /** What the node was last told to wait for, or null if it has not been told. */
  private @Nullable RequiredBlocks required;

  private long maxAdvertised = BlockNumbers.HIGHEST;

  /**
   * Creates a follower that does nothing until {@link #start} is called.
   *
   * @param onStop called once, with the failure that stopped the follower if there is one
   */
  public Follower(
      CommitTarget ledger,
      ChannelGossip gossip,
      EventLoop loop,
      Consumer<Optional<Throwable>> onStop) {
    this.ledger = ledger;
    this.gossip = gossip;
    this.loop = loop;
    this.scope = new LoopScope(loop, this::abort);
    this.onStop = onStop;
    this.buffer = new ReorderBuffer(ledger.height());
    this.published = new PublishedAhead(gossip::maxWaitingBytes);
    this.forces = new ForceSchedule(loop.now());
    this.forceTimer = scope.singleTimer(() -> then(this::forceWhenDue));
  }

  /** Subscribes to the channel's blocks. Call this before {@link #join}, so no block is missed. */
  public void start() {
    gossip.subscribe(this);
  }

  /** Tells the node which missing blocks to wait for, unless it knows already. */
  public void requireBlocks() {
    RequiredBlocks now = ledger.required(buffer.lowest());
    if (!now.equals(required)) {
      required = now;
      gossip.require(now);
    }
  }

  /** Has the node join the channel, and reports the height. Later steps wait for both. */
  public void join(ChannelConfig config) {
    awaitNode(
        gossip.join(config), () -> awaitNode(gossip.updateHeight(height(), lastHash()), () -> {}));
  }

  /** Records that a large block, which may be the next one, is making progress. */
  public void markArriving() {
    arrivals++;
  }

  /** Returns how often {@link #markArriving} has been called. */
  public long arrivals() {
    return arrivals;
  }

  /**
   * Limits the height that other peers are told, so that they do not fetch blocks that this node is
   * about to push.
   */
  public void advertiseAtMost(long limit) {
    boolean hasRisen = isBelow(maxAdvertised, BlockNumbers.lower(limit, height()));
    maxAdvertised = limit;
    if (hasRisen && whenDurable.isEmpty() && scope.isOpen()) {
      reportHeight();
    }
  }

  // ---- Steps

  /**
   * Queues an event of the node's subscription, which calls {@link #add}, {@link #giveUp} or {@link
   * #withdraw}. Never waits, however slow the ledger is. Thread-safe.
   */
  public void receive(Runnable event) {
    inbox.add(event);
    if (!isInboxDue.getAndSet(true)) {
      scope.execute(() -> then(this::readInbox));
    }
  }

  private void readInbox() {
    isInboxDue.set(false);
    for (int count = 1; !inbox.isEmpty(); count++) {
      inbox.remove().run();
      if (count % MAX_GROUP == 0 || inbox.isEmpty()) {
        force();
      }
    }
  }

  /** Adds a verified block. It is not durable until the next call to {@link #force}. */
  public void add(Item block) {
    change(block.number(), () -> buffer.put(block));
  }

  /** Records that the node will not deliver the missing blocks in a range. */
  public void giveUp(long from, long to) {
    change(from, () -> buffer.giveUp(from, to));
  }

  /** Continues with a later block that the ledger trusts, and drops the blocks before it. */
  public void skipTo(long number, Bytes block) {
    then(() -> {
      if (!isBelow(number, height())) {
        buffer.withdraw(height(), number + 1);
        buffer.giveUp(height(), number);
        buffer.put(new Item(number, block));
      }
    });
    force();
  }

  /** Drops the waiting blocks in a range, because they belong to a fork. */
  public void withdraw(long from, long to) {
    change(from, () -> buffer.withdraw(from, to));
  }

  /**
   * A number below the ledger height means that the node does not know the height, for example
   * because it has just rejoined the channel.
   */
  private void change(long number, Runnable change) {
    then(() -> {
      nodeLacksHeight |= isBelow(number, height());
      change.run();
    });
  }

  /** Makes the appended blocks durable, and then reports the height. */
  public void force() {
    then(this::makeDurable);
  }

  /** Tries again to commit a postponed block, and to make the appended blocks durable. */
  public void resume() {
    then(() -> isPostponed = false);
    force();
  }

  /** Like {@link #force}, but lets the next blocks of a stream share the cost. */
  public void forceSoon() {
    forceTimer.accept(untilForceIsDue());
  }

  /** Returns how long a block of a stream may wait for later blocks before it is forced. */
  public Duration untilForceIsDue() {
    return forces.untilDue(loop.now());
  }

  private void forceWhenDue() {
    if (untilForceIsDue().isZero()) {
      makeDurable();
    } else {
      forceSoon();
    }
  }

  /** Runs an action once all earlier steps have taken effect. */
  public void then(Runnable step) {
    steps.add(step);
    scope.run(this::proceed);
  }

  /**
   * Takes steps on behalf of another thread. Thread-safe.
   *
   * @return a stage that completes once the steps have taken effect, or fails with the reason why
   *     this follower has stopped
   */
  public CompletionStage<Void> request(Runnable action) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    loop.call(() -> {
      if (!scope.isOpen()) {
        result.completeExceptionally(stopped());
        return;
      }
      requests.add(result);
      scope.run(action);
      then(() -> requests.remove().complete(null));
    });
    return result;
  }

  /**
   * Publishes a block, and stores it as soon as the node has checked that it is not from a fork.
   * Only the returned stage waits for the network. If too many published blocks are already above a
   * gap, the block waits until the gap closes, or until the channel {@linkplain #waitFor is
   * waiting}. The stage then fails with {@link IllegalStateException}, unless the gap may be
   * skipped. Thread-safe.
   */
  public CompletionStage<Void> publish(long number, Bytes block) {
    if (lacksRoomFor(number)) {
      return CompletableFuture.supplyAsync(() -> awaitRoomFor(number), loop::execute)
          .thenCompose(stage -> stage)
          .thenCompose(again -> publish(number, block));
    }
    CompletableFuture<Reply> accepted = new CompletableFuture<>();
    CompletionStage<Void> stored =
        accepted.thenComposeAsync(reply -> request(() -> store(number, block)), loop::execute);
    return gossip
        .publish(number, block, accepted)
        .thenCompose(sent -> {
          accepted.complete(new Reply.Done());
          return stored;
        });
  }

  private boolean lacksRoomFor(long number) {
    return published.isFull() && isBelow(height(), number);
  }

  private CompletionStage<Void> awaitRoomFor(long number) {
    if (!scope.isOpen()) {
      return CompletableFuture.failedStage(stopped());
    }
    if (!lacksRoomFor(number)) {
      return CompletableFuture.completedStage(null);
    }
    if (problem.isEmpty()) {
      return published.nextChance();
    }
    Optional<Item> afterGap =
        buffer.lowest().filter(item -> ledger.maySkipTo(item.number(), item.block()));
    if (afterGap.isEmpty()) {
      return CompletableFuture.failedStage(
          new IllegalStateException(
              "channel '%s' has no room for block %s, because it is waiting: %s"
                  .formatted(gossip.channel(), Long.toUnsignedString(number), problem)));
    }
    return request(() -> {
      giveUp(height(), afterGap.get().number());
      force();
    });
  }

  /**
   * Records why the channel has been waiting for its next block for a long time.
   *
   * @param reason the missing block and what to do about it, or empty if the channel is not waiting
   */
  public void waitFor(String reason) {
    problem = reason;
    if (!reason.isEmpty()) {
      published.wakePublishers();
    }
  }

  /** Returns what {@link #waitFor} has recorded since the last block was appended. */
  public String problem() {
    return problem;
  }

  /** Adds a block that the node does not deliver, and makes it durable. */
  public void store(long number, Bytes block) {
    add(published.hold(number, block));
    force();
  }

  // ---- Committing

  private void proceed() {
    if (isRunningSteps) {
      return;
    }
    isRunningSteps = true;
    long begin = loop.now().elapsedNanos();
    while (!isWaitingForNode && scope.isOpen()) {
      if (buffer.hasNext() && loop.now().hasPassed(TURN, begin)) {
        forceWhenDue();
        awaitNode(CompletableFuture.completedStage(null), () -> {});
        break;
      }
      Optional<Item> next =
          isPostponed
              ? Optional.empty()
              : buffer.poll(item -> ledger.maySkipTo(item.number(), item.block()));
      if (next.isPresent()) {
        commit(next.get());
      } else if (steps.isEmpty()) {
        break;
      } else {
        steps.remove().run();
      }
    }
    isRunningSteps = false;
  }

  private void commit(Item item) {
    long begin = loop.now().elapsedNanos();
    switch (ledger.prepare(item.number(), item.block())) {
      case CommitTarget.Ready(Runnable append) -> append(item, append, begin);
      case CommitTarget.Pending(CompletionStage<Void> change, Runnable append) ->
          awaitNode(change, () -> append(item, append, begin));
      case CommitTarget.Postponed() -> {
        buffer.putBack(item, height());
        isPostponed = true;
      }
      case CommitTarget.Discarded(String reason) -> {
        buffer.discard(item, height());
        // Otherwise, the node would serve this block to its peers, and reject the valid one.
        var _ = gossip.request(new Command.WithdrawBlock(gossip.channel(), item.number()));
        reportRejection(reason);
      }
    }
  }

  private void awaitNode(CompletionStage<Void> stage, Runnable action) {
    isWaitingForNode = true;
    scope.when(
        stage,
        done -> {
          isWaitingForNode = false;
          action.run();
          proceed();
        });
  }

  private void append(Item item, Runnable append, long beginNanos) {
    if (item.number() != height()) {
      LOG.warn(
          "skipped blocks {} to {} of channel '{}': they can no longer be pulled",
          Long.toUnsignedString(height()),
          Long.toUnsignedString(item.number() - 1),
          gossip.channel());
    }
    append.run();
    problem = "";
    forces.appended(loop.now());
    appendedBytes = item.block().length();
    Runnable done = item.done();
    whenDurable.add(() -> {
      gossip
          .metrics()
          .on(new GossipEvent.BlockCommitted(gossip.channel(), loop.now().since(beginNanos)));
      done.run();
    });
  }

  private void makeDurable() {
    boolean hasGrown = !whenDurable.isEmpty();
    if (hasGrown) {
      long begin = loop.now().elapsedNanos();
      ledger.force();
      if (!ledger.isDurable()) {
        return;
      }
      forces.forced(begin, loop.now());
      whenDurable.forEach(Runnable::run);
      whenDurable.clear();
    }
    if (hasGrown || nodeLacksHeight) {
      nodeLacksHeight = false;
      reportHeight();
    }
    gossip.metrics().on(new GossipEvent.BlocksWaiting(gossip.channel(), buffer.size()));
    requireBlocks();
    if (hasGrown) {
      published.wakePublishers();
    }
  }

  private void reportHeight() {
    gossip.ledgerGrew(height(), lastHash(), BlockNumbers.lower(height(), maxAdvertised));
  }

  private void reportRejection(String reason) {
    new Rejections(gossip.metrics())
        .add(Rejection.BAD_BLOCK, "channel " + gossip.channel(), reason);
  }

  // ---- Stopping

  /** Makes the appended blocks durable and stops. Blocks that are still waiting are dropped. */
  public void close() {
    scope.run(this::settle);
    if (scope.isOpen()) {
      try {
        scope.close();
      } finally {
        end(Optional.empty());
      }
    }
  }

  /** Stops because of a failure, which is reported even if logging or cleaning up throws. */
  public void abort(Throwable failure) {
    if (failure instanceof ClosingException) {
      close();
    } else if (failure instanceof RefusedBlockException) {
      // The earlier blocks must not be lost. If this fails, the follower stops for that reason.
      scope.run(this::settle);
    }
    if (!scope.isOpen()) {
      return;
    }
    try {
      scope.close();
      if (failure instanceof RefusedBlockException) {
        LOG.error(
            "the ledger of channel '{}' stopped at a rejected block: {}",
            gossip.channel(),
            failure.getMessage());
        reportRejection(String.valueOf(failure.getMessage()));
      }
    } catch (Throwable secondary) {
      suppress(secondary, failure);
    } finally {
      end(Optional.of(failure));
    }
  }

  /** Leaves all stored blocks for peers to fetch, because no more will be pushed. */
  private void settle() {
    advertiseAtMost(BlockNumbers.HIGHEST);
    makeDurable();
  }

  private void end(Optional<Throwable> failure) {
    steps.clear();
    inbox.clear();
    onStop.accept(failure);
    published.wakePublishers();
    while (!requests.isEmpty()) {
      requests.remove().completeExceptionally(failure.orElseGet(this::stopped));
    }
  }

  private Throwable stopped() {
    return new IllegalStateException(
        "the ledger of channel '" + gossip.channel() + "' has stopped");
  }

  /** Logs an unexpected failure. Never throws, even if the heap is exhausted. */
  public static void log(ChannelId channel, Throwable failure) {
    try {
      if (failure instanceof AdapterException) {
        LOG.error(
            "channel '{}' stopped because of an adapter: {}",
            channel,
            failure.getMessage(),
            failure);
      } else {
        LOG.error("the ledger of channel '{}' failed", channel, failure);
      }
    } catch (Throwable secondary) {
      suppress(secondary, failure);
    }
  }

  /**
   * Adds a suppressed exception unless it is the failure itself. The JVM can reuse one {@link
   * OutOfMemoryError} instance, and an exception cannot suppress itself.
   */
  static void suppress(Throwable secondary, Throwable failure) {
    if (!secondary.equals(failure)) {
      failure.addSuppressed(secondary);
    }
  }

  // ---- State

  /** Returns the scope of this follower, which is closed when the follower stops. */
  public LoopScope scope() {
    return scope;
  }

  /** Returns the number of the next block, unsigned. */
  public long height() {
    return ledger.height();
  }

  /** Returns when the last block was appended, on the monotonic clock. */
  public long appendedNanos() {
    return forces.appendedNanos();
  }

  /** Returns the size of the last appended block. */
  public int appendedBytes() {
    return appendedBytes;
  }

  /** Returns an appended block, or empty if the ledger does not keep it. */
  public Optional<Bytes> read(long number) {
    return ledger.read(number);
  }

  /** Returns the hash of the last block, or empty if it is unknown. */
  public Bytes lastHash() {
    return ledger.lastHash();
  }

  /**
   * Returns whether steps have to wait, for example because the node is applying a configuration.
   */
  public boolean isWaitingForNode() {
    return isWaitingForNode;
  }

  /** Returns whether another thread is waiting for the result of a {@link #request}. */
  public boolean hasRequests() {
    return !requests.isEmpty();
  }

  /** Returns whether the next block has arrived, but has not been appended yet. */
  public boolean hasNext() {
    return buffer.hasNext();
  }

  /** Returns whether later blocks are waiting for the next block. */
  public boolean hasGap() {
    return buffer.size() > 0;
  }

  /** Returns the lowest block that is waiting for the next block. */
  public Optional<Item> afterGap() {
    return buffer.lowest();
  }

  /** Returns the blocks that are waiting for the next block, in order. */
  public List<Item> waitingBlocks() {
    return buffer.waiting();
  }

  /** See {@link ReorderBuffer#afterLostBlocks}. */
  public Optional<Item> afterLostBlocks() {
    return buffer.afterLostBlocks();
  }

  /** Returns whether the node has stopped looking for the next block. */
  public boolean isNextGivenUp() {
    return buffer.isNextGivenUp();
  }
}
