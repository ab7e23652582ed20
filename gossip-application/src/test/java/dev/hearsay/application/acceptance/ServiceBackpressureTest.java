// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.addressOf;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.ofChannel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.SubscriptionCutOffException;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Backpressure between a node and its embedder. */
@Timeout(300)
@Tag("slow")
class ServiceBackpressureTest {

  private static final Load SMALL = new Load(4, 1 << 20);
  private static final ServiceSettings SMALL_BUFFERS = ServiceSettings.defaults().withUnread(SMALL);
  private static final ServiceSettings FEW_PUBLISHERS =
      ServiceSettings.defaults()
          .with(settings -> {
            settings.unpushed = Load.NONE;
            settings.maxWaitingPublishers = 2;
          });
  private static final int BLOCKS = 40;

  @AutoClose private final RunningNodes nodes = new RunningNodes();

  @Test
  void slowSubscriberDelaysItsChannelAndGetsEveryBlock() throws InterruptedException {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob", SMALL_BUFFERS);
    nodes.joinChannel();
    try (Subscription<ChannelMessage> slow = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      publishToSlowSubscriber(alice, bob);

      assertThat(read(slow, BLOCKS)).containsExactlyElementsOf(upTo(BLOCKS));
      assertThat(slow.poll(Duration.ZERO)).as("exactly once").isEmpty();
    }
  }

  @Test
  void othersGetAllBlocksWhenASlowSubscriberCloses() throws InterruptedException {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob", SMALL_BUFFERS);
    nodes.joinChannel();
    Subscription<ChannelMessage> slow = bob.accept(MessageFilter.blocksOf(CHANNEL));
    try (Subscription<ChannelMessage> quick = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      publishToSlowSubscriber(alice, bob);
      slow.close();

      assertThat(read(quick, BLOCKS)).containsExactlyElementsOf(upTo(BLOCKS));
    }
  }

  @Test
  void consumerThatThrowsDoesNotStallTheChannel() throws InterruptedException {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob", SMALL_BUFFERS);
    nodes.joinChannel();
    bob.accept(MessageFilter.blocksOf(CHANNEL))
        .consume(news -> {
          throw new IllegalStateException("a bug in the consumer");
        });
    try (Subscription<ChannelMessage> healthy = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (long number = 1; number <= 3L * SMALL.items(); number++) {
        done(alice.gossip(nodes.block(number)));

        assertThat(read(healthy, 1)).containsExactly(number);
      }
    }
  }

  /** One block more than the subscriber may leave unread, and the others when these are there. */
  private void publishToSlowSubscriber(RunningNode publisher, RunningNode subscriber) {
    int enough = SMALL.items() + 1;
    publish(publisher, 1, enough);
    awaitUntil(() -> nodes.eventsOf(subscriber).count(GossipEvent.BlockDelivered.class) == enough);
    publish(publisher, enough + 1, BLOCKS);
    awaitUntil(() -> nodes.rejections(subscriber, Rejection.SUBSCRIBER_FULL) > 0);
  }

  private void publish(RunningNode publisher, long first, long last) {
    for (long number = first; number <= last; number++) {
      done(publisher.gossip(nodes.block(number)));
    }
  }

  @Test
  void subscriberThatNeverReadsIsClosedWithAnException() throws InterruptedException {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob", SMALL_BUFFERS.withReaderTimeout(Duration.ofMillis(100)));
    nodes.joinChannel();
    Subscription<ChannelMessage> never = bob.accept(MessageFilter.blocksOf(CHANNEL));
    try (Subscription<ChannelMessage> quick = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (long number = 1; number <= BLOCKS; number++) {
        done(alice.gossip(nodes.block(number)));
        assertThat(read(quick, 1)).containsExactly(number);
      }

      assertThat(nodes.eventsOf(bob).events(GossipEvent.SubscriberCutOff.class)).hasSize(1);
      assertThatThrownBy(() -> never.forEach(block -> {}))
          .isInstanceOf(SubscriptionCutOffException.class);
    }
  }

  @Test
  void unreadMessagesOtherThanBlocksAreDropped() {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob", SMALL_BUFFERS);
    nodes.joinChannel();
    var nobodyReads =
        bob.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(Content.RemoteStateRequest.class));

    for (int i = 0; i < 10; i++) {
      done(alice.send(ofChannel(new Content.RemoteStateRequest(1, 2)), addressOf(bob)));
    }

    // one peer may use half of the four places
    awaitUntil(() -> nodes.rejections(bob, Rejection.SUBSCRIBER_FULL) == 8);
    nobodyReads.close();
    assertThat(bob.peersOfChannel(CHANNEL)).hasSize(1);
  }

  @Test
  void publisherThatDoesNotWaitIsRejected() {
    RunningNode alice = nodes.start("alice", FEW_PUBLISHERS);
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();

    List<CompletionStage<Void>> stages =
        LongStream.rangeClosed(1, 200)
            .mapToObj(number -> alice.gossip(nodes.block(number, 100_000)))
            .toList();

    assertThatThrownBy(() -> stages.forEach(RunningNodes::done))
        .isInstanceOf(RejectedExecutionException.class);
    done(alice.updateLedgerHeight(1, CHANNEL));
    assertThat(bob.peersOfChannel(CHANNEL)).hasSize(1);
  }

  @Test
  void acceptanceIsReportedOnlyForABlockThatTheNodePublishes() {
    RunningNode alice = nodes.start("alice");
    Bytes block = ((Content.DataMessage) nodes.block(1).content()).payload().block();
    CompletableFuture<Reply> rejected = new CompletableFuture<>();
    CompletableFuture<Reply> accepted = new CompletableFuture<>();

    assertThatThrownBy(() -> done(alice.gossipBlock(CHANNEL, 1, block, rejected)))
        .isInstanceOf(UnknownChannelException.class);
    nodes.joinChannel();
    done(alice.gossipBlock(CHANNEL, 1, block, accepted));

    assertThat(accepted).succeedsWithin(TIMEOUT);
    assertThat(rejected).isNotDone();
  }

  @Test
  void publisherThatWaitsGetsAllBlocksDelivered() throws InterruptedException {
    RunningNode alice = nodes.start("alice", FEW_PUBLISHERS);
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    try (Subscription<ChannelMessage> blocks = bob.accept(MessageFilter.blocksOf(CHANNEL))) {
      for (long number = 1; number <= BLOCKS; number++) {
        done(alice.gossip(nodes.block(number, 100_000)));
      }

      assertThat(read(blocks, BLOCKS)).containsExactlyElementsOf(upTo(BLOCKS));
    }
  }

  private static Set<Long> read(Subscription<ChannelMessage> blocks, int count)
      throws InterruptedException {
    Set<Long> numbers = new TreeSet<>();
    while (numbers.size() < count) {
      Content content = blocks.poll(TIMEOUT).orElseThrow().content();
      long number = ((Content.DataMessage) content).payload().number();
      assertThat(numbers.add(number)).as("block %s for the first time", number).isTrue();
    }
    return numbers;
  }

  private static Iterable<Long> upTo(int count) {
    return LongStream.rangeClosed(1, count).boxed().toList();
  }
}
