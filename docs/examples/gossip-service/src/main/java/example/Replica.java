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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Keeps a channel's blocks in memory, and passes each one to the application once and in order. */
public final class Replica {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final GossipService node;
  private final ChannelId channel;
  private final Consumer<Bytes> application;
  private final NavigableMap<Long, Bytes> blocks = new ConcurrentSkipListMap<>();

  /** The lowest missing block number. The genesis block is number 0. */
  private volatile long height = 1;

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
  }

  private synchronized void receive(ChainNews news) {
    switch (news) {
      case BlockDelivery delivery -> {
        add(delivery.number(), delivery.block());
        delivery.done();
      }
      case ChainNews.Withdrawn fork -> blocks.subMap(fork.from(), fork.to()).clear();
      case BlockNews.GivenUp gap -> throw new IllegalStateException("unexpected " + gap);
    }
  }

  private synchronized void add(long number, Bytes block) {
    blocks.putIfAbsent(number, block);
    while (blocks.containsKey(height)) {
      application.accept(blocks.get(height));
      node.updateLedgerHeight(++height, channel);
    }
  }

  /** Publishes a block, no faster than the network forwards it. The block may not have left yet. */
  public void publish(long number, Bytes block) throws InterruptedException, TimeoutException {
    Await.result(node.gossipBlock(channel, number, block), TIMEOUT);
    add(number, block);
  }

  /** Waits until this many other nodes have reported that they have this node's blocks. */
  public void awaitCopies(int count) throws InterruptedException, TimeoutException {
    long wanted = blocks.isEmpty() ? height : blocks.lastKey() + 1;
    for (long waited = 0; copies(wanted) < count; waited += 100) {
      if (waited > TIMEOUT.toMillis()) {
        throw new TimeoutException("too few peers have reached height " + wanted);
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private long copies(long wanted) {
    return node.peersOfChannel(channel).stream()
        .filter(peer -> peer.properties().ledgerHeight() >= wanted)
        .count();
  }
}
