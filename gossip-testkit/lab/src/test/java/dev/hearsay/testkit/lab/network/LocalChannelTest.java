// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.service.BlockNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.fixtures.ForwardingService;
import dev.hearsay.testkit.lab.load.DeliveryTracker;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class LocalChannelTest {
  private static final String NODE = "peer0.org1";
  private static final Content.Payload BLOCK = new Content.Payload(1, Bytes.utf8("one"), List.of());

  private final List<Long> publishedHeights = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> gossip = new CompletableFuture<>();
  private final GossipService service = new Node();
  private final LocalChannel channel = new LocalChannel(new DeliveryTracker(List.of(NODE)));
  private final LedgerFollower ledger =
      LedgerFollower.join(
              service,
              new ChannelConfig(LocalChannel.NAME, 1, List.of(), List.of()),
              BlockSink.counting(1))
          .toCompletableFuture()
          .join();

  @AfterEach
  void stopFollowing() {
    ledger.close();
  }

  @Test
  void publishedBlockIsAppendedWhenTheNodeHasAcceptedIt() {

    CompletionStage<Void> published = channel.publish(BLOCK, NODE, ledger::publish);
    assertThat(publishedHeights).containsExactly(1L);
    gossip.complete(null);

    published.toCompletableFuture().join();
    assertThat(publishedHeights).containsExactly(1L, 2L);
  }

  @Test
  void rejectedBlockIsNotAppended() {

    CompletionStage<Void> published = channel.publish(BLOCK, NODE, ledger::publish);
    gossip.completeExceptionally(new RejectedExecutionException("too many wait"));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> published.toCompletableFuture().isCompletedExceptionally());
    assertThat(publishedHeights).containsExactly(1L);
  }

  @Test
  void stopWhilePublishingIsNoFailure() {

    CompletionStage<Void> published = channel.publish(BLOCK, NODE, ledger::publish);
    gossip.completeExceptionally(new IllegalStateException("the node has stopped"));

    published.toCompletableFuture().join();
    assertThat(publishedHeights).containsExactly(1L);
  }

  /** A service with the methods that {@link LocalChannel} calls. */
  private final class Node extends ForwardingService {
    @Override
    public CompletionStage<Void> joinChan(ChannelConfig config) {
      return CompletableFuture.completedStage(null);
    }

    @Override
    public Subscription<BlockNews> acceptBlocks(ChannelId name) {
      return new EmptySubscription<>();
    }

    @Override
    public CompletionStage<Void> updateLedgerHeight(long height, ChannelId name) {
      publishedHeights.add(height);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> gossip(GossipMessage message) {
      return gossip;
    }

    @Override
    public GossipMetrics metrics() {
      return event -> {};
    }
  }

  /** A subscription that receives nothing. */
  private static final class EmptySubscription<T> implements Subscription<T> {
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    @Override
    public Optional<T> poll(Duration timeout) {
      return Optional.empty();
    }

    @Override
    public boolean hasEnded() {
      return closed.isDone();
    }

    @Override
    public Iterator<T> iterator() {
      closed.join();
      return Collections.emptyIterator();
    }

    @Override
    public void consume(Consumer<? super T> consumer) {}

    @Override
    public void close() {
      closed.complete(null);
    }
  }
}
