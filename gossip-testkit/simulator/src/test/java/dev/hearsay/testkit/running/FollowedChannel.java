// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.eventloop.LoopThreads;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.ServiceGossip;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.delivery.ChannelCandidate;
import dev.hearsay.peer.delivery.ChannelDelivery;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Follower} and its suppliers on real threads, without a committer. Any block is
 * accepted, so tests need no channel configurations.
 */
final class FollowedChannel implements AutoCloseable {

  private final LoopThreads threads = new LoopThreads();
  private final EventLoop loop = new ThreadLoop("channel", threads);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final ChannelGossip gossip;
  private final Follower follower;
  private volatile @Nullable ChannelDelivery delivery;

  private FollowedChannel(CommitService node, Ledger ledger) {
    gossip = new ServiceGossip(node, CHANNEL);
    follower = new Follower(new Target(ledger), gossip, loop, failure -> stopped(ledger, failure));
  }

  /** Joins the channel, and commits its blocks to a ledger, which is closed with the follower. */
  static FollowedChannel follow(CommitService node, Ledger ledger) {
    FollowedChannel channel = new FollowedChannel(node, ledger);
    channel.run(follower -> {
      follower.start();
      node.serveBlocks(CHANNEL, ledger);
      follower.join(config(1));
    });
    return channel;
  }

  /** Follows the channel from block 1 with a ledger that serves no blocks. */
  static FollowedChannel follow(CommitService node) {
    return follow(node, new RecordingLedger());
  }

  private void stopped(Ledger ledger, Optional<Throwable> failure) {
    loop.cancelTimers();
    threads.release();
    ledger.close();
    failure.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null));
  }

  private void run(Consumer<Follower> action) {
    done(follower.request(() -> action.accept(follower)));
  }

  long height() {
    return CompletableFuture.supplyAsync(follower::height, loop::call).join();
  }

  void add(long number, Bytes block) {
    run(same -> same.store(number, block));
  }

  void addLater(long number, Bytes block) {
    run(same -> same.add(new Item(number, block)));
  }

  CompletionStage<Void> publish(long number, Bytes block) {
    return follower.publish(number, block);
  }

  void force() {
    run(Follower::force);
  }

  CompletionStage<Void> termination() {
    return ended;
  }

  // ---- Orderers

  /** Fetches blocks as a static leader. */
  void fetch(ChannelDelivery.Source source, Supplier<OrderingService> orderers) {
    loop.call(() -> lead(source, orderers, /* isStatic= */ true, Set.of(), () -> {}));
  }

  /** Fetches blocks as a dynamic leader. */
  void fetchUntilGivenUp(
      ChannelDelivery.Source source, Supplier<OrderingService> orderers, Runnable gaveUp) {
    loop.call(() -> lead(source, orderers, /* isStatic= */ false, Set.of(), gaveUp));
  }

  /** Fetches blocks while the node is the elected leader. */
  void fetchIfElected(
      ChannelDelivery.Source source, Supplier<OrderingService> orderers, ElectionSettings times) {
    loop.call(() ->
        new ChannelCandidate(
                follower,
                gossip,
                times,
                source,
                orderers,
                (failed, gaveUp) -> lead(source, orderers, /* isStatic= */ false, failed, gaveUp),
                this::stopFetching)
            .start());
  }

  private void lead(
      ChannelDelivery.Source source,
      Supplier<OrderingService> orderers,
      boolean isStatic,
      Set<PkiId> failed,
      Runnable gaveUp) {
    ChannelDelivery started = new ChannelDelivery(source, follower, gossip, orderers);
    delivery = started;
    started.start(
        isStatic,
        failed,
        () -> {
          delivery = null;
          gaveUp.run();
        });
  }

  void stopFetching() {
    loop.call(() -> {
      Optional.ofNullable(delivery).ifPresent(ChannelDelivery::stop);
      delivery = null;
    });
  }

  Optional<DeliveryView> delivery() {
    return Optional.ofNullable(delivery).map(ChannelDelivery::view);
  }

  @Override
  public void close() {
    loop.call(follower::close);
  }

  private record Target(Ledger ledger) implements CommitTarget {
    @Override
    public long height() {
      return ledger.height();
    }

    @Override
    public Bytes lastHash() {
      return Bytes.EMPTY;
    }

    @Override
    public Optional<Bytes> read(long number) {
      return ledger.read(number);
    }

    @Override
    public boolean maySkipTo(long number, Bytes block) {
      return true;
    }

    @Override
    public RequiredBlocks required(Optional<Item> afterGap) {
      return RequiredBlocks.NONE;
    }

    @Override
    public Preparation prepare(long number, Bytes block) {
      return new Ready(() -> ledger.append(number, block, /* configures= */ false));
    }

    @Override
    public void force() {
      ledger.force();
    }
  }
}
