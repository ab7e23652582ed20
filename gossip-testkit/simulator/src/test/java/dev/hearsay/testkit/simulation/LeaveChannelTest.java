// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A node leaves a channel and joins it again, while blocks are published. */
class LeaveChannelTest extends SimulatedChannelFixture {

  @Test
  void nodeThatLeavesAndJoinsAgainGetsEachBlockOnce() {
    publish(1, 10);
    await(() -> blocksAt(target).size() == 10);

    leave();
    publish(11, 20);
    assertThat(blocksAt(target)).hasSize(10);
    joinWithALedgerOf(11);
    publish(21, 30);
    await(() -> blocksAt(target).size() == 30);

    assertThat(blocksAt(target)).containsExactlyInAnyOrderElementsOf(numbers(1, 30));
    assertThat(blocksAt(observer)).containsExactlyInAnyOrderElementsOf(numbers(1, 30));
  }

  @Test
  void blocksPublishedInTheMeantimeArePulled() {
    leave();
    publish(1, 5);

    joinWithALedgerOf(1);
    await(() -> blocksAt(target).size() == 5);

    assertThat(events(target, BlockDelivered.class))
        .extracting(BlockDelivered::route)
        .containsOnly(BlockRoute.PULLED);
  }

  @Test
  void nodeThatLeftIsNoPeerOfTheChannelUntilItJoinsAgain() {
    leave();
    await(() -> !peersOf(observer).contains(target.pkiId()));
    assertThat(peersOf(target)).isEmpty();

    joinWithALedgerOf(1);

    await(channel::isFormed);
  }

  @Test
  void afterLeavingBlocksAndLeadershipAreRejectedAndStateInfosAccepted() {
    becomeMember(mallory);
    leave();

    mallory.send(messages.block(1));
    mallory.send(messages.hello(1));
    sendSigned(mallory, messages.leadership(idOf(mallory), 1));
    mallory.send(messages.stateInfoRequest(idOf(mallory)));
    assertRejected(mallory, Rejection.CHANNEL_LEFT, Rejection.CHANNEL_LEFT, Rejection.CHANNEL_LEFT);
    assertThat(blocksAt(target)).isEmpty();
    assertThat(mallory.received(Content.StateInfoSnapshot.class)).hasSize(1);
    joinWithALedgerOf(1);
    mallory.send(messages.block(1));

    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void repeatedLeavingAndJoiningEndsInTheChannel() {
    for (int i = 0; i < 20; i++) {
      target.command(new Command.LeaveChannel(CHANNEL));
      target.command(new Command.JoinChannel(channel.config(1)));
      simulation.run(Duration.ofMillis(i));
    }
    mallory.send(messages.block(1));

    await(channel::isFormed);
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void channelCanBeJoinedAgainWithAnOlderConfiguration() {
    execute(target, new Command.JoinChannel(channel.config(7)));
    leave();

    joinWithALedgerOf(1);

    await(channel::isFormed);
  }

  private void leave() {
    assertThat(execute(target, new Command.LeaveChannel(CHANNEL))).isEqualTo(new Reply.Done());
  }

  /** Joins with a ledger that has all blocks below {@code height}. */
  private void joinWithALedgerOf(long height) {
    assertThat(execute(target, new Command.JoinChannel(channel.config(1))))
        .isEqualTo(new Reply.Done());
    execute(target, new Command.UpdateLedgerHeight(CHANNEL, height));
  }

  private void publish(long first, long last) {
    for (long number = first; number <= last; number++) {
      channel.publish(publisher, number);
      simulation.run(Duration.ofMillis(50));
    }
  }

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }
}
