// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.lab.load.DeliveryTracker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class LocalChannelTest {
  private static final String NODE = "peer0.org1";
  private static final Content.Payload BLOCK = new Content.Payload(1, Bytes.utf8("one"), List.of());

  private final CompletableFuture<Void> gossip = new CompletableFuture<>();
  private final LocalChannel channel = new LocalChannel(new DeliveryTracker(List.of(NODE)));

  private CompletableFuture<Void> publish() {
    return channel
        .publish(BLOCK, NODE, (number, block) -> gossip.thenRun(() -> {}))
        .toCompletableFuture();
  }

  @Test
  void publishingCompletesWhenTheLedgerHasAcceptedTheBlock() {
    CompletableFuture<Void> published = publish();
    assertThat(published).isNotDone();

    gossip.complete(null);

    assertThat(published).isCompleted();
  }

  @Test
  void rejectedBlockIsAFailure() {
    gossip.completeExceptionally(new RejectedExecutionException("too many wait"));

    assertThat(publish()).isCompletedExceptionally();
  }

  @Test
  void stopWhilePublishingIsNoFailure() {
    gossip.completeExceptionally(new IllegalStateException("the node has stopped"));

    assertThat(publish()).isCompleted();
  }
}
