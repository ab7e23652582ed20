// SPDX-License-Identifier: Apache-2.0
package example;

import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.BlockDelivery;
import dev.hearsay.application.service.BlockNews;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Keeps a channel's blocks in memory, and passes each one to the application once and in order. */
public final class Replica {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final GossipService node;
  private final ChannelId channel;
  private final Consumer<Bytes> application;
  private final NavigableMap<Long, Bytes> blocks = new ConcurrentSkipListMap<>();

  /** Calls the application, because the node closes a subscription whose consumer is stuck. */
  private final ScheduledExecutorService applier = Executors.newSingleThreadScheduledExecutor();

  /** The first block that the application lacks. The genesis block is number 0. */
  private volatile long height = 1;

  /** The block that the application has failed on last. Only the timer keeps retrying it. */
  private volatile long failed;

  public Replica(GossipService node, ChannelConfig config, Consumer<Bytes> application)
      throws InterruptedException, TimeoutException {
    this.node = node;
    this.channel = config.channel();
    this.application = application;
    node.serveBlocks(channel, number -> Optional.ofNullable(blocks.headMap(height).get(number)));
    node.requireEveryBlock(channel, true);
    var news = node.acceptChain(channel); // Subscribe before joining, so that nothing is missed.
    Await.result(node.joinChan(config), TIMEOUT);
    node.updateLedgerHeight(height, channel);
    news.consume(this::receive);
    var ignored = applier.scheduleWithFixedDelay(this::tryToApply, 1, 1, TimeUnit.SECONDS);
    node.termination().whenComplete((stopped, failure) -> applier.shutdownNow());
  }

  private void receive(ChainNews news) {
    switch (news) {
      case BlockDelivery delivery -> {
        blocks.putIfAbsent(delivery.number(), delivery.block());
        delivery.done();
        applier.execute(this::applyUnlessRetrying);
      }
      case ChainNews.Withdrawn fork -> blocks.subMap(fork.from(), fork.to()).clear();
      case BlockNews.GivenUp gap -> throw new IllegalStateException("unexpected " + gap);
    }
  }

  private void applyUnlessRetrying() {
    if (failed != height) {
      tryToApply();
    }
  }

  private void tryToApply() {
    try {
      apply();
    } catch (Throwable failure) { // Anything uncaught would end the retries.
      LoggerFactory.getLogger(Replica.class).warn("will retry block {}", height, failure);
      if (failed != height) {
        failed = height;
        applier.execute(this::tryToApply); // An occasional failure should not cost a second.
      }
    }
  }

  private synchronized void apply() {
    while (blocks.containsKey(height) && !applier.isShutdown()) {
      application.accept(blocks.get(height));
      node.updateLedgerHeight(++height, channel);
    }
  }

  /** Publishes a block, no faster than the network forwards it. The block may not have left yet. */
  public void publish(long number, Bytes block) throws InterruptedException, TimeoutException {
    Await.result(node.gossipBlock(channel, number, block), TIMEOUT);
    blocks.putIfAbsent(number, block);
    if (!Thread.holdsLock(this)) { // The application may publish while it handles a block.
      apply();
    }
  }

  /** Waits until this many other nodes report this node's height. It compares no blocks. */
  public void awaitCopies(int count) throws InterruptedException, TimeoutException {
    long last = blocks.isEmpty() ? height - 1 : blocks.lastKey();
    Await.peersWithBlock(node, channel, last, count, TIMEOUT);
  }
}
