// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link ChannelLog}. A {@link Follower} commits the blocks to the store on the channel's
 * loop, as it does for a peer's ledger. The consumer runs on another thread, so a consumer that is
 * slow or fails does not prevent the channel from storing and serving blocks.
 */
final class FollowedChannel implements ChannelLog {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final NodeApi node;
  private final ChannelId channel;
  private final ChannelGossip gossip;
  private final ThreadLoop loop;

  /** Outlives the follower's scope, because the consumer continues if the follower stops. */
  private final LoopScope scope;

  private final StoreConfigurations configurations;
  private final StoreTarget store;
  private final Follower follower;
  private final StorePublisher publisher;
  private final ConsumerFeed feed;
  private final RetriedStep consuming;
  private final RetriedStep admitting;
  private final ChannelObstacles obstacles;
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final LastPush lastPush = new LastPush();
  private final AtomicBoolean isStopping = new AtomicBoolean();
  private volatile boolean shouldLeave;

  /** Completes when the consumer's thread has ended, or has been abandoned. */
  private volatile CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);

  private volatile @Nullable Thread consumerThread;

  /** The arguments of {@link GossipService#follow}. */
  record Request(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps) {}

  FollowedChannel(NodeApi node, FollowedChannels.Shared shared, Request request) {
    this.node = node;
    this.channel = request.config().channel();
    this.gossip = new ServiceGossip(node, channel);
    this.loop = new ThreadLoop("channel-" + channel, shared.threads());
    this.scope = new LoopScope(loop, failure -> Follower.log(channel, failure));
    MessageCryptoService crypto = node.ports.crypto();
    this.configurations =
        new StoreConfigurations(
            gossip,
            node.ports.codec(),
            node.ports.blockFormat(),
            crypto,
            shared.pool(),
            request.config());
    RetriedStep writing = new RetriedStep(() -> "write to the store", scope, this::retry);
    RetriedStep saving = new RetriedStep(() -> "write to the store", scope, this::retry);
    RetriedStep checking = new RetriedStep(() -> "check the next block", scope, this::retry);
    this.store =
        new StoreTarget(
            gossip,
            request.store(),
            crypto,
            configurations,
            request.config().block(),
            new StoreTarget.Needs(request.gaps().first(), request.gaps().requiredFrom()),
            new StoreTarget.Attempts(
                step -> checking.attempt(step::run),
                step -> writing.attempt(step::run),
                step -> saving.attempt(step::run)),
            this::consumeIfDue);
    this.follower = new Follower(store, gossip, loop, this::followerStopped);
    this.publisher =
        new StorePublisher(
            channel, store, configurations, follower, loop, crypto, shared.maxMessageBytes());
    this.feed =
        new ConsumerFeed(
            store,
            configurations,
            follower,
            loop,
            node.ports.blockFormat(),
            request.consumer(),
            request.gaps(),
            new CallWatch(shared.timeout(), loop::now),
            new AtomicLong());
    this.consuming = new RetriedStep(this::describeConsuming, scope, this::consumeIfDue);
    this.admitting = new RetriedStep(() -> "check this node's certificate", scope, () -> {});
    this.obstacles =
        new ChannelObstacles(
            gossip,
            () -> node.isInOrJoining(channel),
            feed,
            configurations,
            List.of(writing, saving, checking, consuming, admitting),
            shared.timeout());
  }

  // ---- Storing

  /** Joins the channel with its latest accepted configuration, and starts the consumer. */
  void start() {
    try {
      Await.uninterruptibly(
          CompletableFuture.supplyAsync(() -> store.join(follower), loop::call)
              .thenCompose(it -> it));
      scope.execute(this::check);
    } catch (RuntimeException | Error failure) {
      stop();
      Await.uninterruptibly(released);
      throw failure;
    }
  }

  private void retry() {
    store.savePosition();
    follower.resume();
  }

  private void check() {
    scope.after(CHECK_INTERVAL, this::check);
    // The node forgets the height and the limit if the application makes it leave and join.
    if (store.isDurable()
        && store.height() != 1
        && node.view().channel(channel).filter(view -> view.ledgerHeight() == 1).isPresent()) {
      configurations.limitSharing();
      gossip.ledgerGrew(store.height(), store.lastHash(), store.height());
    }
    consumeIfDue();
    var _ = admitting.attempt(obstacles::checkAdmission);
    obstacles.check();
  }

  private void followerStopped(Optional<Throwable> failure) {
    failure
        .filter(cause -> !(cause instanceof RefusedBlockException))
        .ifPresent(cause -> Follower.log(channel, cause));
    failure.ifPresentOrElse(obstacles::stopped, this::stop);
  }

  /** Returns whether the channel has already accepted a later configuration. */
  boolean hasPassed(ChannelConfig config) {
    return BlockNumbers.isBelow(config.sequence(), configurations.latest().sequence());
  }

  /** Joins with the latest configuration, if the application has made the node leave. */
  CompletionStage<Void> rejoin() {
    return node.isInOrJoining(channel) || !configurations.isMember()
        ? CompletableFuture.completedStage(null)
        : node.joinChan(configurations.latest());
  }

  /** Continues after the channel or the application has put a configuration into effect. */
  void configured(ChannelConfig config) {
    scope.execute(() -> {
      configurations.applied(config);
      follower.resume();
    });
  }

  @Override
  public void ignoreUpdate(long number) {
    requireOpen();
    scope.call(() -> {
      configurations.ignore(number);
      follower.resume();
    });
  }

  // ---- Consuming

  private void consumeIfDue() {
    if (!isStopping.get() && consumed.isDone() && !consuming.isPaused() && feed.hasNext()) {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      node.consumers.execute(() -> consume(ended));
      consumed = ended;
    }
  }

  private void consume(CompletableFuture<Void> ended) {
    consumerThread = Thread.currentThread();
    try {
      var _ = consuming.attempt(this::passAll);
    } finally {
      consumerThread = null;
      ended.complete(null);
      if (BlockNumbers.isBelow(store.position(), store.durableHeight())) {
        scope.execute(this::consumeIfDue);
      }
    }
  }

  private void passAll() throws Exception {
    while (!isStopping.get() && feed.passNext()) {
      consuming.succeeded();
    }
  }

  private String describeConsuming() {
    return "pass block %s to the consumer".formatted(Long.toUnsignedString(store.position()));
  }

  // ---- Publishing

  @Override
  public void publish(long number, Bytes block) {
    Arguments.requirePresent("block", block);
    requireOpen();
    if (!node.isInOrJoining(channel)) {
      throw new UnknownChannelException(channel);
    }
    // The store may run on this thread, and an interrupt would close a FileChannel.
    boolean wasInterrupted = Thread.interrupted();
    try {
      publisher.verify(number, block);
      lastPush.followWith(accepted ->
          publisher.storeAndPush(number, block, () -> gossip.publish(number, block, accepted)));
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void awaitCopies(int peers, Duration timeout)
      throws InterruptedException, TimeoutException {
    requireOpen();
    Deadline start = Deadline.after(Duration.ZERO);
    try {
      lastPush.awaitVerdict(timeout); // Peers may have this height with another writer's block.
      Duration remaining = timeout.plusNanos(start.remainingNanos());
      Await.peersWithBlock(node, channel, height() - 1, peers, remaining);
    } catch (UnknownChannelException left) {
      requireOpen();
      throw left;
    }
  }

  private void requireOpen() {
    if (isStopping.get()) {
      throw new IllegalStateException("the log of channel '%s' is closed".formatted(channel));
    }
  }

  @Override
  public long height() {
    return store.durableHeight();
  }

  @Override
  public Optional<String> waiting() {
    return isStopping.get() ? Optional.of("the log is closed") : obstacles.current();
  }

  // ---- Stopping

  /** Stops storing and consuming, without waiting for either. */
  void stop() {
    if (!isStopping.getAndSet(true)) {
      // A closing node waits for the tasks of this pool, and thus for the consumer's position.
      node.consumers.execute(() -> {
        loop.call(follower::close);
        var _ = consumed.thenRunAsync(this::finish, loop::call);
      });
    }
  }

  @Override
  public void close() {
    shouldLeave = true;
    stop();
    if (Thread.currentThread().equals(consumerThread)
        || Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released)) {
      return;
    }
    EventListeners.warnOfAbandonedCallback(EventListeners.CALLBACK_TIMEOUT);
    var _ = consumed.completeAsync(() -> null, node.consumers); // The store may hang too.
    Deadline.after(EventListeners.CALLBACK_TIMEOUT).awaitDone(released);
  }

  private void finish() {
    try {
      scope.close();
      loop.cancelTimers();
      store.close();
    } catch (RuntimeException failure) {
      LOG.warn(
          "channel '{}': cannot save the consumer's position, so blocks may repeat after a restart",
          channel,
          CallbackFailure.printable(failure));
    } finally {
      configurations.close();
      CompletionStage<Void> leaving =
          shouldLeave ? gossip.leave() : CompletableFuture.completedStage(null);
      var _ = leaving.whenComplete((_, _) -> release());
    }
  }

  private void release() {
    node.ledgers.remove(channel);
    node.followed.remove(channel);
    released.complete(null);
  }
}
