// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.BatchFetcher;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.fetch.FetchPorts;
import dev.hearsay.application.fetch.NextBlocks;
import dev.hearsay.application.fetch.PeerSource;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.judge.ConfigurationTracker;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machines of a channel that the application follows. A {@link Follower} commits the
 * blocks to the store on the channel's loop, as it does for a peer's ledger. The consumer runs on
 * an executor, so a consumer that is slow or fails does not prevent the channel from storing and
 * serving blocks.
 *
 * <p>This class has no thread or clock of its own, so the simulator runs it. {@code BlockingLog}
 * adds the calls that wait. Thread-safe.
 */
@InternalApi
public final class FollowedChannel {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  final ConsumerProgress progress = new ConsumerProgress();

  private final ChannelGossip node;
  private final EventLoop loop;
  private final Shared shared;
  private final ChannelConfig joinConfig;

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
  private final AtomicBoolean isStopping = new AtomicBoolean();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /** Completes when the consumer's task has ended, or has been abandoned. */
  private volatile CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);

  private volatile boolean mayConsume = true;
  private volatile @Nullable Thread consumerThread;
  private @Nullable BatchFetcher readmission;

  /** The arguments of {@link GossipService#follow}. */
  public record Request(
      ChannelConfig config, ChannelStore store, BlockConsumer consumer, GapPolicy gaps) {}

  /**
   * What all followed channels of a node use.
   *
   * @param format reads the blocks, or is null if only the application can
   * @param consumers runs the consumers
   */
  public record Shared(
      MessageCodec codec,
      @Nullable BlockFormat format,
      MessageCryptoService crypto,
      BlockSettings settings,
      Executor consumers,
      ConfigurationPool pool,
      BatchMemory memory) {}

  /** Creates a channel that does nothing until {@link #start} is called. */
  public FollowedChannel(ChannelGossip node, EventLoop loop, Shared shared, Request request) {
    ChannelId channel = node.channel();
    MessageCryptoService crypto = shared.crypto();
    Duration timeout = shared.settings().lossTimeout();
    this.node = node;
    this.loop = loop;
    this.shared = shared;
    this.joinConfig = request.config().withBlock(Bytes.EMPTY);
    this.scope = new LoopScope(loop, failure -> Follower.log(channel, failure));
    this.configurations =
        new StoreConfigurations(
            node, shared.codec(), shared.format(), crypto, shared.pool(), request.config());
    RetriedStep writing = new RetriedStep(() -> "write to the store", scope, this::retry);
    RetriedStep saving = new RetriedStep(() -> "write to the store", scope, this::retry);
    RetriedStep checking = new RetriedStep(() -> "check the next block", scope, this::retry);
    this.store =
        new StoreTarget(
            node,
            request.store(),
            crypto,
            configurations,
            request.config().block(),
            new StoreTarget.Needs(request.gaps().first(), request.gaps().requiredFrom()),
            new StoreTarget.Attempts(
                step -> checking.attempt(step::run),
                step -> writing.attempt(step::run),
                step -> saving.attempt(step::run)),
            this::stored);
    progress.advanceTo(store.position());
    this.follower = new Follower(store, node, loop, this::followerStopped);
    this.publisher = new StorePublisher(channel, store, configurations, follower, loop, shared);
    CallWatch calls = new CallWatch(timeout, loop::now);
    this.feed =
        new ConsumerFeed(store, configurations, follower, shared.format(), request, calls, loop);
    this.consuming = new RetriedStep(this::describeConsuming, scope, this::consumeIfDue);
    this.admitting = new RetriedStep(() -> "check this node's certificate", scope, () -> {});
    List<RetriedStep> steps = List.of(writing, saving, checking, consuming, admitting);
    this.obstacles =
        new ChannelObstacles(node, store, follower, loop, configurations, calls, steps, timeout);
  }

  // ---- Storing

  /** Joins the channel with its latest accepted configuration, and starts the consumer. */
  public CompletionStage<Void> start() {
    return CompletableFuture.supplyAsync(() -> store.join(follower), loop::call)
        .thenCompose(joined -> joined)
        .thenRun(() -> scope.execute(this::watch));
  }

  private void watch() {
    String error =
        "channel '" + node.channel() + "': stopped fetching missing blocks, and will retry";
    follower.scope().keepRunning(error, own -> readmission = newReadmission(own));
    check();
  }

  /**
   * While the local organization is removed, gossip accepts no block from its nodes. A node that
   * cannot reach other organizations must ask those nodes for the update that admits it again. It
   * asks only while the store works, because nothing else limits the memory of these blocks.
   */
  private BatchFetcher newReadmission(LoopScope own) {
    FetchPorts ports = new FetchPorts(own, node, shared.memory());
    NextBlocks target =
        new NextBlocks(node.channel(), shared.crypto(), follower) {
          @Override
          public boolean prepare() {
            return !configurations.isMember() && store.isDurable() && next().isPresent();
          }
        };
    return new BatchFetcher(
        target, List.of(new PeerSource(ports, _ -> localPeers())), new Semaphore(1), ports);
  }

  private List<NetworkMember> localPeers() {
    return node.view().alive().stream().filter(peer -> node.isLocal(peer.pkiId())).toList();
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
        && node.view().channel(node.channel()).filter(it -> it.ledgerHeight() == 1).isPresent()) {
      configurations.limitSharing();
      node.ledgerGrew(store.height(), store.lastHash(), store.height());
    }
    consumeIfDue();
    Optional.ofNullable(readmission).ifPresent(BatchFetcher::wake);
    var _ = admitting.attempt(obstacles::checkAdmission);
    obstacles.check();
  }

  private void followerStopped(Optional<Throwable> failure) {
    var _ = publisher.force();
    failure
        .filter(cause -> !(cause instanceof RefusedBlockException))
        .ifPresent(cause -> Follower.log(node.channel(), cause));
    failure.ifPresentOrElse(obstacles::stopped, this::stop);
  }

  // ---- The application's configurations

  /**
   * Returns whether a configuration is later than the one that the application has started with.
   */
  boolean isUpdate(ChannelConfig config) {
    return ConfigurationTracker.isNewer(config, joinConfig);
  }

  /** Returns whether the channel has already accepted a later configuration. */
  boolean hasPassed(ChannelConfig config) {
    return ConfigurationTracker.isNewer(configurations.latest(), config);
  }

  /** Joins with the latest configuration, if the application has made the node leave. */
  CompletionStage<Void> rejoin() {
    return node.view().channel(node.channel()).isPresent()
        ? CompletableFuture.completedStage(null)
        : node.join(configurations.latest());
  }

  /** Continues after the channel or the application has put a configuration into effect. */
  public void configured(ChannelConfig config) {
    scope.execute(() -> {
      configurations.applied(config);
      follower.resume();
    });
  }

  /** See {@link ChannelLog#ignoreUpdate}. */
  public void ignoreUpdate(long number) {
    scope.call(() -> {
      configurations.ignore(number);
      follower.resume();
    });
  }

  // ---- Consuming

  /** Lets the follower finish first, or a fast consumer would have to wait for the loop. */
  private void stored() {
    follower.then(this::consumeIfDue);
  }

  private void consumeIfDue() {
    if (mayConsume && consumed.isDone() && !consuming.isPaused() && feed.hasNext()) {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      shared.consumers().execute(() -> consume(ended));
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
    while (mayConsume && feed.passNext()) {
      consuming.succeeded();
      progress.advanceTo(store.position());
    }
  }

  private String describeConsuming() {
    return "pass block %s to the consumer".formatted(Long.toUnsignedString(store.position()));
  }

  boolean isCalledByConsumer() {
    return Thread.currentThread().equals(consumerThread);
  }

  // ---- State

  /** Returns the means of storing the application's own blocks. */
  public StorePublisher publisher() {
    return publisher;
  }

  /** Returns a check for copies of the last durable block, which must exist. */
  public CompletionStage<CopyCheck> checkCopies(int peers) {
    StoreTarget.End end = store.durableEnd();
    long last = end.height() - 1;
    CompletableFuture<Bytes> digest =
        end.lastHash().isEmpty()
            ? CompletableFuture.supplyAsync(
                () -> BlockDigests.of(store.read(last).orElseThrow(), shared.crypto()),
                loop::execute)
            : CompletableFuture.completedFuture(end.lastHash());
    return digest.thenApply(it -> new CopyCheck(node, shared.crypto(), last, it, peers));
  }

  /** See {@link ChannelLog#height}. */
  public long height() {
    return store.durableHeight();
  }

  /** See {@link ChannelLog#waiting}. */
  public Optional<String> waiting() {
    return isStopping.get() ? Optional.of("the log is closed") : obstacles.current();
  }

  // ---- Stopping

  /** Passes no further block to the consumer. The channel still stores and publishes blocks. */
  void stopConsuming() {
    mayConsume = false;
  }

  /** Stops storing and consuming, without waiting for either. The node stays in the channel. */
  public void stop() {
    stopConsuming();
    if (!isStopping.getAndSet(true)) {
      // A closing node waits for the tasks of this executor, and thus for the consumer's position.
      shared.consumers().execute(this::finishAfterConsumer);
    }
  }

  private void finishAfterConsumer() {
    loop.call(follower::close);
    var _ = consumed.thenRunAsync(this::finish, loop::call);
  }

  boolean isStopping() {
    return isStopping.get();
  }

  /** Returns a stage that completes once the channel has stopped, and has saved the position. */
  public CompletionStage<Void> stopped() {
    return stopped;
  }

  /** Lets a stopping channel finish although its consumer has not returned. */
  void abandonConsumer() {
    var _ = consumed.completeAsync(() -> null, shared.consumers()); // The store may hang too.
  }

  private void finish() {
    try {
      scope.close();
      loop.cancelTimers();
      store.close();
    } catch (RuntimeException failure) {
      LOG.warn(
          "channel '{}': cannot save the consumer's position, so blocks may repeat after a restart",
          node.channel(),
          CallbackFailure.printable(failure));
    } finally {
      configurations.close();
      progress.end();
      stopped.complete(null);
    }
  }
}
