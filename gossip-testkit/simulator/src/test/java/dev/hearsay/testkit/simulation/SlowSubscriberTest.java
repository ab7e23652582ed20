// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Slow subscribers lose no block, and do not affect others. */
class SlowSubscriberTest extends SimulatedChannelFixture {

  private static final int MAX_UNREAD = 5;
  private static final long BLOCKS = 30;
  private static final long SECOND = 2;
  private static final Load PLENTY = new Load(1_000, 1L << 30);

  private final Map<SimulatedNode, Integer> read = new LinkedHashMap<>();

  SlowSubscriberTest() {
    super(SimulationSettings.of(6).withNode(NodeSettings.defaults().with(narrow())), 0);
  }

  private static ServiceSettings narrow() {
    Load unread = new Load(MAX_UNREAD, 1 << 20);
    return ServiceSettings.defaults().withUnread(unread);
  }

  @Test
  void subscriberThatNeverReadsGetsNoMoreBlocksAndOthersGetAll() {
    publishWhileOthersRead();

    assertThat(blocksAt(target)).hasSizeBetween(MAX_UNREAD, MAX_UNREAD + 3);
    assertThat(blocksAt(observer)).hasSize((int) BLOCKS);
    assertThat(Networks.rejections(target)).contains(Rejection.SUBSCRIBER_FULL);
    readAll();
  }

  @Test
  void slowSubscriberGetsAllBlocksWhenItReads() {
    publishWhileOthersRead();

    await(() -> {
      read(target);
      return blocksAt(target).size() == BLOCKS;
    });

    assertThat(blocksAt(target))
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, BLOCKS).boxed().toList());
    readAll();
  }

  @Test
  void newSubscriberGetsTheBlocksAfterASlowOneUnsubscribes() {
    publishWhileOthersRead();

    target.command(new Command.Unsubscribe(SimulatedChannel.SUBSCRIPTION));
    target.command(new Command.Subscribe(SECOND, onlyOf(Content.DataMessage.class)));

    await(() -> {
      target.command(new Command.SubscriberRead(SECOND, PLENTY, Load.NONE));
      return blocksAt(target).size() == BLOCKS;
    });
    readAll();
  }

  @Test
  void slowSubscriberOfOneChannelDoesNotDelayAnother() {
    ChannelId other = ChannelId.of("other");
    nodes.forEach(node -> execute(node, new Command.JoinChannel(channel.config(other, 1))));
    target.command(
        new Command.Subscribe(SECOND, new Interest(List.of(Content.DataMessage.class), other)));
    publishWhileOthersRead();

    mallory.send(messages.block(1_000));
    mallory.send(new ScriptedMessages(simulation, other).block(1));

    assertRejected(mallory, Rejection.SUBSCRIBER_FULL);
    assertThat(blocksAt(target, other)).containsExactly(1L);
    readAll();
  }

  @Test
  void unreadMessagesOtherThanBlocksAreDroppedAndCounted() {
    target.command(
        new Command.SubscribePassThrough(SECOND, onlyOf(Content.PrivateDataMessage.class)));

    LongStream.rangeClosed(1, MAX_UNREAD + 3).forEach(n -> mallory.send(messages.privateData(n)));
    LongStream.rangeClosed(1, MAX_UNREAD).forEach(n -> foreignPeer.send(messages.privateData(n)));

    assertThat(passedThroughFrom(mallory)).isEqualTo(3);
    assertThat(passedThroughFrom(foreignPeer)).isEqualTo(1);
    assertThat(events(target, GossipEvent.Dropped.class))
        .hasSize(MAX_UNREAD + 4)
        .containsOnly(
            new GossipEvent.Dropped(GossipEvent.Queue.SUBSCRIPTION, Rejection.SUBSCRIBER_FULL));
  }

  private long passedThroughFrom(ScriptedPeer sender) {
    return target.replies().passedThrough().stream()
        .filter(message -> message.from().peer().pkiId().equals(idOf(sender)))
        .count();
  }

  @Test
  void blocksArriveWhileOtherMessagesAreDropped() {
    target.command(
        new Command.SubscribePassThrough(SECOND, onlyOf(Content.PrivateDataMessage.class)));
    LongStream.rangeClosed(1, MAX_UNREAD + 3).forEach(n -> mallory.send(messages.privateData(n)));

    mallory.send(messages.block(1));
    target.command(new Command.SubscriberRead(SECOND, Load.NONE, PLENTY));
    mallory.send(messages.privateData(99));

    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(target.replies().passedThrough().getLast().signed().message().nonce()).isEqualTo(99);
  }

  private void publishWhileOthersRead() {
    for (long number = 1; number <= BLOCKS; number++) {
      channel.publish(publisher, number);
      simulation.run(Duration.ofMillis(20));
      read(observer);
    }
    await(() -> {
      read(observer);
      return blocksAt(observer).size() == BLOCKS;
    });
  }

  /** Reports all delivered messages as read. */
  private void read(SimulatedNode node) {
    int all = blocksAt(node).size();
    int before = read.getOrDefault(node, 0);
    if (all > before) {
      read.put(node, all);
      Load blocks = new Load(all - before, 1L << 20);
      node.command(new Command.SubscriberRead(SimulatedChannel.SUBSCRIPTION, blocks, Load.NONE));
    }
  }

  private void readAll() {
    nodes.forEach(this::read);
  }

  private static Interest onlyOf(Class<? extends Content> kind) {
    return new Interest(List.of(kind), CHANNEL);
  }
}
